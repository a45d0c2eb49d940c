import { BUSY, chosenSeed, type SeededRng, withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { AlarmCluster, GRACE_MS, ID } from "./testing/alarm-cluster.ts";
import { Household } from "./testing/household.ts";
import type { ThresholdChange } from "./thresholds.ts";

const SEEDS = Number(process.env.ALARM_SEEDS ?? 10);
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
const CALM = 50;
/** A limit above all samples. */
const HIGH = 10_000;
/** Time for which only one node knows of an arrival. */
const UNSHARED_MS = 10_000;
const OVERDUE = "cannot_check overdue";
const FAULTS = ["database", "receiver", "move", "move", "zone", "drain", "kill", "restart"] as const;
const CUSTOM_WEBHOOK = {
	webhook_body: '{"event": "{{event}}", "data": ["{{value}}", "{{time}}"]}',
	webhook_headers: { "X-Key": "secret" },
};

type Samples = [time: number, value: number][];

/** An alarm that must be raised. `at` is the time from which its condition holds. */
interface Expected {
	readonly cause: "value" | "offline" | "no_data";
	readonly at: number;
	/** The latest time for the alarm, if the model leaves the server a choice. */
	readonly until?: number;
	/** Unique to each crossing. */
	readonly value?: number;
	readonly isLate: boolean;
	/** Whether the alarm began and ended during a mute, so that no notification is due. */
	readonly isMuted?: boolean;
}

/** The reference model: returns the runs of samples that stay above the limit for long enough, by their true times. */
function crossings(samples: Samples, forMs: number): Omit<Expected, "isLate">[] {
	return samples.flatMap(([time, value], k) => {
		if (value === CALM || samples[k - 1]?.[1] === value) return [];
		const [end] = samples.slice(k).find(([, each]) => each === CALM)!;
		return end - time >= forMs ? { cause: "value", at: time + forMs, value } : [];
	});
}

/**
 * The reference model of silence, which leaves the estimate of the usual interval to the server. A signal may be overdue
 * after `minMs`, and is overdue after `maxMs`: a few of the longest intervals that it has ever had.
 */
function patience(arrivals: readonly number[]): { minMs: number; maxMs: number } {
	const longestMs = Math.max(...arrivals.slice(1).map((time, k) => time - arrivals[k]!));
	// A node that is killed loses the arrivals of its last seconds.
	return { minMs: 15_000 - UNSHARED_MS, maxMs: 5 * (longestMs + UNSHARED_MS) };
}

/** One device and one threshold on two nodes, with random faults. */
class Scenario {
	readonly cluster: AlarmCluster;
	readonly expected: Expected[] = [];
	readonly steps: string[] = [];
	readonly #rng: SeededRng;
	readonly #forMs: number;
	#nextValue = 200;
	#wasClockSetBack = false;

	constructor(rng: SeededRng) {
		this.#rng = rng;
		this.#forMs = rng.pick([0, 0, 4_000]);
		const units = rng.pick([undefined, { declared: "cm", corrected: "mm" }]);
		const settings = { for_s: this.#forMs / 1_000, pause_s: rng.pick([1, 20, 60]), unit: units?.declared };
		const channels = { by_mail: true, mail_on_end: rng.chance(0.5), ...(rng.chance(0.5) && CUSTOM_WEBHOOK) };
		this.cluster = new AlarmCluster(rng, { ...settings, ...channels });
		this.cluster.units = units;
		this.cluster.skewMs = rng.pick([0, HOUR_MS, -5 * HOUR_MS, rng.int(-2 * HOUR_MS, 2 * HOUR_MS)]);
	}

	async run(): Promise<void> {
		const { cluster } = this;
		await cluster.start();
		await cluster.connect(await cluster.start());
		await this.#calm(2);
		const episodes = {
			live: () => this.#live(),
			absence: () => this.#absence(),
			clock: () => this.#setClock(),
			edit: () => this.#edits(),
			mute: () => this.#mute(),
			unknown: () => this.#unknownValues(),
			access: () => this.#lossOfAccess(),
			silence: () => this.#silence(),
			recipe: () => this.#recipeChange(),
			repair: () => this.#repairs(),
			retry: () => this.#retriedUpload(),
			interruption: () => this.#interruptions(),
			fixed: () => this.#fixedTime(),
		};
		const kinds = ["live", "live", "live", "absence", ...Object.keys(episodes)] as (keyof typeof episodes)[];
		for (let step = 0; step < 12; step++) {
			const kind = this.#rng.pick(kinds);
			this.#note(kind);
			await episodes[kind]();
		}
		Object.assign(cluster, { isDatabaseDown: false, receiver: "fast" });
		await this.#deliverAll();
		// This comes last, because the signal learns a pause of days.
		if (this.#rng.chance(0.5)) await this.#onlyChanges();
		await this.#deliverAll();
	}

	async #deliverAll(): Promise<void> {
		const { cluster } = this;
		do await this.#calm(2, 15_000);
		while (cluster.nodes.some(({ disk }) => disk.size > 0) && this.#note("waiting") < 500);
	}

	#note(step: string): number {
		return this.steps.push(`${this.cluster.clock.monotonic()} ${step}`);
	}

	async #calm(count: number, intervalMs = 1_000): Promise<void> {
		for (let k = 0; k < count; k++) {
			await this.cluster.send([[this.cluster.clock.now(), CALM]]);
			await this.cluster.clock.advance(intervalMs);
		}
	}

	/** A crossing whose samples arrive on time, with faults between them. */
	async #live(): Promise<void> {
		const { cluster } = this;
		const rng = this.#rng;
		const samples: Samples = [];
		for (const value of [...Array(rng.int(1, 5)).fill(this.#nextValue++), CALM]) {
			samples.push([cluster.clock.now(), value]);
			await cluster.send(samples.slice(-1));
			await cluster.clock.advance(rng.pick([30, 1_030, 1_030, 6_030]));
			if (rng.chance(0.35)) await this.#fault();
		}
		for (const alarm of crossings(samples, this.#forMs)) this.expected.push({ ...alarm, isLate: false });
	}

	/** The device is away, and then uploads what it has measured, before or after it resumes live samples. */
	async #absence(): Promise<void> {
		const { cluster } = this;
		const rng = this.#rng;
		await this.#calm(1);
		const from = cluster.clock.now();
		const awayMs = GRACE_MS + rng.pick([-10_000, 15_000]);
		cluster.disconnect();
		await cluster.clock.advance(awayMs);
		if (awayMs > GRACE_MS) this.expected.push({ cause: "offline", at: from + GRACE_MS, isLate: false });
		await cluster.connect(rng.pick(cluster.nodes), rng.int(0, 2_000));
		// At 2 ms, one frame can exceed the ring buffer. The crossings are in the first 15 s, and thus late.
		const stepMs = rng.pick([2, 500, 1_000]);
		const runs = [0, 1].map((k) => ({
			start: from + 1_000 + 7_000 * k,
			ms: rng.pick([0, stepMs, 5_000]),
			value: this.#nextValue++,
		}));
		const samples: Samples = [];
		for (let time = from; time < cluster.clock.now(); time += time < from + 16_000 ? stepMs : 1_000)
			samples.push([time, runs.find(({ ms, start }) => time >= start && time < start + ms)?.value ?? CALM]);
		const [first] = crossings(samples, this.#forMs);
		if (first !== undefined) this.expected.push({ ...first, isLate: true });
		if (rng.chance(0.3)) await this.#calm(1, 0);
		const frames = rng.pick([1, 3, 20]);
		// A frame that is as old as the clock is ahead shows the correct time, and cannot be told from a corrected clock.
		const isAmbiguous = cluster.skewMs > 0 && cluster.skewMs < awayMs + 5_000;
		const size = isAmbiguous ? samples.length : Math.ceil(samples.length / frames);
		this.#note(`backlog of ${samples.length} in frames of ${size}`);
		for (let k = 0; k < samples.length; k += size) await cluster.send(samples.slice(k, k + size));
		await this.#calm(rng.pick([1, 6]));
	}

	/** The value stays the same, and the user moves the limits across it. */
	async #edits(): Promise<void> {
		const value = this.#nextValue++;
		await this.#settle();
		await this.#edit({ above: HIGH, margin: 2 });
		await this.#send(value);
		await this.#expectStatus("ok");
		await this.#expectFiring("above", value, await this.#edit({ above: 100 }));
		await this.#fault();
		if (this.#rng.chance(0.5)) await this.#edit({ isAcknowledged: true, above: 150, margin: 2 });
		await this.#expectFiring("below", value, await this.#edit({ above: null, below: HIGH, margin: 2 }));
		await this.#edit({ above: HIGH, below: null });
		await this.#expectStatus("ok");
		await this.#calm(1);
		await this.#edit({ above: 100 });
	}

	/** An alarm begins during a mute. It ends first, or the mute expires, or the user unmutes. */
	async #mute(): Promise<void> {
		const { cluster } = this;
		const end = this.#rng.pick(["recovery", "expiry", "unmute"]);
		const value = this.#nextValue++;
		await this.#settle();
		const mutedUntil = cluster.clock.now() + (end === "expiry" ? 45_000 : HOUR_MS);
		await this.#edit({ mutedUntil });
		await this.#send(value);
		await this.#expectFiring("above", value, cluster.clock.now(), end === "recovery");
		await this.#fault();
		expect(cluster.posts.map(({ at }) => at)).not.toContain(cluster.raised.at(-1)!.at);
		if (end === "recovery") await this.#calm(1);
		if (end === "expiry") await cluster.clock.advance(mutedUntil + 1_000 - cluster.clock.now());
		else await this.#edit({ mutedUntil: null });
		await this.#calm(1);
	}

	async #unknownValues(): Promise<void> {
		const isText = this.#rng.chance(0.5);
		await this.#calm(1);
		await this.#send(isText ? "warming up" : null, !isText);
		await this.#cannotCheck(isText ? "rejected_value" : "unknown_value");
		await this.#calm(1);
		await this.#expectStatus("ok");
	}

	/** The value crosses the limit while the user may not see it, and may still be beyond it afterwards. */
	async #lossOfAccess(): Promise<void> {
		const { cluster } = this;
		await this.#calm(1);
		cluster.barrier = this.#rng.pick(["not_shared", "sensor_gone"] as const);
		await this.#send(this.#nextValue++);
		await this.#cannotCheck(cluster.barrier);
		const value = this.#rng.pick([CALM, this.#nextValue++]);
		await this.#send(value);
		cluster.barrier = null;
		if (value !== CALM) await this.#expectFiring("above", value, cluster.clock.now());
		await this.#calm(1);
		await this.#expectStatus("ok");
	}

	/** The signal stops, alone or with its whole sensor, while the connection stays open. */
	async #silence(): Promise<void> {
		const { cluster } = this;
		const { clock } = cluster;
		const rng = this.#rng;
		const isFieldMissing = rng.chance(0.7);
		const isFiring = rng.chance(0.25);
		await this.#calm(30);
		if (isFiring) {
			const value = this.#nextValue++;
			await this.#send(value);
			await this.#expectFiring("above", value, clock.now());
		}
		const lastAt = cluster.arrivals.at(-1)!;
		const { maxMs, minMs } = patience(cluster.arrivals);
		const raisedBefore = cluster.raised.length;
		const faultAt = lastAt + rng.pick([0, 12_000, 60_000]);
		let until = lastAt + Math.max(maxMs, 100_000) + GRACE_MS;
		let hasFaulted = false;
		let wasOverdue = false;
		const endsAt = (): number => (isFiring ? lastAt + 2 * GRACE_MS : until + 5_000);
		while (cluster.raised.length === raisedBefore && clock.now() < endsAt()) {
			if (!hasFaulted && clock.now() >= faultAt) {
				hasFaulted = true;
				if (rng.chance(0.25)) this.#correctClock();
				else await this.#fault();
				// A node that has just started gives the device the time to send.
				until = Math.max(until, clock.now() + maxMs / 3 + GRACE_MS);
			}
			if (isFieldMissing) await cluster.sendOther();
			await clock.advance(4_000);
			if (isFiring) await this.#expectStatus("firing above");
			else await this.#expectStatus(wasOverdue ? OVERDUE : "ok");
			wasOverdue = cluster.nodes.every((node) => cluster.status(node) === OVERDUE);
		}
		if (!isFiring) {
			this.expected.push({ cause: "no_data", at: lastAt + minMs + GRACE_MS, until, isLate: false });
			await this.#expectStatus(OVERDUE);
			await this.#fault();
			await this.#expectStatus(OVERDUE);
		}
		await this.#calm(3);
		await this.#expectStatus("ok");
	}

	/** The server cannot receive, or its clock is set. That raises no alarm, and a later silence is noticed as soon as before. */
	async #interruptions(): Promise<void> {
		const { cluster } = this;
		const rng = this.#rng;
		// An expired mute would apply again if the clock is set back.
		await this.#edit({ noDataS: rng.pick([null, 300]), mutedUntil: null });
		for (let k = 0; k < 2; k++) {
			await this.#calm(5);
			const kind = rng.pick(["sleep", "pause", "step", "downtime"] as const);
			const ms = kind === "step" && rng.chance(0.5) ? -rng.int(20_000, 600_000) : rng.int(20_000, HOUR_MS);
			this.#note(`${kind} of ${ms}`);
			if (kind === "sleep") cluster.clock.stepWall(ms);
			else if (kind === "pause") cluster.pause(ms);
			else if (kind === "step") cluster.stepClock(ms);
			else await this.#restart(ms);
			// The model measures silence only while the server could receive.
			for (const [index, at] of cluster.arrivals.entries()) cluster.arrivals[index] = at + ms;
			await cluster.clock.advance(rng.pick([0, 3_000]));
			this.#wasClockSetBack ||= ms < 0;
			// Runs that were recorded before the clock was set back hide a part of the downtime. That raises no alarm.
			if (rng.chance(0.5)) await this.#expectStatus("ok", kind === "downtime" && this.#wasClockSetBack);
		}
		await this.#calm(3);
		// Until the clock has caught up with the time of a rescaling, only new samples are evaluated, and no repaired ones.
		await this.#edit({ noDataS: null, rescaling: null });
		if (rng.chance(0.5)) await this.#silence();
	}

	async #restart(downMs: number): Promise<void> {
		const { cluster } = this;
		const stopped = [...cluster.nodes];
		for (const node of stopped) await cluster.stop(node, "drain");
		cluster.clock.stepWall(downMs);
		for (const { disk } of stopped) await cluster.start(disk);
		await cluster.connect(this.#rng.pick(cluster.nodes));
	}

	/** The user sets a fixed time that the silence has already exceeded. Going offline is then another alarm. */
	async #fixedTime(): Promise<void> {
		const { cluster } = this;
		const { clock } = cluster;
		await this.#settle();
		await clock.advance(45_000);
		const raisedBefore = cluster.raised.length;
		const at = await this.#edit({ noDataS: 40 });
		// A node that has just started gives the device the time to send.
		const until = Math.max(at, ...cluster.nodes.map(({ downtime }) => downtime.resumedAt + 40_000));
		this.expected.push({ cause: "no_data", at, until, isLate: false });
		while (cluster.raised.length === raisedBefore && clock.now() < until) await clock.advance(1_000);
		await this.#fault();
		await this.#expectStatus("firing no_data");
		this.expected.push({ cause: "offline", at: clock.now() + GRACE_MS, isLate: false });
		cluster.disconnect();
		await clock.advance(GRACE_MS + 1_000);
		await cluster.connect(this.#rng.pick(cluster.nodes));
		await this.#calm(1);
		await this.#edit({ noDataS: null });
	}

	/** The signal reports a zero and no further change. It is alive for as long as its sensor sends anything. */
	async #onlyChanges(): Promise<void> {
		const { cluster } = this;
		const { clock } = cluster;
		this.#note("only changes");
		await this.#send(0);
		for (let days = 0; days < 9; days += 3) {
			cluster.skip(3 * DAY_MS);
			await cluster.sendOther();
			await clock.advance(UNSHARED_MS + 1_000);
			if (this.#rng.chance(0.3)) await this.#fault(["move", "drain", "kill", "restart"]);
			expect(cluster.status(), this.steps.join(", ")).toBe("ok");
		}
		await cluster.sendOther();
		await clock.advance(1_000);
		cluster.skip(7 * DAY_MS + GRACE_MS - 3_000);
		this.expected.push({ cause: "no_data", at: clock.now() + 2_000, isLate: false });
		await clock.advance(5_000);
	}

	/** The device's clock is set, and the owner shifts the samples that it has sent so far. */
	#correctClock(): void {
		const { cluster } = this;
		const byMs = this.#rng.int(-HOUR_MS, HOUR_MS);
		const now = cluster.clock.now();
		this.#note("clock correction");
		const shift = { sensorId: "tank", fromMs: 0, toMs: now + cluster.skewMs, byMs, arrivedBefore: now };
		cluster.skewMs += byMs;
		for (const { watch } of cluster.nodes) watch.followShift(shift);
	}

	/** A recipe rescales the signal. No value is compared until the user confirms the limits. */
	async #recipeChange(): Promise<void> {
		const { cluster } = this;
		await this.#settle();
		await this.#edit({});
		const since = cluster.clock.now();
		await cluster.rescale(0.1);
		await cluster.clock.advance(600);
		await this.#send(this.#nextValue++);
		await this.#cannotCheck("other_unit", since);
		await this.#calm(1);
		const { rescaling } = cluster.nodes[0]!.thresholds.find(ID)!;
		await this.#edit({ rescaling: { ...rescaling!, isPending: false } });
		await this.#calm(1);
		await this.#expectStatus("ok");
	}

	/** The owner rescales the newest sample across the limit, deletes it, and undoes both. No further sample arrives. */
	async #repairs(): Promise<void> {
		const { cluster } = this;
		const value = this.#nextValue++;
		await this.#settle();
		await cluster.editNewest(value);
		await this.#expectFiring("above", value, cluster.clock.now());
		await cluster.editNewest(null);
		await this.#expectStatus("cannot_check no_value");
		if (this.#rng.chance(0.5)) await this.#fault();
		await cluster.editNewest(value);
		await this.#expectStatus("firing above");
		await cluster.editNewest(CALM);
		await this.#expectStatus("ok");
		await this.#calm(1);
	}

	/** A sample from before a crossing arrives after a restart or a move. It does not end the alarm. */
	async #retriedUpload(): Promise<void> {
		const { cluster } = this;
		const value = this.#nextValue++;
		await this.#settle();
		const earlier = cluster.clock.now() - 500;
		await this.#send(value);
		await this.#expectFiring("above", value, cluster.clock.now());
		await this.#fault(["move", "drain", "kill", "restart"]);
		cluster.recallNewest();
		await cluster.send([[earlier, CALM]]);
		await this.#expectStatus("firing above");
		await this.#calm(1);
		await this.#expectStatus("ok");
	}

	/** Lets a period without checks last for less or more than the grace period. */
	async #cannotCheck(reason: string, since = this.cluster.clock.now()): Promise<void> {
		const { clock } = this.cluster;
		const isLong = this.#rng.chance(0.5);
		if (isLong) this.expected.push({ cause: "no_data", at: since + GRACE_MS, isLate: false });
		await clock.advance(isLong ? GRACE_MS + 1_000 : 3_000);
		await this.#fault();
		await this.#expectStatus(`cannot_check ${reason}`);
	}

	/** Waits until the server expects no further frame of a backlog, because its alarm is shown until then. */
	#settle(): Promise<void> {
		return this.#calm(5);
	}

	#send(value: unknown, isValid = true): Promise<void> {
		return this.cluster.send([[this.cluster.clock.now(), value]], isValid);
	}

	/** Ends an outage, because an edit needs the database. Returns the time of the edit. */
	async #edit(change: ThresholdChange): Promise<number> {
		const { cluster } = this;
		cluster.isDatabaseDown = false;
		await cluster.recovered();
		const at = cluster.clock.now();
		await cluster.edit(change);
		return at;
	}

	async #expectFiring(side: string, value: number, since: number, isMuted = false): Promise<void> {
		this.expected.push({ cause: "value", at: since + this.#forMs, value, isLate: false, isMuted });
		if (this.#forMs > 0) await this.#expectStatus(`pending ${side}`);
		await this.cluster.clock.advance(this.#forMs);
		await this.#expectStatus(`firing ${side}`);
	}

	async #expectStatus(status: string, mayBeOverdue = false): Promise<void> {
		const { cluster } = this;
		await cluster.clock.advance(600);
		const silentMs = cluster.clock.now() - cluster.arrivals.at(-1)!;
		const { maxMs, minMs } = patience(cluster.arrivals);
		const allowed = new Set([status]);
		if (status === "ok" && (mayBeOverdue || silentMs >= minMs)) allowed.add(OVERDUE);
		// No alarm is OK while its signal is overdue. An irregular signal gets longer, but `#silence` has none.
		if (silentMs > maxMs) allowed.delete("ok");
		for (const node of cluster.nodes)
			expect([...allowed], this.steps.join(", ")).toContain(cluster.status(node));
	}

	/** Any change of the clock. The server needs two frames to tell a clock that was set back from a backlog. */
	async #setClock(): Promise<void> {
		this.cluster.skewMs += this.#rng.int(-HOUR_MS, HOUR_MS);
		await this.#calm(3);
	}

	/** One sample proves this change only for a clock that is known to show local time. `#setClock` covers the others. */
	#changeZone(): void {
		const { cluster } = this;
		const hours = this.#rng.int(-12, 12);
		const isLocal = Math.abs(cluster.skewMs) > HOUR_MS / 4 && cluster.isClockKnown;
		if (isLocal && Math.abs(cluster.skewMs + hours * HOUR_MS) < 20 * HOUR_MS)
			cluster.skewMs += hours * HOUR_MS;
	}

	async #fault(faults: readonly (typeof FAULTS)[number][] = FAULTS): Promise<void> {
		const { cluster } = this;
		const rng = this.#rng;
		const fault = rng.pick(faults);
		this.#note(fault);
		if (fault === "database") cluster.isDatabaseDown = !cluster.isDatabaseDown;
		else if (fault === "receiver")
			cluster.receiver = rng.pick(["fast", "slow", "hanging", "unavailable", "rejecting"] as const);
		else if (fault === "zone") this.#changeZone();
		else if (fault === "move")
			await cluster.connect(cluster.nodes.find((node) => node !== cluster.owner)!, rng.int(0, 3_000));
		else {
			// The state of an alarm outlives the last node only in the database.
			if (fault === "restart") cluster.isDatabaseDown = false;
			if (fault === "restart") await cluster.clock.advance(7_000);
			const stopped = fault === "restart" ? [...cluster.nodes] : [rng.pick(cluster.nodes)];
			for (const node of stopped) await cluster.stop(node, fault === "kill" ? "kill" : "drain");
			if (fault !== "restart" && cluster.owner === undefined) await cluster.connect(cluster.nodes[0]!);
			// A node needs the database to start.
			cluster.isDatabaseDown = false;
			for (const { disk } of stopped) await cluster.start(fault === "drain" ? undefined : disk);
			if (cluster.owner === undefined) await cluster.connect(rng.pick(cluster.nodes));
			await cluster.clock.advance(fault === "restart" ? 0 : 7_000);
		}
	}
}

