import type { AttentionLevel } from "@sensocto/protocol";
import { SeededRng } from "@sensocto/testkit";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { PredictiveLoadBalancer, type PresentInterest } from "./predictive-load-balancer.ts";
import { BioRig } from "./testing/bio-rig.ts";
import { learnedWeek } from "./testing/learned-week.ts";
import { DAY_MINUTES, MINUTE_MS, weekTraffic } from "./testing/week-traffic.ts";
import type { Allocation, InterestForecast } from "./wires.ts";

const NAME = "PredictiveLoadBalancer";
const DAYS = 14;

let rig: BioRig;
let balancer: PredictiveLoadBalancer;
let sent: InterestForecast[];
let warmed: string[];
let warm: (sensorId: string) => void;
let present: PresentInterest[];

beforeEach(() => {
	rig = new BioRig();
	rig.clock.stepWall(DAYS * DAY_MINUTES * MINUTE_MS);
	sent = [];
	warmed = [];
	warm = (sensorId) => warmed.push(sensorId);
	present = [];
	rig.wires.forecast.consume("test", (forecast) => sent.push(forecast));
});
afterEach(() => rig.stop());

/** Stores a learned history: `clinic` is viewed on weekdays around 09:00 and 14:30, `random` at any time. */
function learn(...sensors: ("clinic" | "random")[]): void {
	const rng = new SeededRng(5);
	const courses = sensors.map(
		(id) => [id, weekTraffic(id === "clinic" ? "clinic" : "no pattern", DAYS, rng)] as const,
	);
	rig.states.stored.set(NAME, learnedWeek(new Map(courses)));
}

async function start(): Promise<void> {
	await rig.start(() => {
		balancer = new PredictiveLoadBalancer(rig, {
			timeZone: "UTC",
			warmer: { warm: (id) => warm(id) },
			present: () => present,
		});
		return balancer;
	});
}

/** Advances to a time on the Monday after the learned days. */
async function until(hour: number, minute = 0): Promise<void> {
	const midnight = Date.UTC(2024, 0, 1) + DAYS * DAY_MINUTES * MINUTE_MS;
	await rig.clock.advance(midnight + (hour * 60 + minute) * MINUTE_MS - rig.clock.now());
}

function interest(sensorId: string, level: AttentionLevel): void {
	const attentive = level === "none" ? 0 : 1;
	const wire = rig.wires.interest.produce("AttentionTracker");
	wire.send({
		at: rig.clock.now(),
		sensorId,
		level,
		before: "none",
		weight: 10 * attentive,
		viewers: attentive,
	});
	wire.end();
}

function share(change: Partial<Allocation>): void {
	const wire = rig.wires.allocation.produce("ResourceArbiter");
	wire.send({
		at: rig.clock.now(),
		epoch: 1,
		lambda: Number.POSITIVE_INFINITY,
		pauseBelow: 0,
		contended: false,
		demanded: 1,
		granted: 1,
		budget: 2,
		reason: "",
		...change,
	});
	wire.end();
}

const decisions = (factor: string) =>
	rig.decisions.last(NAME).filter((decision) => decision.factor === factor);

