import { existsSync } from "node:fs";
import path from "node:path";
import { decodeChange } from "@automerge/automerge/slim";
import type { Annotation } from "@sensocto/protocol";
import { loadAutomerge, PEER_GRACE_MS, RoomDoc } from "@sensocto/room-doc";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { splitParts } from "../../../../packages/room-doc/src/parts.ts";
import { decodeFrame } from "../../../../packages/room-doc/src/sync/frame.ts";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { openDocument, relay } from "../harness/open-document.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
let host: Caller;
let ann: Caller;
let guest: Caller;
let room: { id: string; path: string };

beforeAll(async () => {
	await loadAutomerge();
	server = await TestServer.launch(AUTH_REQUIRED);
	[host, ann, guest] = [
		await Caller.user(server, "Host"),
		await Caller.user(server, "Ann"),
		await Caller.guest(server, "Gil"),
	];
});
beforeEach(async () => {
	room = await host.room(ann, guest);
});
afterAll(() => server?.stop());

const open = (caller: Caller, signs = false) => openDocument(caller, room.id, { signs });

const note = (author: Caller, name: string, text: string): Annotation => ({
	id: crypto.randomUUID(),
	type: "note",
	at: 1_000,
	data: { text },
	sensor_id: null,
	author: { id: author.id, name },
	created_at: "2026-01-01T00:00:00.000Z",
});
const texts = (notes: Annotation[]) => notes.map(({ author, data }) => `${author.name}: ${data.text}`).sort();
const post = async (caller: Caller, text: string, audience = "room"): Promise<Annotation> =>
	(await caller.ok("POST", `${room.path}/annotations`, { at: 1_000, data: { text }, audience })).annotation;

/** Waits until the server has checked a document's changes, then compares it and the REST API. */
async function expectNotes(doc: RoomDoc, expected: string[]): Promise<void> {
	await expect.poll(() => doc.unsaved).toBe(0);
	await expect.poll(() => texts(Object.values(doc.state.annotations))).toEqual(expected);
	await expect
		.poll(async () => texts((await guest.ok("GET", `${room.path}/annotations`)).annotations))
		.toEqual(expected);
}

it("undoes a program's edits, deletions and forgeries of other people's notes, and keeps its own", async () => {
	const [edited, deleted] = [await post(ann, "5 mg"), await post(ann, "fainted")];
	const { doc } = await open(guest);
	doc.putAnnotation({ ...edited, data: { text: "50 mg" } });
	doc.removeAnnotation(deleted.id);
	doc.putAnnotation(note(ann, "Ann", "forged"));
	doc.putAnnotation(note(guest, "Ann", "false name"));
	doc.putAnnotation(note(guest, "Gil", "mine"));
	await expectNotes(doc, ["Ann: 5 mg", "Ann: fainted", "Gil: mine"]);
	doc.set(["annotations"], {});
	await expectNotes(doc, ["Ann: 5 mg", "Ann: fainted"]);
});

it("lets a host delete a note but not edit it", async () => {
	const [edited, deleted] = [await post(ann, "5 mg"), await post(ann, "spam")];
	const { doc, signer } = await open(host, true);
	doc.putAnnotation({ ...edited, data: { text: "50 mg" } }, signer);
	doc.removeAnnotation(deleted.id, signer);
	await expectNotes(doc, ["Ann: 5 mg"]);
	expect(doc.rawAnnotation(deleted.id)).toBeUndefined();
});

it("judges relayed changes by their authors, not by the host's browser that delivers them", async () => {
	const stored = await post(ann, "stored");
	const [a, g, h] = [await open(ann, true), await open(guest, true), await open(host, true)];
	a.disconnect();
	g.disconnect();
	const offline = ["kept", "edited", "deleted"].map((text) => note(ann, "Ann", text));
	for (const each of offline) a.doc.putAnnotation(each, a.signer);
	relay(a.doc, g.doc);
	g.doc.set(["annotations", offline[1]!.id, "data", "text"], "tampered");
	g.doc.removeAnnotation(offline[2]!.id, g.signer);
	g.doc.removeAnnotation(stored.id, { ...h.signer!, key: g.signer!.key });
	g.doc.putAnnotation(note(host, "Host", "forged"), g.signer);
	g.doc.putAnnotation(note(guest, "Gil", "mine"), g.signer);
	relay(g.doc, h.doc);
	await expectNotes(h.doc, ["Ann: deleted", "Ann: edited", "Ann: kept", "Ann: stored", "Gil: mine"]);
});

