import { Household } from "../../apps/server/src/domain/thresholds/testing/household.ts";
import { DAY_MS, HOUR_MS } from "../../packages/protocol/src/index.ts";
import type { HomeLog } from "./home-logs.ts";
import { replay, type Silence } from "./replay.ts";

/** Lengths of the gaps in hours, for each replay of the month. A signal learns a pause that recurs, so each has only a few. */
const GAP_HOURS = [
	[3, 8, 24],
	[5, 12, 48],
	[6, 18, 72],
];

/** The notifications that one gap has caused. */
export interface OutageOutcome {
	readonly hours: number;
	readonly alarms: number;
	readonly emails: number;
	readonly endEmails: number;
}

/** An alarm of one signal, in the times of its log. */
interface Raised extends Silence {
	readonly name: string;
	readonly at: number;
}

/** Cuts the same gaps into all logs, as a failing network does, and counts the notifications for each gap. */
export async function replayOutages(logs: readonly HomeLog[]): Promise<OutageOutcome[]> {
	const start = Math.min(...logs.flatMap(({ reports }) => reports[0]?.at ?? []));
	const outcomes: OutageOutcome[] = [];
	for (const [run, lengths] of GAP_HOURS.entries()) {
		const gaps = lengths.map((hours, k) => {
			// The gaps start after two weeks of learning, at different times of the day.
			const from = start + (14 + 4 * k) * DAY_MS + (8 * run + 5 * k) * HOUR_MS;
			return { from, hours, to: from + hours * HOUR_MS };
		});
		const raised: Raised[] = [];
		for (const { name, reports } of logs) {
			const kept = reports.filter(({ at }) => !gaps.some(({ from, to }) => from <= at && at < to));
			raised.push(...(await replay(kept)).alarms.map((alarm) => ({ ...alarm, name })));
		}
		for (const { from, hours, to } of gaps) {
			const alarms = raised.filter((alarm) => alarm.from < to && alarm.to > from);
			outcomes.push({ hours, ...(await deliver(alarms)) });
		}
	}
	return outcomes.sort((a, b) => a.hours - b.hours);
}

async function deliver(alarms: readonly Raised[]): Promise<Omit<OutageOutcome, "hours">> {
	const home = new Household(alarms.map(({ name }) => name));
	await home.start("alone");
	const { clock, mails } = home;
	const offsetMs = clock.now() - Math.min(...alarms.map(({ at }) => at));
	const events = alarms.flatMap(({ at, from, name, to }) => [
		{ at, run: () => home.raiseSilence(name, from + offsetMs) },
		{ at: to, run: () => home.end(name) },
	]);
	for (const { at, run } of events.sort((a, b) => a.at - b.at)) {
		await clock.advance(at + offsetMs - clock.now());
		run();
	}
	await clock.advance(DAY_MS);
	const missing = alarms.find(({ name }) => !mails.some(({ text }) => text.includes(name)));
	if (missing !== undefined) throw new Error(`no email names ${missing.name}`);
	const endEmails = mails.filter(({ subject }) => subject.startsWith("Resolved")).length;
	return { alarms: alarms.length, emails: mails.length - endEmails, endEmails };
}
