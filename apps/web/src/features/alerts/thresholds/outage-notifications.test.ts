import { HOUR_MS } from "@sensocto/protocol";
import { expect, it, onTestFinished, vi } from "vitest";
import { OutageNotifications } from "./outage-notifications.ts";

it("shows three notifications for an outage, and an unrelated silence immediately", () => {
	vi.useFakeTimers({ now: 4 * HOUR_MS });
	onTestFinished(() => void vi.useRealTimers());
	const shown: (readonly string[])[] = [];
	const outages = new OutageNotifications((ids) => shown.push(ids) > 0);
	for (let k = 0; k < 25; k++) {
		outages.add(`signal ${k}`, { at: Date.now(), silentSince: 0 });
		vi.advanceTimersByTime(HOUR_MS / 2);
	}
	expect(shown.map((ids) => ids.length)).toEqual([1, 2, 12]);
	outages.add("freezer", { at: Date.now(), silentSince: Date.now() - HOUR_MS });
	expect(shown.slice(3)).toEqual([["freezer"]]);
});
