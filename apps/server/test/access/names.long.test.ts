/** The copies of a person's name that the access model does not create. */

import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { afterAll, beforeAll, expect, it } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let host: Caller;

beforeAll(async () => {
	server = await TestServer.launch(AUTH_REQUIRED);
	host = await Caller.user(server, "Hal");
});
afterAll(() => server?.stop());

const namedAs = (name: string): string =>
	`?${new URLSearchParams({ sensor_name: name, connector_name: name })}`;

it("changes the name in a call, a control bar and a waiting room", async () => {
	const lea = await Caller.guest(server, "Lea Lang");
	const [joined, waiting] = [await host.room(lea), await host.room()];
	await host.ok("PATCH", waiting.path, { waiting_room: true });
	await lea.send("POST", "/api/rooms/join", { code: waiting.code });
	const own = await lea.socket();
	await push(own, `room:${joined.id}`, "phx_join", { live: true });
	await push(own, `room:${joined.id}`, "media", { do: "request control" });
	await push(own, `call:${joined.id}`, "phx_join");
	await push(own, `call:${joined.id}`, "join_call");
	await lea.ok("PUT", "/api/me/name", { name: "L." });

	const socket = await host.socket();
	await push(socket, `room:${joined.id}`, "phx_join", { live: true });
	await push(socket, `call:${joined.id}`, "phx_join");
	const { participants } = (await push(socket, `call:${joined.id}`, "join_call")).ok;
	expect(participants[lea.id].user_info).toEqual({ name: "L." });
	const media = await socket.received.find(({ event }) => event === "media", "the media player");
	expect(media.payload).toMatchObject({ control: { holder: { name: "L." } } });
	expect((await host.ok("GET", waiting.path)).room.waiting).toEqual([{ id: lea.id, name: "L." }]);
	await Promise.all([own.close(), socket.close()]);
});

it("changes the name of a visitor who has no role in a public room", async () => {
	const lea = await Caller.guest(server, "Lea Lang");
	const { room } = await host.ok("POST", "/api/rooms", { name: "Open", is_public: true });
	const [own, socket] = [await lea.socket(), await host.socket()];
	await push(own, `room:${room.id}`, "phx_join", { live: true });
	await lea.ok("PUT", "/api/me/name", { name: "L." });
	await push(socket, `room:${room.id}`, "phx_join", { live: true });
	const { payload } = await socket.received.find(({ event }) => event === "people", "the people");
	expect(payload.people).toContainEqual(expect.objectContaining({ id: lea.id, name: "L.", role: null }));
	await Promise.all([own.close(), socket.close()]);
});

it("keeps a guest anonymous in the lobby", async () => {
	const lea = await Caller.guest(server, "Lea Lang");
	await host.room(lea);
	const path = `/api/rooms/${LOBBY_ROOM_ID}/annotations`;
	await lea.ok("POST", path, { at: Date.now(), data: { text: "Calm" } });
	await lea.ok("PUT", "/api/me/name", { name: "L." });
	expect((await host.ok("GET", path)).annotations).toMatchObject([{ author: { name: "Guest" } }]);
});

it("names a guest's phone after the account to which the guest moves", async () => {
	const [guest, user] = [await Caller.guest(server, "Gil Lang"), await Caller.user(server, "G.")];
	await guest.feed("moved", undefined, namedAs("Gil Lang’s phone"));
	const cookie = `sensocto_guest=${guest.token.slice("guest:".length).replace(":", ".")}`;
	const headers = { authorization: `Bearer ${user.token}`, cookie, origin: server.url };
	expect((await fetch(`${server.url}/api/me/merge-guest`, { method: "POST", headers })).status).toBe(200);
	expect((await user.ok("GET", "/api/sensors/moved")).sensor.sensor_name).toBe("G.’s phone");
});

it("stores the new names of offline devices, and corrects a device that reports the old one after a restart", async () => {
	const ada = await Caller.user(server, "Ada Lang");
	await ada.feed("handy", undefined, namedAs("Handy von Ada Lang"));
	await ada.feed("kitchen", undefined, namedAs("Kitchen"));
	const restart = async () => {
		server = await server.restart();
		ada.server = server;
	};
	await restart();
	await ada.ok("PATCH", "/api/me", { name: "A." });
	const stored = `select s.name, c.name as connector from sensors s join connectors c on c.id = connector_id
		where owner_id = '${ada.id}' order by 1`;
	expect(await queryDatabase(server.dataDir, stored)).toEqual([
		{ name: "Handy von A.", connector: "Handy von A." },
		{ name: "Kitchen", connector: "Kitchen" },
	]);
	await restart();
	await ada.feed("handy", undefined, namedAs("Handy von Ada Lang"));
	expect((await ada.ok("GET", "/api/sensors/handy")).sensor).toMatchObject({
		sensor_name: "Handy von A.",
		connector_name: "Handy von A.",
	});
	expect(await queryDatabase(server.dataDir, "select from connectors where name like '%Ada Lang'")).toEqual(
		[],
	);
}, 120_000);
