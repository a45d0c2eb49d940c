import { SeededRng } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { PhaseTrack } from "../phase/phase-track.ts";
import { breathe, independentBreathers, SAMPLE_HZ, track, watchBelts } from "./fixtures/breathers.ts";
import { groupIndex, groupTrend } from "./group-index.ts";

const TAU = 2 * Math.PI;

/** Returns the track of steady breathing at 0.25 Hz with a phase lead in radians. */
function steady(lead: number, seconds = 70): PhaseTrack {
	return track(
		Float64Array.from({ length: seconds * SAMPLE_HZ }, (_, i) =>
			Math.cos((TAU * i) / (4 * SAMPLE_HZ) + lead),
		),
	);
}

describe("groupIndex", () => {
	it("is unknown for fewer than two phases", () => {
		expect(groupIndex([], 0, 100)).toBeUndefined();
		expect(groupIndex([steady(0)], 140, 260)).toBeUndefined();
		expect(groupIndex([steady(0), new PhaseTrack(2_000)], 140, 260)).toBeUndefined();
	});

	it("is 1 in phase, −1 for two in antiphase, and the cosine of a phase difference", () => {
		expect(groupIndex([steady(0), steady(0), steady(0)], 140, 260)!.index).toBeCloseTo(1, 3);
		expect(groupIndex([steady(0), steady(Math.PI)], 140, 260)!.index).toBeCloseTo(-1, 3);
		expect(groupIndex([steady(0), steady(1)], 140, 260)!.index).toBeCloseTo(Math.cos(1), 2);
	});

	it("reports the fraction of the window with known phases", () => {
		const late = track(breathe(new SeededRng(1), 40, { rateHz: 0.25, wander: 0 }), 30_000);
		const { known } = groupIndex([steady(0), late], 140, 260)!;
		expect(known).toBeCloseTo((260 - 4 * 58) / 120, 1);
	});

	it("equals the trend at each of its points", () => {
		const tracks = independentBreathers(new SeededRng(3), 3, 110).map((signal) => track(signal));
		const span = { end: 400, count: 60, step: 4, window: 120 };
		const then = Array.from({ length: 60 }, (_, k) => 400 - 4 * (59 - k));
		groupTrend(tracks, span).forEach((point, k) => {
			const own = groupIndex(tracks, then[k]! - 120, then[k]!);
			expect(point?.index ?? 9).toBeCloseTo(own?.index ?? 9, 9);
			expect(point?.known ?? 9).toBeCloseTo(own?.known ?? 9, 9);
		});
	});

	it("averages 0 for independent signals at any group size, unlike R", () => {
		for (const members of [2, 3, 5, 10]) {
			let sum = 0;
			let order = 0;
			let windows = 0;
			for (let seed = 0; seed < 60 / members; seed++) {
				watchBelts(
					independentBreathers(new SeededRng(1_000 * members + seed), members, 620),
					(tracks, second) => {
						if (second < 90 || second % 30 > 0) return;
						const { end } = tracks[0]!;
						const group = groupIndex(tracks, end - 120, end)!;
						sum += group.index;
						order += group.rawR;
						windows++;
					},
				);
			}
			// Single windows of two independent signals scatter by 0.4. The mean of hundreds is close to 0.
			expect(Math.abs(sum / windows)).toBeLessThan(0.06);
			if (members === 2) expect(order / windows).toBeGreaterThan(0.55);
		}
	});
});
