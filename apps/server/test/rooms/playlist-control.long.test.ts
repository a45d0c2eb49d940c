import type { MediaItem, PlayerState } from "@sensocto/protocol";
import { loadAutomerge, type RoomDoc } from "@sensocto/room-doc";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { openDocument, relay } from "../harness/open-document.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let host: Caller;
let guest: Caller;
let room: { id: string; path: string };
/** Sends a request on the host's room channel. */
let send: (event: string, request: object) => ReturnType<typeof push>;
let first: MediaItem;
let second: MediaItem;

beforeAll(async () => {
	await loadAutomerge();
	server = await TestServer.launch(AUTH_REQUIRED);
	[host, guest] = [await Caller.user(server, "Host"), await Caller.guest(server)];
});
beforeEach(async () => {
	room = await host.room(guest);
	await host.ok("PATCH", room.path, { object_3d_enabled: true });
	await openDocument(host, room.id);
	const socket = await host.socket();
	onTestFinished(() => socket.close());
	send = (event, request) => push(socket, `room:${room.id}`, event, request);
	await send("phx_join", { live: true });
	const add = async (title: string): Promise<MediaItem> =>
		(await send("media", { do: "add", url: `https://example.org/${title}.mp3`, title })).ok.item;
	[first, second] = [await add("A"), await add("B")];
});
afterAll(() => server?.stop());

const song = (id: string, more: Partial<MediaItem> = {}): MediaItem => ({ ...first, id, title: id, ...more });
const scene = (id: string, source = `/api/media/${room.id}/${id}.glb`) =>
	({ id, kind: "glb", source, title: id }) as const;
const titles = (doc: RoomDoc, list: "media" | "object_3d" = "media"): string =>
	doc
		.items(list)
		.map(({ title }) => title)
		.join();

function setPlayer(doc: RoomDoc, change: Partial<PlayerState>): void {
	const { updated_at: _, updated_by: __, ...player } = doc.state.media.player;
	doc.setPlayer("media", { ...player, ...change }, null);
}

/** Returns the server's document after it has checked a client's changes, and waits until that client has it too. */
async function settled(doc: RoomDoc): Promise<RoomDoc> {
	await expect.poll(() => doc.unsaved).toBe(0);
	const result = (await openDocument(host, room.id)).doc;
	await expect.poll(() => doc.heads).toEqual(result.heads);
	return result;
}

const CONTROLLED: Record<string, (doc: RoomDoc) => void> = {
	removing: (doc) => doc.removeItem("media", second.id),
	reordering: (doc) => doc.reorder("media", [second.id]),
	renaming: (doc) => doc.putItem("media", { ...first, title: "Other" }),
	"replacing a source": (doc) => doc.putItem("media", { ...first, source: "https://example.org/other.mp3" }),
	"selecting an item": (doc) => setPlayer(doc, { item_id: second.id }),
	playing: (doc) => setPlayer(doc, { state: "playing" }),
	"overwriting the list": (doc) => doc.set(["media"], "nothing"),
	"changing an id": (doc) => doc.set(["media", "items", second.id, "id"], first.id),
};

function media(doc: RoomDoc): object {
	const { item_id, state } = doc.state.media.player;
	return { item_id, state, items: doc.items("media").map(({ order: _, ...item }) => item) };
}

it.each(Object.entries(CONTROLLED))("%s through the document needs control", async (_, change) => {
	await send("media", { do: "take control" });
	const { doc } = await openDocument(guest, room.id);
	const before = media(doc);
	change(doc);
	expect(media(await settled(doc))).toEqual(before);

	const { doc: own } = await openDocument(host, room.id);
	change(own);
	expect(media(await settled(own))).not.toEqual(before);
});

it("accepts a change while control is free, and sends it to the room channel", async () => {
	const { doc } = await openDocument(guest, room.id);
	doc.removeItem("media", second.id);
	expect(titles(await settled(doc))).toBe("A");
	expect(await send("media", { do: "play", item_id: second.id })).toHaveProperty("error");
});

