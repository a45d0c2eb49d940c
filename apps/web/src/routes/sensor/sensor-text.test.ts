import type { AttributeSummary } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { timeCorrectionText } from "../../features/recipes/time-correction-text.ts";
import { clockOffsetText, sendRateText, timeCorrectionsOf } from "./sensor-text.ts";

describe("sensor labels", () => {
	it("reports which clock is ahead and ignores small differences", () => {
		expect(clockOffsetText(null)).toBe("clock not compared yet");
		expect(clockOffsetText(-30)).toBe("clock agrees with the server");
		expect(clockOffsetText(1400)).toBe("clock 1.4 s behind the server");
		expect(clockOffsetText(-7_200_000)).toBe("clock 2 h ahead of the server");
	});

	it("reports that the server corrected a clock, and why", () => {
		const texts = (clock_set_ms: number) => timeCorrectionsOf({ clock_set_ms }).map(timeCorrectionText);
		expect(texts(0)).toEqual([]);
		expect(texts(3 * 86_400_000)).toEqual([]);
		expect(texts(1_797_570_429_250)[0]).toMatch(/the device sends no date, so its clock counts from .*2026/);
	});

	it("explains the send window by the attention level", () => {
		expect(sendRateText({ attention_level: "none", window_ms: 5000, attributes: [] })).toBe(
			"may send every 5 s: not being viewed",
		);
	});

	it("reports that a device is paused, and why", () => {
		const paused = { attention_level: "low", window_ms: 10_000, paused: true, attributes: [] } as const;
		expect(
			sendRateText({ ...paused, attributes: [] }, { label: "critical", injected: false, bottleneck: "heap" }),
		).toBe("paused: viewed in the background · server busy: heap");
	});

	it("explains why a device sends less often than its attention level requires", () => {
		const slow = { attention_level: "high", window_ms: 500, attributes: [] as AttributeSummary[] } as const;
		expect(sendRateText(slow, { label: "critical", injected: true, bottleneck: "memory" })).toBe(
			"may send every 500 ms: being viewed in detail · load override: critical",
		);
		expect(sendRateText(slow, { label: "high", injected: false, bottleneck: "event loop" })).toBe(
			"may send every 500 ms: being viewed in detail · server busy: event loop",
		);
		expect(sendRateText(slow)).toBe("may send every 500 ms: being viewed in detail · server busy");
		const fast = { attention_level: "high", window_ms: 100, attributes: [] as AttributeSummary[] } as const;
		expect(sendRateText(fast, { label: "high", injected: false, bottleneck: "event loop" })).toBe(
			"may send every 100 ms: being viewed in detail",
		);
	});

	it("does not report a busy server when a low battery limits the rate", () => {
		const battery = {
			attribute_type: "battery",
			attribute_id: "battery",
			last_value: { payload: 9, timestamp: 0 },
		};
		const spared = {
			...({ attention_level: "medium", window_ms: 2_000 } as const),
			attributes: [battery as AttributeSummary],
		};
		const words = "may send every 2 s: being viewed · battery low";
		expect(sendRateText(spared)).toBe(words);
		expect(sendRateText(spared, { label: "elevated", injected: false, bottleneck: "heap" })).toBe(
			`${words} · server busy: heap`,
		);
	});
});
