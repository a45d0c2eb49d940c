import { expect, it } from "vitest";
import { ANONYMOUS, type Identity, ignoringStops, NETWORK_DEVICE, type Person } from "./identity.ts";
import { may, standsInForDevice } from "./may.ts";
import type { SensorResource } from "./resources.ts";
import { GUEST, room, sensor, shared, user } from "./testing/fixtures.ts";

const ANN: Person = { id: "ann", role: "user" };
const EVE: Person = { id: "eve", role: "admin" };
const token = (more: object): Identity => ({ kind: "token", name: "script", ...more });

/** Each caller, with the owners of the sensors that it may command. `null` is a sensor without one. */
const CALLERS: Record<string, [Identity, (string | null)[]]> = {
	"a user": [user("ann"), ["ann"]],
	"a room's host": [user("ben"), []],
	"an admin": [user("eve", "admin"), ["eve", null]],
	"the local user": [{ kind: "open", localUserId: "local" }, ["local", null]],
	"a guest": [GUEST, ["guest_1"]],
	"a guest with a host's link": [{ ...GUEST, restrictedTo: "r" } as Identity, []],
	"a personal token": [token({ person: ANN }), []],
	"an admin's token": [token({ person: EVE }), []],
	"an operator token": [token({}), []],
	"the simulator": [token({ isInternal: true }), []],
	"a personal token with the permission": [token({ person: ANN, mayCommand: true }), ["ann"]],
	"an admin's token with the permission": [token({ person: EVE, mayCommand: true }), ["eve", null]],
	"an operator token with the permission": [token({ mayCommand: true }), [null]],
	"a paired phone": [token({ person: ANN, mayCommand: true, pairing: { sensorId: "a", roomId: "r" } }), []],
	"a viewer token": [{ kind: "view", sensors: null, person: ANN }, []],
	"an operator's viewer token": [{ kind: "view", sensors: null }, []],
	"an anonymous caller": [ANONYMOUS, []],
	"a device in the network": [NETWORK_DEVICE, []],
};

const OWNERS = ["ann", "eve", "local", "guest_1", null];
const SHARED_ROOM = room(true, { ann: "member", ben: "owner", guest_1: "member" });

it.each(Object.entries(CALLERS))(
	"lets %s command only these sensors, however they are shared",
	(_, [who, owners]) => {
		for (const caller of [who, ignoringStops(who)])
			for (const visibility of ["private", "room", "public"] as const) {
				const of = (owner: string | null, more: Partial<SensorResource> = {}): SensorResource =>
					sensor({ owner, visibility, rooms: [[SHARED_ROOM, shared(owner)]], ...more });
				expect(OWNERS.filter((owner) => may(caller, "command", of(owner)))).toEqual(owners);
				for (const computed of [{ original: sensor() }, { inputs: [] }, { sources: [] }, { formulaOf: [] }])
					expect(OWNERS.filter((owner) => may(caller, "command", of(owner, computed)))).toEqual([]);
			}
		expect(may(who, "command", SHARED_ROOM)).toBe(false);
	},
);

it("gives a person's commands to no other subscriber, unless it feeds the sensor", () => {
	const anns = sensor({ owner: "ann" });
	const subscribers = [token({ person: ANN }), user("ben"), user("eve", "admin"), token({}), NETWORK_DEVICE];
	const receive = (resource: SensorResource, isFeeding: boolean) =>
		subscribers.map((who) => standsInForDevice(who, resource, isFeeding));
	expect(receive(anns, false)).toEqual([true, false, false, false, false]);
	expect(receive(anns, true)).toEqual([true, false, true, true, false]);
	expect(receive(sensor(), false)).toEqual([false, false, true, true, true]);
});
