import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import type { Report } from "../../apps/server/src/domain/thresholds/testing/device-months.ts";
import { DAY_MS } from "../../packages/protocol/src/index.ts";
import { Unavailable } from "../benchmark.ts";
import type { Silence } from "./replay.ts";

/** The log of one signal of a flat. */
export interface HomeLog {
	/** The room and the quantity, as in `Kitchen_Humidity`. */
	readonly name: string;
	readonly room: string;
	/** A set point is entered by a person, and not measured. */
	readonly isSetPoint: boolean;
	readonly reports: readonly Report[];
}

/** Reads 30 days of the Open Smart Home Data Set. */
export function readHomeLogs(root: string): HomeLog[] {
	const file = join(root, "..", "shared", "data", "home", "first-30-days.csv.gz");
	if (!existsSync(file)) throw new Unavailable(`the logs of a flat are needed in ${file}`);
	const [, ...lines] = gunzipSync(readFileSync(file)).toString().trim().split("\n");
	const rows = lines.map((line) => {
		const [name = "", seconds, value] = line.split(",");
		return { name, at: Number(seconds) * 1_000, value: Number(value) };
	});
	return Array.from(
		Map.groupBy(rows, ({ name }) => name),
		([name, reports]) => ({
			name,
			room: name.replace(/_.*/, ""),
			isSetPoint: name.includes("Setpoint"),
			reports: reports.sort((a, b) => a.at - b.at),
		}),
	);
}

/** Whether a room's silence was a real outage: it lasted a day, or the other rooms shared half of it. */
export function isOutage({ from, to }: Silence, room: string, logs: readonly HomeLog[]): boolean {
	if (to - from > DAY_MS) return true;
	const others = logs.filter((log) => log.room !== room && !log.isSetPoint);
	const times = others.flatMap(({ reports }) => reports.map(({ at }) => at));
	let previous = from;
	for (const at of [...times.filter((each) => each > from && each < to).sort((a, b) => a - b), to]) {
		if (at - previous > (to - from) / 2) return true;
		previous = at;
	}
	return false;
}
