import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { GUEST_IDLE_MS, Guests } from "./guests.ts";

const LIMITS = { total: 3, perNetwork: 2 };

describe("Guests", () => {
	it("authenticates a guest until two hours after the last activity", async () => {
		const clock = new FakeClock();
		const guests = new Guests(clock, LIMITS);
		const { guest, secret } = guests.create("Bo");
		expect(guest).toMatchObject({ kind: "guest", name: "Bo" });
		expect(guests.find(guest.id, "another")).toBeNull();
		await clock.advance(GUEST_IDLE_MS);
		expect(guests.find(guest.id, secret)).toMatchObject(guest);
		await clock.advance(GUEST_IDLE_MS);
		expect(guests.byToken(`guest:${guest.id}:${secret}`)).toMatchObject(guest);
		await clock.advance(GUEST_IDLE_MS + 1);
		expect(guests.find(guest.id, secret)).toBeNull();
		expect(guests.byToken(`guest:${guest.id}:${secret}`)).toBeNull();
	});

	it("keeps remembered guests for months, and leaves half of the limit to others", async () => {
		const clock = new FakeClock();
		const guests = new Guests(clock, { ...LIMITS, rememberDays: 30 });
		const { guest, secret } = guests.create("Bo", "home");
		guests.checkRememberLimit(guest.id);
		guests.restore({ ...guests.entries.get(guest.id)!, guest: { ...guest, isRemembered: true } });
		expect(() => guests.checkRememberLimit(guests.create("Cy", "home").guest.id)).toThrow("cannot remember");
		await clock.advance(30 * 86_400_000);
		guests.removeExpired();
		expect(guests.size).toBe(1);
		expect(guests.find(guest.id, secret)?.name).toBe("Bo");
		await clock.advance(30 * 86_400_000 + 1);
		expect(guests.find(guest.id, secret)).toBeNull();
	});

	it("rejects new guests at the limit and accepts them again when others are gone", async () => {
		const clock = new FakeClock();
		const guests = new Guests(clock, LIMITS);
		guests.create("a", "home");
		guests.create("b", "home");
		expect(() => guests.create("c", "home")).toThrow("from your network");
		guests.create("c", "office");
		expect(() => guests.create("d", "school")).toThrow("too many guests");
		await clock.advance(GUEST_IDLE_MS + 1);
		expect(guests.create("later", "home").guest.name).toBe("later");
		expect(guests.size).toBe(1);
	});
});
