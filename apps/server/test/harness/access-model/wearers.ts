import type { Choice, Plan } from "./operations.ts";
import { GUEST, type World } from "./world.ts";

/** Returns the plans with which an owner assigns a sensor to the chosen person, and with which its last wearer decides. */
export function wearerOperations(world: World, { index, name, sensor }: Choice) {
	const { model } = world;
	const [room, { owner, worn }] = [model.rooms[index]!, model.sensors.get(sensor)!];
	const last = worn.at(-1);
	const choose = (audience: "none" | "hosts" | "members"): Plan | undefined =>
		last && {
			request: [world.as(last.wearer), "PATCH", `/api/me/worn/${last.id}`, { audience }],
			apply: () => (last.audience = audience),
		};
	const sensor_id = world.idOf(sensor);
	const wearers = [{ sensor_id, user_id: world.as(name).id, room_id: world.rooms[index]!.id }];
	return {
		"assign a wearer": (): Plan | false =>
			!last?.isOpen &&
			![name, GUEST].includes(owner) && {
				request: [
					world.as(owner),
					"POST",
					"/api/recordings",
					{ name: "Worn", sensors: [sensor_id], wearers },
				],
				allowed: model.seesRoom(owner, room) && room.roles.has(name),
				apply: ({ recording: { id } }) =>
					worn.push({
						id,
						room,
						starter: owner,
						wearer: name,
						steps: new Set(),
						audience: "hosts",
						isOpen: true,
					}),
			},
		"end the wearer's recording": (): Plan | false | undefined =>
			last?.isOpen && {
				request: [world.as(last.starter), "PATCH", `/api/recordings/${last.id}`, { ended: true }],
				apply: () => (last.isOpen = false),
			},
		"share a worn period": () => choose("members"),
		"keep a worn period for the hosts": () => choose("hosts"),
		"withdraw a worn period": () => choose("none"),
	};
}
