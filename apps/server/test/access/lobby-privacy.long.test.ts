import { LOBBY_ROOM_ID, type PresenceUpdate, roomTopic } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let host: Caller;
beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server);
});
afterAll(() => server?.stop());

it("shows the lobby's stored synchrony only to operators", async () => {
	const path = "/api/sensors/sync:lobby/attributes/breathing_sync/history";
	const operator = await Caller.operator(server);
	const errorFor = async (who: Caller) => (await who.send("GET", path)).body.error;
	// The operator passes the permission check and finds no samples yet.
	expect(await errorFor(operator)).not.toBe("sensor_not_found");
	for (const who of [host, await Caller.guest(server)]) expect(await errorFor(who)).toBe("sensor_not_found");
});

it("leaves a hidden sensor out of a room's synchrony", async () => {
	const guest = await Caller.guest(server);
	const { id, path } = await host.room(guest);
	for (const sensor of ["shared", "hidden"])
		await host.feed(sensor, "time,respiration\n2026-01-01T00:00:00Z,1\n2026-01-01T01:00:00Z,2\n");
	await host.ok("POST", `${path}/sensors/shared`);
	// Synchrony uses only the samples since the start of the grant.
	await host.feed("shared", { respiration: 3 });
	const socket = await guest.socket();
	await push(socket, "viewer:v", "phx_join");
	expect(await push(socket, "viewer:v", "synchrony", { kinds: ["respiration"], room_id: id })).toHaveProperty(
		"ok",
	);
	// The replay is in the room, but the guest may not see its original.
	await host.ok("POST", "/api/replays", { sensors: ["hidden"], room_id: id });
	const own = await host.socket();
	await push(own, "viewer:v", "phx_join");
	await push(own, "viewer:v", "synchrony", { kinds: ["respiration"], room_id: id });
	const readings = ({ received }: typeof socket) =>
		received.all.filter(({ event }) => event === "synchrony").map(({ payload }) => JSON.stringify(payload));
	await waitUntil(() => readings(own).filter((json) => json.includes("replay-")).length >= 2);
	await waitUntil(() => readings(socket).some((json) => json.includes("shared")));
	expect(readings(socket).join()).not.toContain("replay-");
});

it("hides the guests of one room from the guests of another", async () => {
	const guests = await Promise.all(["Ada", "Bo", "Cy"].map((name) => Caller.guest(server, name)));
	await host.room(guests[0]!, guests[2]!);
	await host.room(guests[1]!);
	const seen: string[][] = [];
	for (const guest of guests) {
		const socket = await guest.socket();
		await push(socket, roomTopic(LOBBY_ROOM_ID), "phx_join", { live: true });
		const { payload } = await socket.received.find(({ event }) => event === "people");
		seen.push((payload as PresenceUpdate).people.map(({ name }) => name));
	}
	expect(seen).toEqual([["Ada"], ["Bo"], ["Ada", "Cy"]]);
});
