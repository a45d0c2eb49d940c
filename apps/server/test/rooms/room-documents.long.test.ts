import { SensoctoSocket } from "@sensocto/client";
import type { Annotation, RoomView } from "@sensocto/protocol";
import { loadAutomerge } from "@sensocto/room-doc";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { CrashRig } from "../harness/crash-rig.ts";
import { DocumentPage } from "../harness/document-page.ts";

let rig: CrashRig;
beforeAll(async () => {
	await loadAutomerge();
	rig = await CrashRig.create();
	await rig.start();
});
afterAll(() => rig?.dispose());

const post = (path: string, body: object) =>
	rig.server.request(path, {
		method: "POST",
		headers: { "content-type": "application/json" },
		body: JSON.stringify(body),
	});

async function makeRoom(): Promise<RoomView> {
	return ((await post("/api/rooms", { name: "Breath" })).body as { room: RoomView }).room;
}

/** Opens a browser client that is closed after the test. */
function openPage(roomId: string, params?: object): DocumentPage {
	const page = new DocumentPage(rig.url, roomId, params);
	onTestFinished(() => page.close());
	return page;
}

const stored = async (room: string): Promise<(string | undefined)[]> => {
	const { body } = await rig.server.request(`/api/rooms/${room}/annotations`);
	return (body as { annotations: Annotation[] }).annotations.map(({ data }) => data.text).sort();
};

