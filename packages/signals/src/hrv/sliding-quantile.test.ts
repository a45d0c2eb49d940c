import { withSeed } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { slidingQuantile } from "./sliding-quantile.ts";

it("equals the quantile of each sorted neighbourhood, with ties and missing values", () =>
	withSeed((rng) => {
		for (let run = 0; run < 200; run++) {
			const reach = rng.int(0, 12);
			const fraction = rng.pick([0, 0.5, 0.75, 1]);
			const length = rng.int(0, 40);
			const values = Array.from({ length }, () => (rng.int(0, 3) === 0 ? Number.NaN : rng.int(0, 9)));
			const expected = values.map((_, j) => {
				const known = values.slice(Math.max(0, j - reach), j + reach + 1).filter(Number.isFinite);
				return known.sort((a, b) => a - b)[Math.floor(fraction * (known.length - 1))] ?? Number.NaN;
			});
			expect(slidingQuantile(values, reach, fraction)).toEqual(expected);
		}
	}));
