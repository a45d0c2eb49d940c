import { NEW_SENSOR } from "@sensocto/formats/messages";
import { HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { TestDevice } from "./testing/test-device.ts";
import { NOW } from "./testing.ts";

/** The end of summer time in Berlin. */
const CHANGE = Date.UTC(2026, 9, 25, 1);
const ZONE = "Europe/Berlin";

const local = (ms: number): string =>
	new Date(ms + (ms < CHANGE ? 2 : 1) * HOUR_MS).toISOString().slice(0, 19);

describe.each([
	["a zone", { zone: ZONE }],
	["a time field and a zone", { fields: ["time"], format: "ymd", zone: ZONE }],
] as const)("a backlog in local time, with %s in its recipe", (_, time) => {
	it.each([
		[15, 4],
		[15, 1],
		[30, 3],
		[60, 1],
	])(
		"keeps both passes of the repeated hour: every %i minutes, %i rows per message",
		async (minutes, size) => {
			const device = new TestDevice({ recipe: { ...NEW_SENSOR.recipe, time } });
			const times = Array.from({ length: 18 }, (_, k) => CHANGE - 2 * HOUR_MS + k * minutes * MINUTE_MS);
			const rows = times.map((ms, level) => ({ time: local(ms), level }));
			for (let from = 0; from < rows.length; from += size)
				await device.send("/logger", rows.slice(from, from + size));
			expect(device.signals[0]![5]).toEqual(times.map((ms) => ms - NOW));
		},
	);
});
