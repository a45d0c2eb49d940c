import { expect } from "vitest";
import { GUEST, NAMES, SIGNAL, type World } from "./world.ts";

/**
 * Lets a host show a view of all sensors in one room, and checks that each person gets only the IDs and titles that they may
 * know. The host gets the whole view back from their own list, so no other check may run meanwhile.
 */
export async function checkRoomView(world: World, names: readonly string[]): Promise<void> {
	const { markers, model } = world;
	const index = model.step % model.rooms.length;
	const room = model.rooms[index]!;
	const hostName = NAMES.find((name) => name !== GUEST && model.isActive(name) && room.isHost(name));
	if (hostName === undefined || room.isDeleted) return;
	const host = world.as(hostName);
	const signals = world.fed.map((sensor) => ({ sensor_id: world.idOf(sensor), attribute_id: SIGNAL }));
	const lanes = signals.map((signal, at) => {
		const overlay = signals[(at + 1) % signals.length]!;
		return overlay === signal ? signal : { ...signal, overlays: [overlay], title: overlay.sensor_id };
	});
	if (lanes.length === 0) return;
	const { view } = await host.ok("POST", "/api/views", {
		name: signals[0]!.sensor_id,
		window_ms: null,
		lanes,
	});
	const path = `${world.rooms[index]!.path}/view`;
	await host.ok("PUT", path, { view_id: view.id });
	for (const name of names.filter((each) => model.isActive(each))) {
		const { body, status } = await world.as(name).send("GET", path);
		expect(status, `${name}: GET ${path}`).toBe(model.seesRoom(name, room) ? 200 : 404);
		const text = JSON.stringify(body);
		expect(markers.leaks(`${name}: GET ${path}`, text, markers.allowedFor(name))).toEqual([]);
		if (status === 200)
			for (const sensor of world.fed.filter((each) => model.sees(name, each)))
				expect(text, `${name}: GET ${path}`).toContain(world.idOf(sensor));
	}
	await host.ok("DELETE", `/api/views/${view.id}`);
}
