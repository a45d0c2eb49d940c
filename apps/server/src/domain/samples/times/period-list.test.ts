import { DAY_MS, HOUR_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { INFERRED_MS, withEvidence } from "./period-list.ts";

const NOW = Date.UTC(2026, 0, 2);

it.each([
	[HOUR_MS + 3_000, HOUR_MS, "confirmed"],
	[HOUR_MS - 60_000, HOUR_MS, "confirmed"],
	[2 * HOUR_MS, HOUR_MS, "inferred"],
	[5_000, HOUR_MS, "inferred"],
	[9_001 * DAY_MS, 9_000 * DAY_MS, "inferred"],
])("treats an offset of %d ms after a confirmed one of %d ms as %s", (offsetMs, confirmedMs, source) => {
	const periods = withEvidence(
		[{ from: NOW - HOUR_MS, offset_ms: confirmedMs, source: "confirmed" }],
		{ offsetMs, uncertaintyMs: INFERRED_MS, maxDelayMs: 0, source: "inferred", at: NOW, since: NOW },
		{ hasSamples: true, agreedAt: NOW - 1_000, sampledAt: NOW - 1_000 },
	);
	expect(periods.at(-1)).toMatchObject({ offset_ms: offsetMs, source });
});
