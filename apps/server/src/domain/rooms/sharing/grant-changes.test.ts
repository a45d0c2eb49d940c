import { DAY_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { coveredBy } from "../../../policy/grants.ts";
import { newSharing, settle } from "./grant-changes.ts";
import type { Moment } from "./moment.ts";

const T = Date.UTC(2026, 0, 1);
const AHEAD_MS = 3 * DAY_MS;

const momentAt = (serverMs: number, offsetMs: number): Moment => ({
	serverMs,
	offsetMs,
	provenOffsetMs: offsetMs,
	nextDeviceMs: serverMs - offsetMs,
	newest: new Map(),
});

it("covers the new samples of a clock that was days ahead when sharing began, but not its earlier ones", () => {
	const terms = { live: "members", history: "members", isStored: true } as const;
	const shared = settle(newSharing("zoe", terms, true), momentAt(T, -AHEAD_MS), null);
	const future = { from: T + AHEAD_MS - 60_000, to: T + AHEAD_MS + 5_000 };
	const corrected = settle(shared, { ...momentAt(T + 9_000, 0), future }, null);
	expect(coveredBy(corrected.grants[0]!, 0)).toEqual([
		{ from: T + 9_000, to: future.from - 1 },
		{ from: T + AHEAD_MS, to: Number.POSITIVE_INFINITY },
	]);
});
