import { describe, expect, it } from "vitest";
import { type GuestHoldings, mayLinkDevice } from "./device-links.ts";
import type { Grant } from "./grants.ts";
import type { RoomResource } from "./rooms.ts";
import { room, sensor, shared, user } from "./testing/fixtures.ts";

const HOSTED = room(false, { ann: "admin", bob: "member", guest_1: "member" });
const FOREIGN = room(true, { eve: "owner", ann: "member" });

const holdings = (more: Partial<GuestHoldings> = {}): GuestHoldings => ({
	id: "guest_1",
	rooms: [HOSTED],
	sensors: [],
	notes: [],
	...more,
});
const annMay = (more: Partial<GuestHoldings>): boolean => mayLinkDevice(user("ann"), holdings(more));

describe("mayLinkDevice", () => {
	it("allows the guest's hosts and admins, but not other members", () => {
		expect(annMay({})).toBe(true);
		expect(mayLinkDevice(user("bob"), holdings())).toBe(false);
		expect(mayLinkDevice(user("eve", "admin"), holdings({ rooms: [] }))).toBe(true);
	});

	it("requires a current room, and hosting every current and former room of the guest", () => {
		const former = room(false, { ann: "owner" });
		expect(annMay({ rooms: [HOSTED, former] })).toBe(true);
		expect(annMay({ rooms: [former] })).toBe(false);
		expect(annMay({ rooms: [HOSTED, FOREIGN] })).toBe(false);
		expect(annMay({ rooms: [room(false, { ann: "admin", guest_1: "admin" })] })).toBe(false);
	});

	it("requires that the caller can already read the whole history of every sensor", () => {
		const withSensor = (...shares: [RoomResource, Partial<Grant>][]): boolean => {
			const rooms = shares.map(([there, grant]) => [there, shared("guest_1", {}, [grant])] as const);
			return annMay({ sensors: [sensor({ owner: "guest_1", visibility: "room", rooms })] });
		};
		expect(withSensor([HOSTED, { from: null }])).toBe(true);
		expect(withSensor([HOSTED, { from: 9, deviceFrom: null }])).toBe(true);
		expect(withSensor([HOSTED, { from: 9, deviceFrom: 5 }])).toBe(false);
		expect(withSensor([HOSTED, {}], [FOREIGN, {}])).toBe(false);
		expect(withSensor()).toBe(false);
	});

	it("requires that the caller can already read every note", () => {
		const note = { kind: "note", authorId: "guest_1", room: HOSTED } as const;
		expect(annMay({ notes: [{ ...note, audience: "hosts" }] })).toBe(true);
		expect(annMay({ notes: [{ ...note, audience: "author" }] })).toBe(false);
	});
});
