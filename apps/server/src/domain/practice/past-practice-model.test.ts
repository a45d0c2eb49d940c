import { withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { coveredBy } from "../../policy/grants.ts";
import { followShift } from "../../policy/shifted-grants.ts";
import { newSharing } from "../rooms/sharing/grant-changes.ts";
import { withPastPractice } from "./past-practice.ts";

const NOW = { serverMs: 1_000, offsetMs: 0, provenOffsetMs: null, nextDeviceMs: null, newest: new Map() };
const STARTS = [100, 200, 300, 400, 500, 600, 700, 800];
const LENGTH_MS = 10;

/** The times at which the person starts or stops sharing. */
const EDGES = [50, 250, 450, 650];

/** Each host has a grant of practice for one of these periods. */
const HOSTS = EDGES.flatMap((from) =>
	[...EDGES, Infinity].filter((until) => until > from).map((until) => ({ from, until })),
);

const ALL_TIMES = { from: STARTS[0], until: NOW.serverMs };

const contains = (outer, inner) => outer.from <= inner.from && inner.until <= outer.until;

/** The grants of a sensor, and each practice's stored time and the period in which it was measured. */
class Model {
	sharing = newSharing("ann", { live: "hosts", history: "hosts", isStored: true }, true);
	practices = [];
	steps = [];
	hasShifted = false;

	receive(time, earliestFrom) {
		this.steps.push(`receive ${time}, ${earliestFrom ?? "exact"}`);
		const practice = { from: time, until: time + LENGTH_MS, earliestFrom, signals: ["rr"] };
		this.sharing = withPastPractice(this.sharing, practice, EDGES, NOW);
		const measured = earliestFrom ? { from: earliestFrom, until: NOW.serverMs } : practice;
		this.practices.push({ time, measured });
	}

	/** Moves the practices from `first` to `last`, unless the server would refuse because others are in the way. */
	shift(first, last, byMs) {
		const moved = this.practices.filter(({ time }) => first <= time && time <= last);
		const others = this.practices.filter((each) => !moved.includes(each));
		if (byMs === 0 || others.some(({ time }) => first <= time - byMs && time - byMs <= last)) return;
		this.steps.push(`shift ${first} to ${last} by ${byMs}`);
		const source = { from: first, to: last + LENGTH_MS - 1 };
		const grants = this.sharing.grants.map((grant) => followShift(grant, source, byMs, 0));
		this.sharing = { ...this.sharing, grants };
		for (const practice of moved) practice.time += byMs;
		this.hasShifted = true;
	}

	reads(host, time) {
		return this.sharing.grants
			.filter((grant) => contains(host, grant))
			.some((grant) => coveredBy(grant, 0).some(({ from, to }) => from <= time && time <= to));
	}

	takeRandomStep(rng) {
		const time = rng.pick(STARTS);
		if (this.practices.length > 0 && rng.chance(0.4)) {
			const ends = [rng.pick(this.practices).time, rng.pick(this.practices).time];
			const [first, last] = [Math.min(...ends), Math.max(...ends)];
			this.shift(first, last, time - last);
		} else if (rng.chance(0.3)) this.receive(time, rng.pick(STARTS.filter((start) => start <= time)));
		else this.receive(time);
	}

	/** Whether a host's access to the samples at a time agrees with the consent of all practices there. */
	isCorrect(host, time) {
		const stored = this.practices.filter((practice) => practice.time === time);
		const hasConsent = stored.every(({ measured }) => contains(host, measured));
		if (this.reads(host, time)) return hasConsent;
		// Grants do not record which times a shift has left empty, so these may still need the old consent.
		const isInDoubt = this.hasShifted && !contains(host, ALL_TIMES);
		return !hasConsent || isInDoubt;
	}
}

it("shows a host only the practice of a shared period, through late arrivals, guesses and shifts", () =>
	withSeed((rng) => {
		for (let run = 0; run < 500; run++) {
			const model = new Model();
			while (model.steps.length < 8) {
				model.takeRandomStep(rng);
				const wrong = HOSTS.filter((host) =>
					model.practices.some(({ time }) => !model.isCorrect(host, time)),
				);
				expect(wrong, model.steps.join("; ")).toEqual([]);
			}
		}
	}));