it("does not let a copy with a valid proof bring a deleted note back", async () => {
	const [a, g] = [await open(ann, true), await open(guest, true)];
	const regretted = note(ann, "Ann", "regretted");
	a.doc.putAnnotation(regretted, a.signer);
	await expectNotes(g.doc, ["Ann: regretted"]);
	const copy = g.doc.state.annotations[regretted.id]!;
	a.doc.removeAnnotation(regretted.id, a.signer);
	await expectNotes(g.doc, []);
	g.doc.putAnnotation(copy);
	await expectNotes(g.doc, []);
});

it("keeps private notes out of the document, also when it is created from the table", async () => {
	const secret = await post(host, "about a client", "hosts");
	await post(ann, "shared");
	const { doc } = await open(ann);
	doc.putAnnotation({ ...note(ann, "Ann", "overwrite"), id: secret.id });
	doc.removeAnnotation(secret.id);
	await expectNotes(doc, ["Ann: shared"]);
	expect((await ann.send("DELETE", `${room.path}/annotations/${secret.id}`)).status).toBe(404);
	expect(texts((await host.ok("GET", `${room.path}/annotations`)).annotations)).toEqual([
		"Ann: shared",
		"Host: about a client",
	]);
});

it("erases a deleted account's notes from the document's history, and its files from the disk and the playlist", async () => {
	const leaving = await Caller.user(server, "Lea");
	await leaving.ok("POST", "/api/rooms/join", { code: (await host.ok("GET", room.path)).room.join_code });
	const { hash, url } = await leaving.ok("POST", `${room.path}/files?name=diary.mp3`, "a private recording");
	const { doc } = await open(leaving);
	doc.putItem("media", {
		id: "diary",
		kind: "audio",
		source: url,
		title: "My diary",
		duration_ms: null,
		start_ms: 0,
	});
	await post(leaving, "my diagnosis");
	await expectNotes(doc, ["Lea: my diagnosis"]);
	const file = path.join(server.dataDir, "blobs", hash.slice(0, 2), hash);
	expect(existsSync(file)).toBe(true);

	await leaving.ok("DELETE", "/api/me");
	expect([existsSync(file), await host.status(url)]).toEqual([false, 404]);
	const later = await open(host);
	expect([later.doc.items("media"), later.doc.state.annotations]).toEqual([[], {}]);
	// A snapshot has the current epoch, the one before and the first changes of earlier ones.
	const [{ snapshot }] = (await queryDatabase(
		server.dataDir,
		`select snapshot from room_docs where room_id = '${room.id}'`,
	)) as [{ snapshot: Buffer }];
	expect(
		splitParts(snapshot, 1)!
			.slice(1)
			.map(({ length }) => length > 0),
	).toEqual([false, true]);
	expect(new RoomDoc({ session: "0".repeat(32), now: Date.now, saved: { snapshot } }).growth.changes).toBe(0);
});

/** Returns the texts of all annotations in the history that these frames carry. */
function textsIn(frames: readonly Buffer[]): unknown[] {
	const changes = frames.flatMap((bytes) => {
		const { kind, parts } = decodeFrame(bytes)!;
		return kind === "changes" ? parts : parts.slice(0, kind === "root" ? 1 : 0);
	});
	const writes = changes.flatMap((change) => decodeChange(change).ops).filter(({ key }) => key === "text");
	return [...new Set(writes.map(({ value }) => value))].sort();
}

