import { mkdtempSync, openAsBlob, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { Report } from "@sensocto/protocol/schemas";
import { queryDatabase } from "../apps/server/test/harness/query-database.ts";
import type { BenchContext, Result } from "./benchmark.ts";
import { writeEdf } from "./edf-file.ts";
import { ECG_HZ, ecgSignal } from "./load/ecg-signal.ts";
import { LiveProbe } from "./load/live-probe.ts";
import { cpuUsedUs, treeUsage } from "./process-tree.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { median, significant } from "./statistics.ts";

export const name = "report";
export const description =
	"Requests the report of a 60-minute recording of 8 people, each with an imported 250 Hz ECG and 10 Hz breathing. As in the web UI, the results of the people come first, and then the synchrony of breathing and of heart rhythms";

const PEOPLE = 8;
const SECONDS = 3_600;
const START_MS = Date.UTC(2020, 0, 1);

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const folder = mkdtempSync(path.join(tmpdir(), "sensocto-bench-files-"));
	const server = await SensoctoServer.start(root);
	const request = async <Body>(route: string, init?: RequestInit): Promise<Body> => {
		const response = await fetch(`http://127.0.0.1:${server.port}/api${route}`, init);
		if (!response.ok) throw new Error(`${route}: ${await response.text()}`);
		return (await response.json()) as Body;
	};
	try {
		const sensors = Array.from({ length: PEOPLE }, (_, person) => `person-${person}`);
		// Each person's ECG starts a minute later in the same signal.
		const ecg = Int16Array.from(ecgSignal((SECONDS + 60 * PEOPLE) * ECG_HZ), (mv) => Math.round(mv * 1_000));
		const file = path.join(folder, "ecg.edf");
		for (const [person, id] of sensors.entries()) {
			const records = Buffer.from(ecg.buffer, 60 * person * ECG_HZ * 2);
			writeEdf(file, {
				labels: ["ECG"],
				day: "01",
				rateHz: ECG_HZ,
				maxMicrovolts: 32_767,
				seconds: SECONDS,
				records,
			});
			const route = `/imports?sensor=${id}&zone=UTC&wait=60`;
			await request(`${route}&name=ecg.edf`, { method: "POST", body: await openAsBlob(file) });
			await request(`${route}&name=breathing.csv`, { method: "POST", body: breathingOf(person) });
		}
		const [from, to] = [START_MS, START_MS + 1_000 * SECONDS].map((ms) => new Date(ms).toISOString());
		const { recording } = await request<{ recording: { id: string } }>("/recordings", {
			method: "POST",
			headers: { "content-type": "application/json" },
			body: JSON.stringify({ name, sensors, from, to }),
		});

		const runs: { seconds: number; groupSeconds: number; cpuSeconds: number; blockMs: number }[] = [];
		for (let turn = 0; turn < repeats; turn++) {
			await queryDatabase(server.dataDir, "delete from session_results");
			const probe = await LiveProbe.start(server.port);
			const [before, startedAt] = [treeUsage(server.pid), performance.now()];
			const read = async (only: string) => {
				const { report } = await request<{ report: Report }>(`/reports/${recording.id}?only=${only}`);
				return { report, seconds: (performance.now() - startedAt) / 1_000 };
			};
			const { report, seconds } = await read("people");
			const group = await read("synchrony");
			runs.push({
				seconds,
				groupSeconds: group.seconds,
				cpuSeconds: cpuUsedUs(before, treeUsage(server.pid)) / 1e6,
				blockMs: await probe.stop(),
			});
			log(JSON.stringify(runs.at(-1)));
			const measured = report.people.filter(
				({ phases }) => phases[0]!.rmssd.value && phases[0]!.breathing_rate.value,
			);
			if (
				measured.length < PEOPLE ||
				group.report.synchrony.filter(({ people }) => people === PEOPLE).length < 2
			)
				throw new Error("the report is incomplete");
		}
		const of = (metric: keyof (typeof runs)[number]) => median(runs.map((each) => each[metric]));
		const metric = (value: number, unit: string) => ({ value: significant(value, 3), unit });
		return {
			metrics: {
				time: metric(of("seconds"), "s"),
				"time with the synchrony": metric(of("groupSeconds"), "s"),
				"time of the first request": metric(runs[0]!.seconds, "s"),
				"CPU time": metric(of("cpuSeconds"), "s"),
				"longest block": metric(of("blockMs"), "ms"),
			},
			notes: [
				"Stored results are deleted before each run. The time excludes drawing the page. CPU time includes PostgreSQL.",
				"The longest block is the slowest response to a health check, which waits for the same event loop as live viewers.",
			],
		};
	} finally {
		await server.stop();
		rmSync(folder, { recursive: true, force: true });
	}
}

/** Returns breathing whose rate wanders, as CSV. */
function breathingOf(person: number): string {
	const lines = Array.from({ length: 10 * SECONDS }, (_, sample) => {
		const turns = (sample / 10) * (0.18 + person / 100) + 0.5 * Math.sin(sample / 200 + person);
		return `${START_MS + 100 * sample},${(50 + 30 * Math.sin(2 * Math.PI * turns)).toFixed(1)}`;
	});
	return `time,respiration\n${lines.join("\n")}`;
}
