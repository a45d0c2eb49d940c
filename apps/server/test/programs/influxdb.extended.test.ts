import { rmSync } from "node:fs";
import path from "node:path";
import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { chosenSeed, findProgram, freePort, launchProcess, SeededRng, waitUntil } from "@sensocto/testkit";
import { expect, it, onTestFinished } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { CrashRig } from "../harness/crash-rig.ts";
import { temporaryDirectory } from "../launch-server.ts";

const INFLUXD = findProgram("influxd");
const START = Math.floor(Date.now() / DAY_MS) * DAY_MS - 30 * DAY_MS;
const SERIES = 24;
const FIELDS = ["a", "b"];

/** Writes a time in ms with a precision. Nanoseconds have a fraction, as they do from the clients. */
const TIMESTAMPS = {
	s: (ms: number) => `${ms / 1_000}`,
	ms: (ms: number) => `${ms}`,
	ns: (ms: number) => `${ms}123456`,
};

/** Starts InfluxDB on loopback, with the database `test`. Returns its URL. */
async function launchInfluxDb(): Promise<string> {
	const folder = temporaryDirectory();
	const address = `127.0.0.1:${await freePort()}`;
	const env = {
		INFLUXDB_REPORTING_DISABLED: "true",
		INFLUXDB_MONITOR_STORE_ENABLED: "false",
		INFLUXDB_BIND_ADDRESS: `127.0.0.1:${await freePort()}`,
		INFLUXDB_HTTP_BIND_ADDRESS: address,
		INFLUXDB_META_DIR: path.join(folder, "meta"),
		INFLUXDB_DATA_DIR: path.join(folder, "data"),
		INFLUXDB_DATA_WAL_DIR: path.join(folder, "wal"),
	};
	const influxd = await launchProcess(INFLUXD!, ["run", "-config", "/dev/null"], { env });
	onTestFinished(async () => {
		await influxd.stop();
		rmSync(folder, { recursive: true });
	});
	const create = () => fetch(`http://${address}/query?q=create database test`, { method: "POST" });
	await waitUntil(async () => (await create().catch(() => undefined))?.ok === true, { what: "InfluxDB" });
	return `http://${address}`;
}

/** Generates the requests of one series: new points, corrections, values that return, and retries of earlier requests. */
function writer(name: string, rng: SeededRng) {
	const precision = rng.pick(["s", "ms", "ns"] as const);
	// On a busy machine, steps of a second keep pace with the requests, which is how a live device with a slow clock looks.
	const stepMs = rng.pick([20_000, HOUR_MS, DAY_MS]);
	const earlier: string[] = [];
	const next = (): string => {
		if (earlier.length > 0 && rng.chance(0.25)) return rng.pick(earlier);
		const steps = rng.shuffle([...Array(25).keys()]).slice(0, rng.pick([1, 1, 3, 25]));
		const lines = (rng.chance(0.3) ? [24] : steps).map((step) => {
			const fields = rng.shuffle(FIELDS).slice(rng.int(0, 1));
			const values = fields.map((field) => `${field}=${rng.int(0, 3)}`);
			return `${name} ${values} ${TIMESTAMPS[precision](START + step * stepMs)}`;
		});
		earlier.push(lines.join("\n"));
		return earlier.at(-1)!;
	};
	return { name, next, path: `/write?db=test&precision=${precision}` };
}

it.skipIf(INFLUXD === undefined)("stores the same points as InfluxDB, also across a restart", async () => {
	const influxDb = await launchInfluxDb();
	const rig = await CrashRig.create({ AUTH_MODE: "open" });
	onTestFinished(() => rig.dispose());
	const writers = Array.from({ length: SERIES }, (_, k) => writer(`s${k}`, new SeededRng(chosenSeed() + k)));

	async function theirs(name: string): Promise<string[]> {
		const { results } = await (
			await fetch(`${influxDb}/query?db=test&epoch=ms&q=select ${FIELDS} from ${name}`)
		).json();
		const rows: [number, ...(number | null)[]][] = results[0].series[0].values;
		return rows.flatMap(([time, ...values]) =>
			values.flatMap((value, k) => (value === null ? [] : `${FIELDS[k]} ${time} ${value}`)),
		);
	}

	async function ours(owner: Caller, name: string): Promise<string[]> {
		const text: string = await owner.ok("GET", `/api/export?format=ndjson&from=0&sensors=${name}`);
		const lines = text.trim().split("\n");
		const rows = lines.map((line) => JSON.parse(line)).filter((row) => "payload" in row);
		return rows.map(({ attribute_id, payload, timestamp }) => `${attribute_id} ${timestamp} ${payload}`);
	}

	for (let run = 0; run < 2; run++) {
		const owner = new Caller(await rig.start(), "");
		const compare = async ({ name, next, path }: (typeof writers)[number]): Promise<void> => {
			for (let count = 0; count < 12; count++) {
				const body = next();
				await owner.ok("POST", path, body);
				expect((await fetch(influxDb + path, { method: "POST", body })).status).toBe(204);
			}
			expect((await ours(owner, name)).sort(), name).toEqual((await theirs(name)).sort());
		};
		await Promise.all(writers.map(compare));
		await rig.killServer();
	}
});
