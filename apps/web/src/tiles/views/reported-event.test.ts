import { attributeType } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import type { EventSource } from "./event-marks.ts";
import { reportedEvent, withReportedEvent } from "./reported-event.ts";

const worn = attributeType("eye_worn");
const at = (t: number, length = 1): EventSource => ({ length, time: () => t, value: () => 0 });

describe("reportedEvent", () => {
	it("returns undefined without a value, or for a value that is invalid for the type", () => {
		expect(reportedEvent(worn, null, 0)).toBeUndefined();
		expect(reportedEvent(worn, { payload: { odd: [] }, timestamp: 5 }, 0)).toBeUndefined();
	});

	it("reads a state as its number, in server time", () => {
		const event = reportedEvent(worn, { payload: true, timestamp: 100 }, 20)!;
		expect([event.length, event.time(0), event.value(0, 0)]).toEqual([1, 120, 1]);
		expect(reportedEvent(worn, { payload: false, timestamp: 100 }, 0)!.value(0, 0)).toBe(0);
	});
});

describe("withReportedEvent", () => {
	it("prepends the reported event to later samples, without duplicates", () => {
		const event = at(100);
		expect(withReportedEvent(event, [at(0, 0), at(150)])).toHaveLength(3);
		expect(withReportedEvent(event, [at(0, 0)])[0]).toBe(event);
		expect(withReportedEvent(event, [at(100)])).toHaveLength(1);
		expect(withReportedEvent(event, [at(50)])).toHaveLength(1);
		expect(withReportedEvent(undefined, [at(50)])).toHaveLength(1);
	});
});
