import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { trueStart } from "./true-start.ts";

const CONTACT = Date.UTC(2026, 5, 1);
const START = CONTACT + DAY_MS;
const NOW = START + 5 * HOUR_MS;
const YEARS = -3_000 * DAY_MS;

/** Dates a practice. The clock has these errors at the last contact, at the start and now. Undefined means no contact. */
function dated([before, atStart, now]: readonly (number | undefined)[], sleptMs?: number, endsByMs = NOW) {
	const reading = (pageId: string, ms: number, errorMs = 0) => ({
		pageId,
		monotonicMs: ms,
		wallMs: ms + errorMs,
	});
	const contact =
		before === undefined ? undefined : { ...reading("earlier", CONTACT, before), serverMs: CONTACT };
	const present = { ...reading(sleptMs === undefined ? "reloaded" : "same", NOW, now), serverMs: NOW };
	present.monotonicMs -= sleptMs ?? 0;
	return trueStart(
		{ contact, start: reading("same", START, atStart), lengthMs: 10 * MINUTE_MS },
		present,
		endsByMs,
	);
}

it.each([
	["is right", [0, 0, 0], undefined],
	["is wrong by years", [YEARS, YEARS, YEARS], undefined],
	["is wrong, on a phone that has slept", [HOUR_MS, HOUR_MS, HOUR_MS], 2 * HOUR_MS],
	["is set afterwards, on an open page", [HOUR_MS, HOUR_MS, 0], 0],
	["was set before, on an open page", [0, HOUR_MS, HOUR_MS], 0],
	["is wrong, on an open page without an earlier contact", [undefined, YEARS, YEARS], 0],
])("knows the start if the clock %s", (_, errors, sleptMs) => {
	expect(dated(errors, sleptMs)).toEqual({ fromMs: START });
});

it.each([
	["is corrected afterwards", [HOUR_MS, HOUR_MS, 0]],
	["is corrected by years afterwards", [YEARS, YEARS, 0]],
	["was reset before", [0, YEARS, YEARS]],
])("finds the start after a reload if the clock %s, and calls it a guess", (_, errors) => {
	expect(dated(errors)).toEqual({ fromMs: START, earliestMs: CONTACT });
});

it("takes the latest possible start if the clock was reset before and corrected afterwards", () => {
	expect(dated([0, YEARS, 0])).toEqual({ fromMs: NOW - 10 * MINUTE_MS, earliestMs: CONTACT });
	expect(dated([0, YEARS, 0], 0)).toEqual({ fromMs: START, earliestMs: CONTACT });
});

it.each([
	["is right", [0, 0], START],
	["is corrected afterwards", [-HOUR_MS, 0], START - HOUR_MS],
	["is corrected by more than the server accepts", [YEARS, 0], NOW - 10 * MINUTE_MS],
])("guesses the start after a reload without an earlier contact, if the clock %s", (_, errors, fromMs) => {
	expect(dated([undefined, ...errors])).toEqual({ fromMs, earliestMs: NOW - 366 * DAY_MS });
});

it("does not confirm a start with that of the next practice, which has the same error", () => {
	const nextStartMs = START - HOUR_MS + 10 * MINUTE_MS;
	expect(dated([0, 0, HOUR_MS], 0, nextStartMs)).toEqual({ fromMs: START - HOUR_MS, earliestMs: CONTACT });
});
