import { MINUTE_MS } from "@sensocto/protocol";
import { windowMs } from "../../apps/server/src/bio/budget/allocate-stream.ts";
import { messageCost } from "../../apps/server/src/bio/budget/budget-cost.ts";
import { PredictiveLoadBalancer } from "../../apps/server/src/bio/predictive-load-balancer.ts";
import { BioRig } from "../../apps/server/src/bio/testing/bio-rig.ts";
import { learnedWeek } from "../../apps/server/src/bio/testing/learned-week.ts";
import { DAY_MINUTES, TRAFFIC_KINDS, weekTraffic } from "../../apps/server/src/bio/testing/week-traffic.ts";
import { AttentionTable } from "../../apps/server/src/domain/attention/attention-table.ts";
import { SeededRng } from "../../packages/testkit/src/seeded-rng.ts";

const SENSORS = 40;
const LEARNED_MINUTES = 21 * DAY_MINUTES;

/** The result of a day of opening sensors. */
export interface Openings {
	/** Mean age of the first value that is shown, in ms: half the device's batch window until then. */
	readonly firstAgeMs: number;
	/** Messages per second of all sensors without viewers. */
	readonly unwatchedHz: number;
}

/** Simulates a Monday on which users open sensors directly, after the predictor has learned three weeks of their habits. */
export async function openedSensors(seed: number, isOn: boolean): Promise<Openings> {
	const random = new SeededRng(seed);
	const days = LEARNED_MINUTES / DAY_MINUTES + 1;
	const kinds = Array.from({ length: SENSORS / TRAFFIC_KINDS.length }, () => TRAFFIC_KINDS).flat();
	const courses = kinds.map((kind, index) => ({
		id: `s${index}`,
		interest: weekTraffic(kind, days, random),
	}));
	const learned = courses.map(({ id, interest }) => [id, interest.slice(0, LEARNED_MINUTES)] as const);
	const rig = new BioRig();
	const attention = new AttentionTable();
	rig.clock.stepWall(LEARNED_MINUTES * MINUTE_MS);
	rig.states.stored.set("PredictiveLoadBalancer", learnedWeek(new Map(learned)));
	rig.modes.set("PredictiveLoadBalancer", isOn ? "on" : "off");
	rig.wires.forecast.consume("AttentionTracker", ({ expected, sensorId }) =>
		attention.granted.predict(sensorId, expected, Number.MAX_SAFE_INTEGER),
	);
	const options = { timeZone: "UTC", warmer: { warm: () => {} }, present: () => [] };
	await rig.start(() => new PredictiveLoadBalancer(rig, options));
	const { send } = rig.wires.interest.produce("AttentionTracker");
	let [openings, ageMs, unwatchedHz] = [0, 0, 0];
	for (let minute = LEARNED_MINUTES; minute < days * DAY_MINUTES; minute++) {
		for (const { id, interest } of courses) {
			const [before, level] = [levelOf(interest[minute - 1]), levelOf(interest[minute])];
			const unwatchedMs = windowMs(undefined, { ...attention.demandOf(id), cost: messageCost(0, 0) });
			if (level === "none") unwatchedHz += 1_000 / unwatchedMs / DAY_MINUTES;
			if (level === before) continue;
			const viewers = level === "none" ? 0 : 1;
			send({ at: rig.clock.now(), sensorId: id, level, before, viewers, weight: viewers });
			if (before !== "none") continue;
			openings++;
			ageMs += unwatchedMs / 2;
		}
		await rig.clock.advance(MINUTE_MS);
	}
	await rig.stop();
	return { firstAgeMs: ageMs / openings, unwatchedHz };
}

function levelOf(interest = 0): "none" | "medium" | "high" {
	if (interest === 0) return "none";
	return interest < 1 ? "medium" : "high";
}
