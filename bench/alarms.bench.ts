import { HOUR_MS } from "../packages/protocol/src/index.ts";
import { SeededRng } from "../packages/testkit/src/index.ts";
import { isOutage, readHomeLogs } from "./alarms/home-logs.ts";
import { replayOutages } from "./alarms/outages.ts";
import { type Replayed, replay } from "./alarms/replay.ts";
import { SIMULATED_DEVICES } from "./alarms/simulated-devices.ts";
import type { BenchContext, Metric, Result } from "./benchmark.ts";
import { median, significant } from "./statistics.ts";

export const name = "alarms";
export const description =
	"The alarm form's proposal and the real alarm code, on a fake clock: 30 days of one flat (Open Smart Home Data Set, Schneider et al. 2018), and simulated devices. Each signal is a sensor of its own, and dies at the end. Further replays have gaps of 3 to 72 hours in all signals";

/** The rooms whose logs were used to choose the rules. */
const TUNING_ROOMS = ["Bathroom", "Kitchen", "Room1"];

interface Outcome extends Replayed {
	readonly room: string;
	readonly falseAlarms: number;
}

const count = (value: number): Metric => ({ value, unit: "per replay" });
const perOutage = (value: number): Metric => ({ value, unit: "per outage" });
const hours = (ms: number): Metric => ({ value: significant(ms / HOUR_MS, 3), unit: "h" });
const total = (outcomes: readonly Outcome[]): number =>
	outcomes.reduce((sum, each) => sum + each.falseAlarms, 0);

export async function run({ log, root }: BenchContext): Promise<Result> {
	const details: Record<string, Metric> = {};
	const logs = readHomeLogs(root);
	const measured: Outcome[] = [];
	for (const { isSetPoint, name: signal, reports, room } of logs) {
		log(signal);
		const replayed = await replay(reports);
		const falseAlarms = replayed.alarms.filter((silence) => !isOutage(silence, room, logs)).length;
		details[`${signal}: false alarms`] = count(falseAlarms);
		details[`${signal}: noticed after`] = hours(replayed.noticedMs);
		if (!isSetPoint) measured.push({ ...replayed, falseAlarms, room });
	}

	let simulatedAlarms = 0;
	for (const [device, reportsOf] of Object.entries(SIMULATED_DEVICES)) {
		log(device);
		const rng = new SeededRng(7);
		const { alarms, noticedMs } = await replay(reportsOf(() => rng.uint32() / 2 ** 32));
		details[`${device}: false alarms`] = count(alarms.length);
		details[`${device}: noticed after`] = hours(noticedMs);
		simulatedAlarms += alarms.length;
	}

	log("outages");
	const outages = await replayOutages(logs.filter(({ isSetPoint }) => !isSetPoint));
	for (const outage of outages) {
		details[`gap of ${outage.hours} h: alarms`] = perOutage(outage.alarms);
		details[`gap of ${outage.hours} h: emails`] = perOutage(outage.emails);
		details[`gap of ${outage.hours} h: emails about the end`] = perOutage(outage.endEmails);
	}

	const noticed = hours(median(measured.map(({ noticedMs }) => noticedMs)));
	const metrics = {
		"false alarms": count(total(measured)),
		"false alarms in the held-out rooms": count(
			total(measured.filter(({ room }) => !TUNING_ROOMS.includes(room))),
		),
		"false alarms per signal and month": count(significant(total(measured) / measured.length, 3)),
		"noticed after": noticed,
		"overdue after, at any time of the month": hours(
			median(measured.flatMap(({ patienceMs }) => patienceMs)),
		),
		"false alarms of the simulated devices": count(simulatedAlarms),
		"most alarms": perOutage(Math.max(...outages.map(({ alarms }) => alarms))),
		"most emails": perOutage(Math.max(...outages.map(({ emails }) => emails))),
		"most emails about the end": perOutage(Math.max(...outages.map(({ endEmails }) => endEmails))),
		...details,
	};
	return { metrics };
}
