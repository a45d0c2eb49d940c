import { summarise } from "../../apps/server/src/domain/sensors/listing/summarise.ts";
import { AlarmCluster, ID } from "../../apps/server/src/domain/thresholds/testing/alarm-cluster.ts";
import type { Report } from "../../apps/server/src/domain/thresholds/testing/device-months.ts";
import { usualInterval } from "../../apps/server/src/domain/thresholds/usual-interval.ts";
import { proposedSilence } from "../../apps/web/src/features/alerts/thresholds/proposed-silence.ts";
import { DAY_MS, HOUR_MS, MINUTE_MS, overdueAfterMs } from "../../packages/protocol/src/index.ts";
import { SeededRng } from "../../packages/testkit/src/index.ts";

/** The user saves the form after this many messages. */
const SETUP_REPORTS = 20;

/** The wait for the alarm of a dead sensor ends after this time, in ms. */
const MAX_WAIT_MS = 40 * DAY_MS;

/** Interval between the probes of the server's patience, in ms. It is no divisor of a day, so that they cover all hours. */
const PROBE_MS = 7 * HOUR_MS;

/** Resolution of the times of alarms, in ms. */
const STEP_MS = 5 * MINUTE_MS;

/** The time between two reports, in the times of their log. */
export interface Silence {
	readonly from: number;
	readonly to: number;
}

/** A silence with the time of its alarm. */
interface NoticedSilence extends Silence {
	readonly at: number;
}

/** The result of a replay. */
export interface Replayed {
	/** The silences that have raised an alarm. */
	readonly alarms: readonly NoticedSilence[];
	/** Time from the last report to the alarm, in ms. */
	readonly noticedMs: number;
	/** The silences after which the signal would have been overdue, at regular times during the replay, in ms. */
	readonly patienceMs: readonly number[];
}

/** Sends reports to the real alarm code, with the form's proposal and a connection that stays open. Then the sensor dies. */
export async function replay(reports: readonly Report[]): Promise<Replayed> {
	const cluster = new AlarmCluster(new SeededRng(1), { above: Number.MAX_VALUE, on_offline: false });
	const node = await cluster.start();
	await cluster.connect(node);
	const { clock, raised } = cluster;
	const alarms: NoticedSilence[] = [];
	const patienceMs: number[] = [];
	let previous = reports[0]?.at ?? 0;
	let probeAt = previous + PROBE_MS;
	const start = clock.now() - previous;
	for (const [index, { at, value }] of reports.entries()) {
		const count = raised.length;
		do cluster.skip(Math.min(STEP_MS, start + at - clock.now()));
		while (clock.now() < start + at);
		const alarm = raised[count];
		if (alarm !== undefined) alarms.push({ from: previous, to: at, at: alarm.at - start });
		for (; probeAt < at; probeAt += PROBE_MS) {
			const intervals = node.arrivals.get(ID, "tank")?.intervals;
			patienceMs.push(overdueAfterMs(intervals ? usualInterval(intervals) : null, null));
		}
		await cluster.send([[clock.now(), value]]);
		previous = at;
		if (index + 1 === SETUP_REPORTS) await saveProposal(cluster);
	}

	const count = raised.length;
	let noticedMs = 0;
	for (; raised.length === count && noticedMs < MAX_WAIT_MS; noticedMs += MINUTE_MS) cluster.skip(MINUTE_MS);
	await cluster.stop(node, "kill");
	return { alarms, noticedMs, patienceMs };
}

async function saveProposal(cluster: AlarmCluster): Promise<void> {
	const live = cluster.owner?.live;
	const record = live?.registry.lookup("tank");
	const { offline, stopped_arriving } = proposedSilence(
		live && record && summarise(record, live.attention).attributes[0],
	);
	await cluster.edit({ onOffline: offline, onOverdue: stopped_arriving === "automatic" });
}