describe("PredictiveLoadBalancer", () => {
	it("cancels its forecast when it crashes, and restarts with its learned state", async () => {
		learn("clinic");
		await start();
		await until(8, 55);
		sent.length = 0;
		warm = () => {
			throw new Error("a bug");
		};
		while (rig.crashes.length === 0) await rig.clock.advance(5_000);
		warm = (sensorId) => warmed.push(sensorId);
		expect(sent.map(({ expected }) => expected > 0)).toEqual([true, false]);
		await rig.clock.advance(MINUTE_MS);
		expect(sent.at(-1)!.expected).toBeGreaterThan(0);
		expect(rig.wires.forecast.producers).toEqual([NAME]);
	});

	it("crashes without affecting the producer of attention changes", async () => {
		await start();
		vi.spyOn(rig.modes, "of").mockImplementationOnce(() => {
			throw new Error("a bug");
		});
		interest("a", "high");
		expect(rig.crashes).toHaveLength(1);
		await rig.clock.advance(1_000);
		expect(rig.wires.interest.consumers).toEqual([NAME]);
	});

	it("keeps learning when its stored state cannot be loaded, and logs the failure", async () => {
		rig.states.failure = new Error("the database is away");
		await start();
		interest("a", "medium");
		await rig.clock.advance(MINUTE_MS);
		expect(balancer.status.sensors).toBe(1);
		expect(rig.retries.view().warning).toContain("the database is away");
	});

	it("makes no forecasts without a skill score, even for a regular pattern", async () => {
		learn("clinic");
		rig.states.stored.get(NAME)!.delete("");
		await start();
		await until(9, 5);
		expect(sent).toEqual([]);
		expect(balancer.status.gate.state).toBe("learning");
	});

	it("stops forecasting when it is no better than the baselines, logs that and keeps scoring", async () => {
		learn("clinic");
		const [first, ...days] = JSON.parse(rig.states.stored.get(NAME)!.get("")!) as number[][];
		const worse = [first!, ...days].map(([day, n, , persistence]) => [
			day,
			n,
			persistence! * 2,
			persistence,
			0,
			0,
			0,
		]);
		rig.states.stored.get(NAME)!.set("", JSON.stringify(worse));
		await start();
		await until(9, 5);
		expect(sent).toEqual([]);
		const { comparisons, gate } = balancer.status;
		expect(gate.state).toBe("no better");
		expect(decisions("skill")[0]).toMatchObject({
			subject: "",
			reason: expect.stringMatching(/^Off: /),
		});
		await until(12);
		expect(balancer.status.comparisons).toBeGreaterThan(comparisons);
	});

	it("forecasts a regular view ten minutes ahead, and cancels the forecast when the view starts", async () => {
		learn("clinic", "random");
		await start();
		await until(8, 55);
		sent.length = 0;
		warmed.length = 0;
		expect(balancer.status).toMatchObject({ sensors: 2, gate: { state: "open" } });
		await until(9, 8);
		const [forecast] = sent.filter(({ sensorId }) => sensorId === "clinic");
		expect(forecast!.expected).toBeGreaterThan(0.3);
		expect(warmed).toContain("clinic");
		interest("clinic", "medium");
		expect(sent.at(-1)).toMatchObject({ sensorId: "clinic", expected: 0 });
		const before = sent.filter(({ sensorId }) => sensorId === "clinic").length;
		await rig.clock.advance(5 * MINUTE_MS);
		expect(sent.filter(({ sensorId }) => sensorId === "clinic")).toHaveLength(before);
	});

	it("suspends forecasts during contention and for five minutes after, but not when only a pool is full", async () => {
		learn("clinic");
		await start();
		await until(9, 8);
		expect(balancer.status.forecasts).toBe(1);
		share({ contended: true, pools: { novelty: 3, predicted: 2 } });
		expect(balancer.status.forecasts).toBe(1);
		share({ contended: true, lambda: 4 });
		expect(sent.at(-1)).toMatchObject({ expected: 0 });
		await rig.clock.advance(MINUTE_MS);
		expect(balancer.status).toMatchObject({ forecasts: 0, gate: { state: "held back" } });
		share({});
		await rig.clock.advance(4 * MINUTE_MS);
		expect(balancer.status.forecasts).toBe(0);
		await rig.clock.advance(2 * MINUTE_MS);
		expect(balancer.status.forecasts).toBe(1);
		share({ contended: true, uplink: { bytesPerSecond: 1, isFull: true } });
		expect(balancer.status.forecasts).toBe(0);
	});

	it("makes no forecasts if the budget is already contended at startup", async () => {
		learn("clinic");
		share({ contended: true, lambda: 4 });
		await start();
		await until(9, 8);
		expect([sent, balancer.status.gate.state]).toEqual([[], "held back"]);
	});

	it("only logs forecasts in shadow mode, and cancels active ones when it leaves `on`", async () => {
		learn("clinic");
		rig.modes.set(NAME, "shadow");
		await start();
		await until(9, 8);
		expect([sent, warmed]).toEqual([[], []]);
		expect(decisions("expected interest")[0]).toMatchObject({ subject: "clinic", shadow: true });
		rig.modes.set(NAME, "on");
		await rig.clock.advance(MINUTE_MS);
		expect(sent.at(-1)!.expected).toBeGreaterThan(0);
		rig.modes.set(NAME, "shadow");
		expect(sent.at(-1)!.expected).toBe(0);
	});

	it("does nothing when off, and picks up the current attention when switched on", async () => {
		rig.modes.set(NAME, "off");
		await start();
		interest("a", "high", 1);
		await rig.clock.advance(60 * MINUTE_MS);
		expect(balancer.status).toMatchObject({ sensors: 0, comparisons: 0 });
		present = [
			{ sensorId: "a", level: "medium", viewers: 1 },
			{ sensorId: "b", level: "high", viewers: 0 },
		];
		rig.modes.set(NAME, "on");
		expect(balancer.status.sensors).toBe(1);
	});

	it("saves its state every hour and at shutdown, and restores it after a restart", async () => {
		learn("clinic");
		await start();
		interest("new", "medium");
		await until(9, 8);
		const { comparisons } = balancer.status;
		expect(comparisons).toBeGreaterThan(600);
		await rig.stop();
		expect([...rig.states.stored.get(NAME)!.keys()].sort()).toEqual(["", "clinic", "new"]);
		await start();
		expect(balancer.status).toMatchObject({ sensors: 2, gate: { state: "open" } });
		expect(balancer.status.comparisons).toBeGreaterThanOrEqual(comparisons);
		sent.length = 0;
		await rig.clock.advance(MINUTE_MS);
		expect(sent.map(({ sensorId }) => sensorId)).toContain("clinic");
	});

	it("preloads typically viewed sensors once, five minutes before demand rises", async () => {
		learn("clinic", "random");
		const day = rig.wires.day.produce("CircadianScheduler");
		await start();
		await until(9, 15);
		const risesAt = rig.clock.now() + 15 * MINUTE_MS;
		const outlook = { headroom: 0.5, quiet: true, setPointShift: 0, risesAt };
		day.send({ at: rig.clock.now(), phase: "approaching peak", ...outlook });
		// Discard the earlier preload that the sensor's own forecast caused.
		warmed.length = 0;
		await until(9, 24);
		expect(warmed).toEqual([]);
		await until(9, 26);
		expect(warmed).toEqual(["clinic"]);
		await until(9, 45);
		expect(warmed.filter((id) => id === "clinic")).toHaveLength(1);
	});
});
