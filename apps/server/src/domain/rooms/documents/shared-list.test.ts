import { loadAutomerge, RoomDoc } from "@sensocto/room-doc";
import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import type { DocumentCall, ListState } from "../../../storage/documents/document-messages.ts";
import { changeList, readList } from "../../../storage/documents/list-changes.ts";
import { SharedList } from "./shared-list.ts";

await loadAutomerge();

const song = (id: string) =>
	({ id, kind: "audio", source: "/a.mp3", title: "", duration_ms: null, start_ms: 0 }) as const;

/** Connects a media playlist to a document. */
function open() {
	const clock = new FakeClock();
	const doc = new RoomDoc({ session: "a".repeat(32), now: () => clock.now() });
	let state = readList(doc, "media");
	const surface = {
		list: () => state,
		follow: (next: ListState) => {
			state = next;
		},
	};
	const call = async (request: DocumentCall): Promise<ListState> => {
		if (request.kind === "change list") changeList(doc, request.change);
		return readList(doc, "media");
	};
	const list = new SharedList(surface, call, clock);
	const change = (fields: object): Promise<void> => {
		state = { ...state, ...fields };
		return list.changed(null);
	};
	const seek = (position_ms: number) => change({ player: { ...state.player, position_ms } });
	return { change, clock, doc, list, seek, surface };
}

it("writes a second of scrubbing as ten changes, and confirms no position before it is written", async () => {
	const { clock, doc, seek } = open();
	const isWritten: Promise<boolean>[] = [];
	for (let position = 1; position <= 100; position++) {
		isWritten.push(seek(position).then(() => doc.state.media.player.position_ms >= position));
		await clock.flush();
		await clock.advance(10);
	}
	await clock.advance(100);
	expect(await Promise.all(isWritten)).toEqual(Array(100).fill(true));
	expect([doc.growth.changes, doc.state.media.player.position_ms]).toEqual([11, 100]);
});

it("writes a single change and added items without a delay", async () => {
	const { change, doc, seek } = open();
	await seek(5);
	await change({ items: [song("a")] });
	await change({ items: [song("a"), song("b")] });
	expect([doc.state.media.player.position_ms, doc.items("media").length]).toEqual([5, 2]);
});

it("shows a peer's change that arrives while local changes cancel each other out", async () => {
	const { clock, doc, list, seek, surface } = open();
	await seek(1);
	const written = Promise.all([seek(2), seek(1)]);
	doc.putItem("media", song("remote"));
	list.received(readList(doc, "media"));
	await clock.flush();
	await clock.advance(100);
	await written;
	expect(surface.list().items).toEqual([song("remote")]);
});
