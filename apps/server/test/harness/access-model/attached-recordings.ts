/** Attached recordings are compressed, so the probes of the routes cannot find markers in them. */

import { gunzipSync } from "node:zlib";
import type { AttachedRecording } from "@sensocto/protocol/schemas";
import { expect } from "vitest";
import type { Answer } from "../browser-session.ts";
import { GUEST, type World } from "./world.ts";

/** Lets a sensor's owner attach its whole past to the first room. Returns undefined if the owner cannot record. */
export async function attachPast(world: World, sensor: string): Promise<Answer | undefined> {
	const { owner: name } = world.model.sensors.get(sensor)!;
	if (name === GUEST || !world.model.isActive(name)) return undefined;
	const owner = world.as(name);
	const span = { from: new Date(world.stepTimes[0]!).toISOString(), to: new Date().toISOString() };
	const { recording } = await owner.ok("POST", "/api/recordings", {
		name: "Past",
		sensors: [world.idOf(sensor)],
		...span,
	});
	const answer = await owner.send("POST", `${world.rooms[0]!.path}/recordings`, {
		recording_id: recording.id,
	});
	await owner.ok("DELETE", `/api/recordings/${recording.id}`);
	expect([201, 403, 404, 409], JSON.stringify(answer.body)).toContain(answer.status);
	return answer;
}

/** Downloads the first room's recordings that a person gets, which must contain nothing that the model forbids. */
export async function checkAttachedRecordings(world: World, name: string): Promise<string[]> {
	const [caller, path] = [world.as(name), `${world.rooms[0]!.path}/recordings`];
	const { recordings = [] } = (await caller.send("GET", path)).body as { recordings?: AttachedRecording[] };
	const texts: string[] = [];
	for (const { id } of recordings) {
		const headers = { authorization: `Bearer ${caller.token}` };
		const response = await fetch(`${caller.server.url}${path}/${id}/file`, { headers });
		expect(response.status, "download of a listed recording").toBe(200);
		texts.push(gunzipSync(await response.arrayBuffer()).toString());
	}
	const allowed = world.markers.allowedFor(name);
	expect(texts.flatMap((text) => world.markers.leaks("an attached recording", text, allowed))).toEqual([]);
	return texts;
}

/** Ann's recording starts before she shared her sensor. The other members get the shared part of it. */
export async function checkAttaching(world: World): Promise<void> {
	expect((await attachPast(world, "ann"))?.status).toBe(201);
	const [text = ""] = await checkAttachedRecordings(world, GUEST);
	expect(world.markers.find(text).some(([, { kind }]) => kind === "sample")).toBe(true);
}
