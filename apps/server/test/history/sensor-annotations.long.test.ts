import { SensoctoSocket } from "@sensocto/client";
import type { Annotation } from "@sensocto/protocol";
import { loadAutomerge, namesSensor, RoomDoc } from "@sensocto/room-doc";
import { afterAll, beforeAll, beforeEach, expect, it, onTestFinished } from "vitest";
import { decodeFrame } from "../../../../packages/room-doc/src/sync/frame.ts";
import { AUTH_REQUIRED, Caller, push } from "../harness/access-fixture.ts";
import { type OpenDocument, openDocument } from "../harness/open-document.ts";
import { queryDatabase } from "../harness/query-database.ts";
import { TestServer } from "../launch-server.ts";

let server: TestServer;
/** The owner of the sensor `belt`, which is not shared with the room. */
let ann: Caller;
let bob: Caller;
let room: { id: string; path: string };

beforeAll(async () => {
	await loadAutomerge();
	server = await TestServer.launch(AUTH_REQUIRED);
	[ann, bob] = [await Caller.user(server, "Ann"), await Caller.user(server, "Bob")];
	await ann.feed("belt");
});
beforeEach(async () => {
	room = await ann.room(bob);
});
afterAll(() => server?.stop());

const note = (text: string, sensor_id: string | null = "belt"): Annotation => ({
	id: crypto.randomUUID(),
	type: "note",
	at: 1_000,
	data: { text },
	sensor_id,
	author: { id: ann.id, name: "Ann" },
	created_at: "2026-01-01T00:00:00.000Z",
});
const post = async (text: string, sensor_id: string | null = "belt"): Promise<Annotation> =>
	(await ann.ok("POST", `${room.path}/annotations`, { at: 1_000, sensor_id, data: { text } })).annotation;
const texts = (notes: Annotation[]) => notes.map(({ data }) => data.text).sort();
const listed = async (caller: Caller) =>
	texts((await caller.ok("GET", `${room.path}/annotations`)).annotations);
const shared = (doc: RoomDoc) => texts(Object.values(doc.state.annotations));

/** Whether any change that the server has sent names a sensor. */
const hasLeaked = ({ frames }: OpenDocument): boolean =>
	frames.some((bytes) => {
		const { kind, parts } = decodeFrame(new Uint8Array(bytes))!;
		const changes = kind === "changes" ? parts : kind === "root" ? parts.slice(0, 1) : [];
		return changes.some((change) => namesSensor({ bytes: change }));
	});

/** Returns the annotation events that a caller's room channel receives from now on. */
async function watch(caller: Caller): Promise<string[]> {
	const socket = new SensoctoSocket(server.url, { params: { token: caller.token } });
	onTestFinished(() => socket.close());
	const channel = socket.channel(`room:${room.id}`, { live: true });
	const events: string[] = [];
	for (const event of ["added", "removed"])
		channel.on(`annotation_${event}`, (payload) => events.push(`${event} ${(payload as Annotation).id}`));
	socket.connect();
	await channel.join();
	return events;
}

it("sends an annotation about a sensor only to people who see the sensor", async () => {
	const [toAnn, toBob, copy] = [await watch(ann), await watch(bob), await openDocument(bob, room.id)];
	const { id } = await post("slipped");
	expect([await listed(ann), await listed(bob)]).toEqual([["slipped"], []]);
	expect((await bob.send("DELETE", `${room.path}/annotations/${id}`)).status).toBe(404);
	await ann.ok("DELETE", `${room.path}/annotations/${id}`);
	const last = await post("for all", null);
	await expect.poll(() => toAnn).toEqual([`added ${id}`, `removed ${id}`, `added ${last.id}`]);
	await expect.poll(() => toBob).toEqual([`added ${last.id}`]);
	await expect.poll(() => shared(copy.doc)).toEqual(["for all"]);
	expect([hasLeaked(copy), await listed(ann)]).toEqual([false, ["for all"]]);
});

it("hides the sensor under another person's cursor", async () => {
	const socket = new SensoctoSocket(server.url, { params: { token: bob.token } });
	const pointer = await ann.socket();
	onTestFinished(() => socket.close());
	onTestFinished(() => pointer.close());
	const channel = socket.channel(`room:${room.id}`, { live: true });
	let received = "";
	channel.on("people", (update) => (received += JSON.stringify(update)));
	socket.connect();
	await channel.join();
	await push(pointer, channel.topic, "phx_join", { live: true });
	await push(pointer, channel.topic, "look", { cursor: { at: 4_321, sensor_id: "belt" } });
	await expect.poll(() => received).toContain('"at":4321');
	expect(received).not.toContain("belt");
});

