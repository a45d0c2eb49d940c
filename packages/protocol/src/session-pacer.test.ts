import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { changePacer, pacerAt, type SharedPacer } from "./pacer.ts";
import { planPacer } from "./session-pacer.ts";
import { progressOf, type SessionTimes, type TimedPhase, timelineOf, timesOf } from "./session-timeline.ts";

const STOPPED: SharedPacer = { rate: 6, ratio: { inhale: 4, hold: 0, exhale: 6 }, run: null };
const IDS = { id: "session", name: "Evening", room_id: "room" };

const sessionOf = (...phases: Omit<TimedPhase, "name">[]): SessionTimes => ({
	from_at: new Date(0),
	to_at: null,
	phases: phases.map((phase, index) => ({ name: String(index), ...phase })),
});

function randomSession(random: SeededRng): SessionTimes {
	const phases = Array.from({ length: 5 }, () => ({
		duration_s: 5 + Math.floor(40 * random.next()),
		paced: random.next() < 0.6,
		...(random.next() < 0.4 && { rhythm: { ratio: STOPPED.ratio, rate: 4 + 6 * random.next() } }),
	}));
	return sessionOf(...phases);
}

describe("planPacer", () => {
	it("starts the pacer with a paced phase, and lets it complete its last breath", () => {
		const times = sessionOf(
			{ duration_s: 20, paced: false },
			{ duration_s: 25, paced: true },
			{ duration_s: 60, paced: false },
		);
		expect(planPacer(STOPPED, times, 1, 19_999).pacer.run).toBeNull();
		expect(pacerAt(planPacer(STOPPED, times, 1, 30_000).pacer, 36_000)?.phase).toBeCloseTo(1.5);
		const { pacer, rates } = planPacer(STOPPED, times, 1, 100_000);
		expect(pacer.run?.until_ms).toBeCloseTo(51_000);
		expect([...rates]).toEqual([[1, 6]]);
	});

	it("stops immediately when a host ends or pauses a phase", () => {
		const rest = { duration_s: 60, paced: false };
		const ended = sessionOf({ duration_s: 60, paced: true, actual_ms: 15_000 }, rest);
		expect(planPacer(STOPPED, ended, 0, 15_000).pacer.run).toBeNull();
		const paused = sessionOf({ duration_s: 60, paced: true, paused: [{ from: 5_000, to: null }] });
		expect(planPacer(STOPPED, paused, 0, 6_000).pacer.run).toBeNull();
	});

	it("gives a browser that lost its connection the breaths and phases of the server", () => {
		const random = new SeededRng(63);
		for (let run = 0; run < 100; run++) {
			const times = randomSession(random);
			const lostAt = 24_000 * random.next();
			const received = timesOf(progressOf({ ...IDS, ...times }, lostAt));
			const knownPhases = timelineOf(times, lostAt).phases.length;
			const lastPacer = planPacer(STOPPED, times, 0, lostAt).pacer;
			let server = lastPacer;
			let announced = knownPhases;
			for (let now = lostAt; now < 250_000; now += 20_000 * random.next()) {
				for (const request of planPacer(server, times, announced, now).requests)
					server = changePacer(server, request, request.do === "stop" ? now : request.at_ms!);
				announced = timelineOf(times, now).phases.length;
				const browser = planPacer(lastPacer, received, knownPhases, now).pacer;
				expect(pacerAt(browser, now)?.phase ?? -1).toBeCloseTo(pacerAt(server, now)?.phase ?? -1);
				expect(progressOf({ ...IDS, ...received }, now)).toEqual(progressOf({ ...IDS, ...times }, now));
			}
		}
	});
});

describe("timesOf", () => {
	it("keeps the pauses and the phases that a host has ended", () => {
		const times = sessionOf(
			{ duration_s: 60, paced: true, actual_ms: 15_000, pacer_rate: { min: 5, max: 6 } },
			{ duration_s: 10, paced: false, paused: [{ from: 16_000, to: 18_000 }] },
			{ duration_s: 10, paced: false, paused: [{ from: 30_000, to: null }] },
		);
		const received = timesOf(progressOf({ ...IDS, ...times }, 31_000));
		expect(progressOf({ ...IDS, ...received }, 90_000)).toEqual(progressOf({ ...IDS, ...times }, 90_000));
	});
});