it("gives a later reader no text of a deleted note, and keeps the edits of a browser that was offline", async () => {
	const remove = ({ id }: Annotation) => ann.ok("DELETE", `${room.path}/annotations/${id}`);
	await post(ann, "lasting");
	const inRoot = await post(ann, "in the first change of an epoch");
	const offline = await open(guest, true);
	offline.disconnect();
	offline.doc.putAnnotation(note(guest, "Gil", "offline"), offline.signer);
	const browser = await open(ann, true);

	const own = note(ann, "Ann", "deleted in a browser");
	browser.doc.putAnnotation(own, browser.signer);
	browser.doc.removeAnnotation(own.id, browser.signer);
	await expect.poll(() => browser.doc.unsaved).toBe(0);
	expect(textsIn((await open(host)).frames)).toEqual([inRoot.data.text, "lasting"]);

	await remove(inRoot);
	for (let count = 0; count < 10; count++) await remove(await post(ann, `burst ${count}`));
	expect(browser.doc.epoch).toBe(1);
	const later = await Promise.all([open(host), open(guest)]);
	for (const { doc, frames } of later) expect([doc.epoch, textsIn(frames)]).toEqual([2, ["lasting"]]);

	const { doc } = await openDocument(guest, room.id, { signs: true }, offline.doc);
	await expectNotes(doc, ["Ann: lasting", "Gil: offline"]);
});

it.each([
	["in the same epoch", 0],
	["before an epoch starts", 1],
])("saves a tab's offline edits although another member has used its session id %s", async (_, epochs) => {
	const session = crypto.randomUUID().replaceAll("-", "");
	const openAs = (caller: Caller, doc = new RoomDoc({ session, now: Date.now })) =>
		openDocument(caller, room.id, { signs: true }, doc);
	const [regretted, other] = [await post(ann, "regretted"), await post(host, "other")];
	const tab = await openAs(ann);
	tab.disconnect();
	tab.doc.putAnnotation(note(ann, "Ann", "offline"), tab.signer);
	tab.doc.removeAnnotation(regretted.id, tab.signer);

	const forger = await openAs(guest);
	for (const text of ["first", "second"]) forger.doc.putAnnotation(note(guest, "Gil", text), forger.signer);
	await expect.poll(() => forger.doc.unsaved).toBe(0);
	if (epochs > 0) await host.ok("DELETE", `${room.path}/annotations/${other.id}`);
	const others = ["Gil: first", "Gil: second", ...(epochs > 0 ? [] : ["Host: other"])];

	await openAs(ann, tab.doc);
	await expect.poll(() => [tab.doc.epoch, tab.doc.unsaved], { timeout: 20_000 }).toEqual([epochs, 0]);
	await expectNotes(tab.doc, ["Ann: offline", ...others]);
	tab.doc.putAnnotation(note(ann, "Ann", "online"), tab.signer);
	await expectNotes(tab.doc, ["Ann: offline", "Ann: online", ...others]);
});

it.each([
	["signs out", "open"],
	["signs out", "closed"],
	["is removed", "open"],
	["is removed", "closed"],
])("makes browsers disconnect from a member who %s, with their socket %s", async (cause, state) => {
	const leaving = await Caller.user(server, "Lea");
	const { id, path: roomPath } = await host.room(leaving);
	const [staying, socket] = [await host.socket(), await leaving.socket()];
	const payloads = (name: string): unknown[] =>
		staying.received.all.filter(({ event }) => event === name).map(({ payload }) => payload);
	for (const each of [staying, socket]) await push(each, `doc:${id}`, "phx_join", { meets: true });
	const { payload } = await socket.received.next(({ event }) => event === "neighbours", "neighbours");
	const { page } = payload as { page: string };
	if (state === "closed") await socket.close();
	await expect.poll(() => payloads("neighbours")).toHaveLength(state === "closed" ? 3 : 2);
	expect(payloads("revoked")).toEqual([]);

	if (cause === "signs out") await leaving.ok("POST", "/api/auth/leave");
	else await host.ok("DELETE", `${roomPath}/members/${leaving.id}`);
	await expect.poll(() => payloads("revoked")[0], { timeout: PEER_GRACE_MS / 2 }).toEqual({ page });
	await staying.close();
});
