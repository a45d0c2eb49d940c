import { SYNCHRONY_LIMITS } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { SynchronyWatches } from "./synchrony-watches.ts";
import { SynchronyWatching } from "./synchrony-watching.ts";

/** Sends an update to every listener of every group. */
function publish(watches: SynchronyWatches): void {
	for (const { kind, listeners } of watches.groups) for (const listener of listeners) listener(kind);
}

describe("SynchronyWatching", () => {
	it("rejects a request at the group limit and keeps the previous subscription", () => {
		const watches = new SynchronyWatches();
		const received: string[] = [];
		const watching = new SynchronyWatching(watches, (json) => received.push(json));
		expect(watching.replace({ kinds: ["respiration"], sensors: ["mine"] })).toBe(true);
		for (let i = 1; i < SYNCHRONY_LIMITS.groups; i++) watches.watch("respiration", [`s${i}`], () => {});
		expect(watching.replace({ kinds: ["respiration", "heart rate"], sensors: ["other"] })).toBe(false);
		expect(watches.size).toBe(SYNCHRONY_LIMITS.groups);
		publish(watches);
		expect(received).toEqual(["respiration"]);
	});

	it("replaces a subscription, even for the same group, and unsubscribes on close", () => {
		const watches = new SynchronyWatches();
		const received: string[] = [];
		const watching = new SynchronyWatching(watches, (json) => received.push(json));
		watching.replace({ kinds: ["respiration"] });
		watching.replace({ kinds: ["respiration", "heart rate"] });
		publish(watches);
		expect(received).toEqual(["respiration", "heart rate"]);
		watching.close();
		expect(watches.size).toBe(0);
	});
});