async function simulate(rng: SeededRng): Promise<void> {
	const scenario = new Scenario(rng);
	await scenario.run();
	const { cluster, expected } = scenario;
	const steps = scenario.steps.join(", ");
	const identity = ({ cause, isLate, value }: { cause: string; isLate?: boolean; value?: number | null }) =>
		`${isLate ? "late " : ""}${cause === "value" ? value : cause}`;
	expect(cluster.raised.map(identity), steps).toEqual(expected.map(identity));
	for (const [k, { at, isLate, until = at }] of expected.entries()) {
		const delayMs = cluster.raised[k]!.at - at;
		// A live alarm waits at most for a restart or for the end of a backlog.
		expect(delayMs, steps).toBeGreaterThanOrEqual(isLate ? -1_000 : -300);
		expect(delayMs, steps).toBeLessThanOrEqual(until - at + (isLate ? 1_000 : 8_000));
	}

	// A notification may arrive twice, and may stand for several alarms of one pause.
	const notified = new Map<number, { cause: string; count: number }>();
	for (const post of cluster.posts) if (post.event === "raised") notified.set(post.at, post);
	const causes = [...notified.values()].flatMap(({ cause, count }) => Array(count).fill(cause));
	expect(causes.sort(), steps).toEqual(
		expected.flatMap(({ cause, isMuted }) => (isMuted ? [] : cause)).sort(),
	);
	expect(
		cluster.raised.map(({ at }) => at),
		steps,
	).toEqual(expect.arrayContaining([...notified.keys()]));
	const ended = cluster.posts.filter(({ event }) => event === "ended").map(({ at }) => at);
	expect(ended, steps).toEqual(expect.arrayContaining([...notified.keys()]));
	for (const { body, headers, notice } of cluster.customPosts) {
		const { at, endedAt, value } = notice.threshold.alarm!;
		const time = new Date(notice.is === "ended" ? endedAt! : at).toISOString();
		expect(body, steps).toEqual({ event: notice.is, data: [expect.toBeOneOf([value, null]), time] });
		expect(headers).toEqual(CUSTOM_WEBHOOK.webhook_headers);
	}
	// Only a loss of access withholds an email.
	if (!steps.includes("access"))
		for (const at of notified.keys())
			expect(cluster.mails.join(), steps).toContain(
				new Date(at).toLocaleString("en-GB", { timeZone: "UTC" }),
			);
	if (cluster.posts.some(({ isRejected }) => isRejected))
		expect(cluster.shownFailures, steps).toBeGreaterThan(0);
	for (const { thresholds } of cluster.nodes)
		expect(thresholds.find(ID)!.alarm?.endedAt, steps).not.toBeNull();
}

