import { join } from "node:path";
import type { Result } from "../benchmark.ts";
import { LiveProbe } from "../load/live-probe.ts";
import { SensoctoServer } from "../sensocto-server.ts";
import { median, significant } from "../statistics.ts";
import { SubjectProcess } from "../subject-process.ts";

const PAGES = 200;
const SENSORS = 3_000;

/** Timeouts for all sensors to join and for all clients to receive the sensor list, in ms. */
const JOIN_MS = 120_000;
const OPEN_MS = 60_000;

/** Report that the load process prints once every client has its response. */
interface Opened {
	readonly wallMs: number;
	readonly bytes: number;
}

/**
 * Connects 200 browser clients concurrently to a server with 3 000 sensors, then sends 200 concurrent API requests for
 * the sensor list.
 */
export async function manyPages(root: string, repeats: number): Promise<Result> {
	const server = await SensoctoServer.start(root, { RATE_LIMIT: "0", HOST_SENSOR: "false" });
	const sizes = ["--sensors", String(SENSORS), "--pages", String(PAGES)];
	const program = join(root, "bench", "load", "pages", "page-crowd.ts");
	const load = new SubjectProcess({
		command: process.execPath,
		args: [program, "--port", String(server.port), ...sizes],
		cwd: root,
	});
	const lines = () => load.output.split("\n").slice(0, -1);
	const request = async (what: "pages" | "lists"): Promise<Opened> => {
		const before = lines().length;
		load.write(`${what}\n`);
		await load.until(() => lines().length > before, OPEN_MS);
		return JSON.parse(lines().at(-1)!) as Opened;
	};
	try {
		await load.until(() => lines().length > 0, JOIN_MS);
		const probe = await LiveProbe.start(server.port);
		const pages: Opened[] = [];
		const lists: Opened[] = [];
		for (let turn = 0; turn < repeats; turn += 1) {
			pages.push(await request("pages"));
			lists.push(await request("lists"));
		}
		const worstLiveMs = await probe.stop();
		const time = (opened: readonly Opened[]) => ({
			value: significant(median(opened.map(({ wallMs }) => wallMs)), 3),
			unit: "ms",
		});
		return {
			metrics: {
				"many clients: worst /health/live": { value: significant(worstLiveMs, 3), unit: "ms" },
				"many clients: all connected after": time(pages),
				"many clients: all lists received after": time(lists),
				"many clients: bytes per client": {
					value: significant(median(pages.map(({ bytes }) => bytes)) / PAGES / 1_000, 3),
					unit: "kB",
				},
			},
		};
	} finally {
		await load.stop();
		await server.stop();
	}
}
