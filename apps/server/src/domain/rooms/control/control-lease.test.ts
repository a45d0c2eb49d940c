import type { Controller, ControlState } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { CONSENT_MS, ControlLease, RELEASE_MS } from "./control-lease.ts";

const [ann, bob, cat] = ["ann", "bob", "cat"].map((id) => ({ id, name: id.toUpperCase() })) as [
	Controller,
	Controller,
	Controller,
];

function lease() {
	const clock = new FakeClock();
	const states: ControlState[] = [];
	const control: ControlLease = new ControlLease({ clock, changed: () => states.push(control.state) });
	return { clock, control, states, holder: () => control.state.holder?.id };
}

describe("ControlLease", () => {
	it("gives control to the first person who requests it, and queues later requests", async () => {
		const { clock, control, holder } = lease();
		control.request(ann);
		control.request(bob);
		expect(control.state).toMatchObject({ queue: [bob], passes_at: clock.now() + CONSENT_MS });
		await clock.advance(CONSENT_MS - 1);
		expect(holder()).toBe("ann");
		await clock.advance(1);
		expect(holder()).toBe("bob");
	});

	it("lets the holder deny the first request, and restarts the timeout for the next one", async () => {
		const { clock, control, holder } = lease();
		for (const each of [ann, bob, cat]) control.request(each);
		await clock.advance(CONSENT_MS - 1_000);
		expect(control.keep(bob)).toBe(false);
		expect(control.keep(ann)).toBe(true);
		expect(control.state.queue).toEqual([cat]);
		await clock.advance(CONSENT_MS - 1);
		expect(holder()).toBe("ann");
		await clock.advance(1);
		expect(holder()).toBe("cat");
	});

	it("applies a response only to the request that the holder saw", () => {
		const { control, holder } = lease();
		for (const each of [ann, bob]) control.request(each);
		const afterBob = control.state.revision;
		control.request(cat);
		expect(control.keep(ann, afterBob)).toBe(true);
		expect(control.keep(ann, afterBob), "a second tap").toBe(false);
		expect(control.release(ann, afterBob)).toBe(false);
		expect([holder(), control.state.queue]).toEqual(["ann", [cat]]);

		const afterCat = control.state.revision;
		control.cancel(cat);
		expect(control.release(ann, afterCat), "to somebody who no longer asks").toBe(false);
		control.request(bob);
		expect(control.release(ann, control.state.revision)).toBe(true);
		expect(holder()).toBe("bob");
	});

	it("frees control 20 s after the holder disconnects, unless the holder reconnects", async () => {
		const { clock, control, holder } = lease();
		control.request(ann);
		control.disconnected("ann");
		await clock.advance(RELEASE_MS - 1);
		control.reconnected("ann");
		await clock.advance(RELEASE_MS);
		expect(holder()).toBe("ann");
		control.disconnected("ann");
		await clock.advance(RELEASE_MS);
		expect(holder()).toBeUndefined();
	});

	it("allows taking control by force, and lets the previous holder request it again", () => {
		const { control, holder } = lease();
		for (const each of [ann, bob]) control.request(each);
		control.force(cat);
		expect([holder(), control.state.queue]).toEqual(["cat", [bob]]);
		control.request(ann);
		expect(control.release(cat)).toBe(true);
		expect([holder(), control.state.queue]).toEqual(["bob", [ann]]);
	});

	it("immediately removes a person who lost permission from control and from the queue", () => {
		const { control, holder } = lease();
		for (const each of [ann, bob, cat]) control.request(each);
		control.withdraw("bob");
		expect([holder(), control.state.queue]).toEqual(["ann", [cat]]);
		control.withdraw("ann");
		expect([holder(), control.state.queue]).toEqual(["cat", []]);
		control.withdraw("cat");
		expect(control.state).toMatchObject({ holder: null, passes_at: null, free_at: null });
	});

	it("maintains its invariants under random actions", async () => {
		const person = fc.constantFrom(ann, bob, cat);
		const action = fc.constantFrom(
			...([
				"request",
				"cancel",
				"keep",
				"release",
				"force",
				"disconnected",
				"reconnected",
				"withdraw",
			] as const),
		);
		const step = fc.oneof(fc.tuple(action, person), fc.nat(CONSENT_MS * 1.5));
		await fc.assert(
			fc.property(fc.array(step, { maxLength: 60 }), async (steps) => {
				const { clock, control } = lease();
				for (const each of steps) {
					const before = control.state;
					if (typeof each === "number") await clock.advance(each);
					else if (each[0] === "disconnected" || each[0] === "reconnected" || each[0] === "withdraw")
						control[each[0]](each[1].id);
					else control[each[0]](each[1]);
					const { free_at, holder, passes_at, queue, revision } = control.state;
					const ids = queue.map(({ id }) => id);
					expect(new Set([...ids, holder?.id]).size).toBe(ids.length + 1);
					if (holder === null) expect(ids).toEqual([]);
					expect(passes_at === null).toBe(ids.length === 0);
					if (passes_at !== null) expect(passes_at - clock.now()).toBeGreaterThan(0);
					if (free_at !== null) expect(free_at - clock.now()).toBeGreaterThan(0);
					const isSame = JSON.stringify({ ...before, revision }) === JSON.stringify(control.state);
					expect(revision > before.revision || isSame).toBe(true);
				}
				control.close();
			}),
			{ numRuns: 500 },
		);
	});
});
