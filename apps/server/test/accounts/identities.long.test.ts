/** The cases of the local user and of tickets for a room code that the access model's server cannot have. */

import { loadAutomerge } from "@sensocto/room-doc";
import { afterAll, beforeAll, expect, it } from "vitest";
import { Caller } from "../harness/access-fixture.ts";
import { SteppedServer } from "../harness/twin/stepped-server.ts";
import { useTicket } from "../harness/twin/ticket-holder.ts";

const stepped = new SteppedServer(Date.now());
let local: Caller;

const ok = (by: Caller, method: string, path: string, body?: object) =>
	stepped.during(by.ok(method, path, body));

beforeAll(async () => {
	await loadAutomerge();
	await stepped.start({ GUESTS: "off" });
	local = await Caller.local(stepped.server);
}, 120_000);
afterAll(() => stepped.stop());

it("without guests, gives recordings for every ticket but that of a stranger with the room's code", async () => {
	const [ann, outsider] = [await Caller.user(stepped.server), await Caller.user(stepped.server, "Oli")];
	const room = await local.room(ann);
	const from = new Date(stepped.clock.now()).toISOString();
	await ok(ann, "POST", "/api/sensors/belt/data", { level: 1 });
	await ok(ann, "POST", `${room.path}/sensors/belt`);
	await stepped.advance(1_000);
	await ok(ann, "POST", "/api/sensors/belt/data", { level: 71.5 });
	await stepped.advance(1_000);
	const span = { from, to: new Date(stepped.clock.now()).toISOString() };
	const { recording } = await ok(ann, "POST", "/api/recordings", {
		name: "Past",
		sensors: ["belt"],
		...span,
	});
	await ok(ann, "POST", `${room.path}/recordings`, { recording_id: recording.id });

	// The clock stands still, so the fields of all these tickets would be equal.
	const byCode = `/api/rooms/by-code/${room.code}/ticket`;
	const requests: [by: Caller, path: string, isGiven: boolean][] = [
		[Caller.stranger(stepped.server), byCode, false],
		[ann, `${room.path}/ticket`, true],
		[local, `${room.path}/ticket`, true],
		[ann, byCode, true],
		[local, byCode, true],
		[outsider, byCode, false],
	];
	const tickets: string[] = [];
	for (const [by, path] of requests) tickets.push((await ok(by, "GET", path)).encoded);
	for (const [index, [, path, isGiven]] of requests.entries()) {
		const { document, recordings } = await useTicket(stepped, tickets[index]!);
		expect(document.room).toMatchObject({ id: room.id });
		expect(recordings, `${index}: ${path}`).toEqual([
			expect.stringContaining(isGiven ? '"payload":71.5' : "admits no guests"),
		]);
	}
}, 120_000);

it("shows the local user their own practice, also from a device with a token, and lets them resume it", async () => {
	const { token } = await ok(local, "POST", "/api/me/tokens", { name: "strap" });
	const device = new Caller(stepped.server, token);
	const { session } = await ok(local, "POST", "/api/practice", {
		name: "Practice",
		plan: [{ name: "Rest" }],
	});
	await ok(device, "POST", "/api/sensors/strap/data", { heartrate: 61 });
	await ok(local, "POST", `/api/rooms/${session.room_id}/sensors/strap`);
	const sharingPath = `/api/sensors/strap/rooms/${session.room_id}`;
	await ok(local, "PATCH", sharingPath, { paused: true });
	await ok(local, "PATCH", sharingPath, { paused: false });
	expect((await ok(local, "GET", `/api/rooms/${session.room_id}`)).room.sensors).toMatchObject([
		{ sensor_id: "strap" },
	]);
}, 60_000);