/** A network fails, and the alarms of its sensors start and end on two nodes, which restart in between. */
async function simulateOutage(rng: SeededRng): Promise<void> {
	const sensors = Array.from({ length: rng.int(2, 25) }, (_, k) => `"room ${k}"`);
	const mailsEnd = rng.chance(0.7);
	const home = new Household([...sensors, "oven"], { mail_on_end: mailsEnd });
	const { clock, mails, nodes } = home;
	await home.start("linked");
	await home.start("linked");
	const failedAt = clock.now() - 20_000;
	const wait = async (): Promise<void> => {
		if (rng.chance(0.3)) return;
		await clock.advance(rng.chance(0.06) ? 310_000 : rng.pick([10, 1_000, 15_000]));
		if (!rng.chance(0.15)) return;
		const fault = rng.pick(["drain", "kill", "restart"] as const);
		const stopped = fault === "restart" ? [...nodes] : [rng.pick(nodes)];
		for (const node of stopped) await home.stop(node, fault === "kill" ? "kill" : "drain");
		for (const { disk } of stopped) await home.start("linked", fault === "drain" ? undefined : disk);
		await clock.advance(7_000);
	};
	for (const id of sensors) {
		home.raiseSilence(id, failedAt - rng.int(0, 10_000), rng.pick(nodes));
		const raisedAt = clock.now();
		await wait();
		if (clock.now() > raisedAt) expect(mails.length, "the first email does not wait").toBeGreaterThan(0);
	}
	await clock.advance(5_000);
	home.raiseValue("oven", rng.pick(nodes));
	await clock.advance(1);
	const isAboutOven = ({ subject }: { subject: string }): boolean => subject.startsWith("oven");
	expect(mails.filter(isAboutOven), "an alarm about a value does not wait").toHaveLength(1);
	for (const id of sensors) {
		home.end(id, rng.pick(nodes));
		await wait();
	}
	for (let k = 0; k < 200 && nodes.some(({ disk }) => disk.size > 0); k++) await clock.advance(20_000);

	const ends = mails.filter(({ subject }) => subject.startsWith("Resolved"));
	expect(mails.filter((mail) => !isAboutOven(mail)).length - ends.length).toBeLessThanOrEqual(3);
	expect(ends.length).toBeOneOf(mailsEnd ? [1] : [0, 1]);
	for (const id of sensors) expect(mails.map(({ text }) => text).join()).toContain(id);
	const events = sensors.flatMap((id) => [`raised ${id}`, `ended ${id}`]);
	expect(home.posts.sort()).toEqual([...events, "raised oven"].sort());
	expect(nodes.map(({ disk }) => disk.size)).toEqual([0, 0]);
}

it.each([
	["raises exactly the alarms of the reference model, and delivers each or shows that it failed", simulate],
	[
		"names all alarms of an outage in three emails and one for its end, and calls the webhook for each",
		simulateOutage,
	],
])(
	"%s",
	async (_, run) => {
		const first = chosenSeed();
		const failures: Error[] = [];
		for (let k = 0; k < SEEDS; k++)
			await withSeed(run, (first + k) % 2 ** 32).catch((error) => failures.push(error));
		if (failures.length > 0) throw new AggregateError(failures, `${failures.length} seeds failed`);
	},
	SEEDS * 5_000 * BUSY,
);

it("quotes the newest value when a sensor returns to a node after the server's clock was set back", () =>
	withSeed(simulate, 536717859));