describe("a room's document", () => {
	it("stays the same for browsers and the REST API, whichever changes it", async () => {
		const { id } = await makeRoom();
		const [ann, bob] = [await openPage(id).join(), await openPage(id).join()];
		const first = ann.note("by Ann");
		await waitUntil(() => bob.notes.length === 1);
		await waitUntil(async () => (await stored(id)).length === 1);
		await post(`/api/rooms/${id}/annotations`, { at: 2_000, type: "note", data: { text: "by a route" } });
		await waitUntil(() => bob.notes.length === 2 && ann.notes.length === 2);
		bob.doc.removeAnnotation(first);
		await waitUntil(async () => (await stored(id)).length === 1);
		expect([ann.notes, bob.notes, await stored(id)]).toEqual(Array(3).fill(["by a route"]));
	});

	it("continues playback after a crash, as do the tables of a room without a document", async () => {
		const rooms = [await makeRoom(), await makeRoom()];
		await (await openPage(rooms[0]!.id).join()).close();
		const enter = async ({ id }: RoomView) => {
			const socket = new SensoctoSocket(rig.url);
			onTestFinished(() => socket.close());
			const channel = socket.channel(`room:${id}`, { live: true });
			const snapshot = new Promise((resolve) => channel.on("media", resolve));
			socket.connect();
			await channel.join();
			return { channel, snapshot: await snapshot };
		};
		for (const room of rooms) {
			const { channel } = await enter(room);
			await channel.push("media", { do: "add", url: "https://example.org/talk.mp3" });
			await channel.push("media", { do: "play" });
			await channel.push("media", { do: "seek", position_ms: 600_000 });
		}
		await rig.killServer();
		await rig.start();
		for (const room of rooms)
			expect((await enter(room)).snapshot).toMatchObject({
				player: { state: "playing", position_ms: 600_000 },
			});
	});

	it("loses an annotation that an admin deletes from the table", async () => {
		const { id } = await makeRoom();
		const page = await openPage(id).join();
		page.note("unwanted");
		await waitUntil(async () => (await stored(id)).length === 1);
		const table = "/api/admin/resources/room_annotations";
		const { body } = await rig.server.request(`${table}?column=room_id&is=${id}`);
		const [row] = (body as { rows: { id: string }[] }).rows;
		const { status } = await rig.server.request(`${table}/${encodeURIComponent(row!.id)}`, {
			method: "DELETE",
		});
		expect(status).toBe(200);
		expect(await stored(id)).toEqual([]);
		await waitUntil(() => page.notes.length === 0);
	});

	it("introduces browsers that want to connect directly, and relays signals only between them", async () => {
		const { id } = await makeRoom();
		const program = await openPage(id).join();
		const names: string[] = [];
		/** The peers assigned to each browser. */
		const neighboursOf: string[][] = [[], [], []];
		const signals: unknown[] = [];
		const pages = [0, 1, 2].map((index) => {
			const page = openPage(id, { meets: true });
			page.channel.on("neighbours", (payload) => {
				const { neighbours, page: name } = payload as { page: string; neighbours: string[] };
				names[index] = name;
				neighboursOf[index] = neighbours;
			});
			page.channel.on("signal", (payload) => signals.push(payload));
			return page;
		});
		for (const page of pages) await page.join();
		await waitUntil(() => neighboursOf.every(({ length }) => length === 2));
		for (const [index, neighbours] of neighboursOf.entries())
			expect([...neighbours, names[index]].sort()).toEqual([...names].sort());

		for (const sender of [program, pages[0]!])
			await sender.channel.push("signal", { to: names[1], signal: "call" });
		await waitUntil(() => signals.length > 0);
		expect(signals).toEqual([{ from: names[0], signal: "call" }]);
		await expect(pages[0]!.channel.push("signal", { to: names[1], signal: {} })).rejects.toThrow();

		await pages[1]!.channel.leave();
		await waitUntil(() => neighboursOf[0]!.length === 1);
		expect(neighboursOf[0]!).toEqual([names[2]]);
	});

	it("reverts a peer's change that the REST API would reject", async () => {
		const { id } = await makeRoom();
		const [ann, bob] = [await openPage(id).join(), await openPage(id).join()];
		ann.note("no id", "x");
		ann.note("NUL \0");
		ann.note("x".repeat(20_000));
		ann.note("right");
		const copies = async () => [ann.notes, bob.notes, await stored(id)];
		await expect.poll(copies, { timeout: 20_000 }).toEqual(Array(3).fill(["right"]));
	});

	it("keeps saved changes when the server is killed, and merges those made during the outage", async () => {
		const [{ id }, { id: quiet }] = [await makeRoom(), await makeRoom()];
		await post(`/api/rooms/${quiet}/annotations`, { at: 1_000, type: "note", data: { text: "quiet" } });
		const [ann, bob] = [await openPage(id).join(), await openPage(id).join()];
		ann.note("before");
		await waitUntil(() => ann.doc.unsaved === 0 && bob.notes.length === 1);
		await rig.killServer();
		ann.note("Ann alone");
		bob.note("Bob alone");
		expect(ann.doc.unsaved).toBe(1);
		// Simulates a crash before the tables were written.
		await rig.query("delete from room_annotations");
		await rig.start({ ROOM_STATE: "dual" });
		// No client is connected that would open this room's document.
		await waitUntil(async () => String(await stored(quiet)) === "quiet", { what: "the compared table" });
		const all = ["Ann alone", "Bob alone", "before"];
		await waitUntil(() => ann.notes.length === 3 && bob.notes.length === 3);
		await waitUntil(async () => (await stored(id)).length === 3);
		expect([ann.notes, bob.notes, await stored(id)]).toEqual([all, all, all]);
		await waitUntil(() => ann.doc.unsaved === 0);
	});

	it("is discarded with ROOM_STATE=pg after its content is copied to the tables", async () => {
		const { id } = await makeRoom();
		const page = await openPage(id).join();
		page.note("by a page");
		await waitUntil(() => page.doc.unsaved === 0);
		await rig.killServer();
		await rig.query("delete from room_annotations");
		await rig.start({ ROOM_STATE: "pg" });
		await post(`/api/rooms/${id}/annotations`, { at: 1_000, type: "note", data: { text: "by a route" } });
		expect(await stored(id)).toEqual(["by a page", "by a route"]);
		await expect(openPage(id).join()).rejects.toMatchObject({ code: "no_document" });
		expect(await rig.query("select room_id from room_docs")).toEqual([]);
	});
});