it("filters by permission before it limits the list", async () => {
	await post("for all", null);
	await queryDatabase(
		server.dataDir,
		`insert into room_annotations (id, room_id, author_id, author_name, type, at, sensor_id)
		select gen_random_uuid(), '${room.id}', '${ann.id}', 'Ann', 'marker', now(), 'belt' from generate_series(1, 1000)`,
	);
	expect([await listed(bob), (await listed(ann)).length]).toEqual([["for all"], 1_000]);
});

it("moves out an annotation that a client writes into the document, and keeps the other edits", async () => {
	const [writer, reader] = [
		await openDocument(ann, room.id, { signs: true }),
		await openDocument(bob, room.id),
	];
	const offline = await openDocument(ann, room.id);
	offline.disconnect();
	offline.doc.putAnnotation(note("offline", null));
	const toAnn = await watch(ann);
	for (const round of ["1", "2"]) {
		const secret = note(`secret ${round}`);
		writer.doc.putAnnotation(secret, writer.signer);
		writer.doc.putAnnotation(note(`open ${round}`, null), writer.signer);
		await expect.poll(() => shared(reader.doc)).toContain(`open ${round}`);
		expect(toAnn.filter((event) => event.includes(secret.id))).toEqual([`added ${secret.id}`]);
	}
	await openDocument(ann, room.id, {}, offline.doc);
	const open = ["offline", "open 1", "open 2"];
	for (const { doc } of [writer, reader]) await expect.poll(() => shared(doc)).toEqual(open);
	await expect.poll(() => listed(ann)).toEqual([...open, "secret 1", "secret 2"]);
	expect(await listed(bob)).toEqual(open);
	expect([hasLeaked(reader), hasLeaked(await openDocument(bob, room.id))]).toEqual([false, false]);
});

it("does not forward an annotation that was written and deleted offline", async () => {
	const [writer, reader] = [await openDocument(ann, room.id), await openDocument(bob, room.id)];
	writer.disconnect();
	const secret = note("regretted");
	writer.doc.putAnnotation(secret);
	writer.doc.removeAnnotation(secret.id);
	writer.doc.putAnnotation(note("open", null));
	await openDocument(ann, room.id, {}, writer.doc);
	await expect.poll(() => shared(reader.doc)).toEqual(["open"]);
	expect([hasLeaked(reader), await listed(ann)]).toEqual([false, ["open"]]);
});

it("does not let another member overwrite or delete it through the document", async () => {
	const { id } = await post("slipped");
	const { doc } = await openDocument(bob, room.id);
	doc.putAnnotation({ ...note("overwritten", null), id, author: { id: bob.id, name: "Bob" } });
	await expect.poll(() => [doc.unsaved, shared(doc)]).toEqual([0, []]);
	expect(await listed(ann)).toEqual(["slipped"]);
});

it("purges the content and history of a document that an earlier version stored", async () => {
	const old = new RoomDoc({ session: "a".repeat(32), now: Date.now });
	const [mirrored, deleted, removedLater] = [
		await post("mirrored"),
		note("deleted"),
		await post("removed later"),
	];
	for (const each of [mirrored, deleted, removedLater, note("open", null)]) old.putAnnotation(each);
	old.closeEpoch();
	old.removeAnnotation(deleted.id);
	old.putAnnotation(note("not mirrored"));
	await queryDatabase(
		server.dataDir,
		`insert into room_docs (room_id, doc_id, epoch, snapshot, needs_purge)
		values ('${room.id}', gen_random_uuid(), 1, '\\x${Buffer.from(old.snapshot()).toString("hex")}', true)`,
	);
	await ann.ok("DELETE", `${room.path}/annotations/${removedLater.id}`);
	const reader = await openDocument(bob, room.id);
	expect([shared(reader.doc), hasLeaked(reader)]).toEqual([["open"], false]);
	expect(await listed(ann)).toEqual(["mirrored", "not mirrored", "open"]);
	expect(
		await queryDatabase(
			server.dataDir,
			`select epoch, needs_purge from room_docs where room_id = '${room.id}'`,
		),
	).toEqual([{ epoch: 2, needs_purge: false }]);
});