it("lets a member add, describe and end an item without control", async () => {
	await send("media", { do: "play" });
	const { doc } = await openDocument(guest, room.id);
	doc.putItem("media", song("C", { kind: "youtube", source: "abcdefghijk", start_ms: 90_000 }));
	doc.putItem("media", { ...first, duration_ms: 5_000 });
	doc.removeItem("media", second.id);
	expect((await settled(doc)).items("media")).toMatchObject([
		{ title: "A", duration_ms: 5_000 },
		{ title: "B" },
		{ title: "C", source: "abcdefghijk", start_ms: 90_000 },
	]);
	setPlayer(doc, { item_id: second.id, position_ms: 0, server_time_ms: Date.now() - 60_000 });
	expect((await settled(doc)).state.media.player.item_id).toBe(first.id);
	setPlayer(doc, { item_id: second.id, position_ms: 0, server_time_ms: Date.now() });
	expect((await settled(doc)).state.media.player).toMatchObject({ item_id: second.id, state: "playing" });
});

it("undoes invalid items and player states, even for the controller", async () => {
	await send("media", { do: "take control" });
	const { doc } = await openDocument(host, room.id);
	doc.putItem("media", song("page", { source: "https://example.org/index.html" }));
	doc.putItem("media", song("video", { kind: "youtube", source: "short" }));
	doc.putItem("media", song("x".repeat(5_000)));
	doc.putItem("media", { ...first, source: "ftp://example.org/a.mp3" });
	doc.putItem("object_3d", scene("foreign", "https://example.org/a.glb"));
	doc.look({ position: [1e9, 0, 0], target: [0, 0, 0] }, null);
	setPlayer(doc, { item_id: "missing" });
	const result = await settled(doc);
	expect(media(result)).toEqual({ item_id: first.id, state: "stopped", items: [first, second] });
	expect(result.state.object_3d).toMatchObject({ items: {}, player: { camera: null } });
	expect(titles(result, "object_3d")).toBe("");
});

it("limits a playlist to 200 items", async () => {
	const { doc } = await openDocument(guest, room.id);
	for (let n = 0; n < 205; n++) doc.putItem("media", song(`item-${n}`));
	await expect.poll(() => doc.items("media").length, { timeout: 20_000 }).toBe(200);
	expect(titles(await settled(doc))).toMatch(/^A,B,item-0,.*item-197$/);
});

it("applies the control of the 3D scene separately", async () => {
	await send("object3d", { do: "take control" });
	const { doc } = await openDocument(guest, room.id);
	doc.putItem("object_3d", scene("S"));
	doc.setPlayer("object_3d", { item_id: "S", camera: null, revision: 1 }, null);
	doc.removeItem("media", second.id);
	await settled(doc);
	doc.look({ position: [1, 2, 3], target: [0, 0, 0] }, null);
	doc.removeItem("object_3d", "S");
	const result = await settled(doc);
	expect([titles(result), titles(result, "object_3d")]).toEqual(["A", "S"]);
	expect(result.state.object_3d.player).toMatchObject({ item_id: "S", camera: null });
});

it("undoes every change to a surface that is switched off", async () => {
	await host.ok("PATCH", room.path, { media_playback_enabled: false, object_3d_enabled: false });
	const { doc } = await openDocument(host, room.id);
	doc.putItem("media", song("C"));
	doc.removeItem("media", first.id);
	doc.putItem("object_3d", scene("S"));
	const result = await settled(doc);
	expect([titles(result), titles(result, "object_3d")]).toEqual(["A,B", ""]);
});

it("does not attribute a relayed change to the controller who delivers it", async () => {
	await send("media", { do: "take control" });
	const [author, deliverer] = [
		await openDocument(guest, room.id),
		await openDocument(host, room.id, { signs: true }),
	];
	author.disconnect();
	author.doc.removeItem("media", first.id);
	relay(author.doc, deliverer.doc);
	expect(titles(await settled(deliverer.doc))).toBe("A,B");
});

it("accepts no change from a viewer, directly or through a browser", async () => {
	await host.ok("PUT", `${room.path}/members/${guest.id}`, { role: "viewer" });
	const viewer = await openDocument(guest, room.id);
	const browser = await openDocument(host, room.id, { signs: true, meets: true });
	viewer.doc.putItem("media", song("C"));
	relay(viewer.doc, browser.doc);
	expect(titles(await settled(browser.doc))).toBe("A,B");
});
