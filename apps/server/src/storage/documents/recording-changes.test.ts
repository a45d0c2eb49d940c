import { type ListedRecording, loadAutomerge, RoomDoc } from "@sensocto/room-doc";
import { beforeAll, expect, it } from "vitest";
import { DocumentGuard, type DocumentWriter } from "./document-guard.ts";
import { projectRecordings, removeRecordings } from "./recording-changes.ts";

beforeAll(() => loadAutomerge());

const open = (digit = "1"): RoomDoc => new RoomDoc({ session: digit.repeat(32), now: () => 0 });

function entry(source: string): ListedRecording {
	return { source, name: "Evening", author_name: "Ann", from: 1, to: 2, hash: "0".repeat(64), size: 3 };
}

/** Exchanges frames until both documents are equal. `guard` wraps each frame that `a` receives. */
function merge(a: RoomDoc, b: RoomDoc, guard = (receive: () => void): unknown => receive()): void {
	const deliveries: (() => unknown)[] = [];
	const atA = a.connect((frame) => void deliveries.push(() => atB.receive(frame)));
	const atB = b.connect((frame) => void deliveries.push(() => guard(() => void atA.receive(frame))));
	for (const deliver of deliveries) {
		deliver();
		expect(deliveries.length, "frames").toBeLessThan(200);
	}
	atA.close();
	atB.close();
	expect(a.heads).toEqual(b.heads);
}

it("leaves a document without recordings as earlier versions create it", () => {
	const doc = open();
	expect(projectRecordings(doc, { prefix: "/a/", recordings: {} })).toBe(false);
	expect(doc.state).not.toHaveProperty("recordings");
});

it("lists the first recordings of two servers that have attached them concurrently", () => {
	const [a, b] = [open("1"), open("2")];
	const project = (): boolean[] => [
		projectRecordings(a, { prefix: "/a/", recordings: { one: entry("/a/one.gz") } }),
		projectRecordings(b, { prefix: "/b/", recordings: { two: entry("/b/two.gz") } }),
	];
	project();
	merge(a, b);
	project();
	merge(a, b);
	expect([...a.recordings.keys()].sort()).toEqual(["one", "two"]);
	expect(project()).toEqual([false, false]);
});

it("keeps a removal until the recording's own server has followed it, and then leaves nothing", () => {
	const doc = open();
	const own = { prefix: "/a/", recordings: { one: entry("/a/one.gz") } };
	projectRecordings(doc, own);
	expect(removeRecordings(doc, ["/a/one.gz"])).toBe(true);
	expect(projectRecordings(doc, own)).toBe(false);
	expect(doc.recordings.size).toBe(0);
	projectRecordings(doc, { ...own, recordings: {} });
	expect(doc.state.recordings).toEqual({});
});

it.each<[DocumentWriter, string]>([
	[{ kind: "person", id: "bob", name: "Bob" }, "one"],
	[{ kind: "relay", hasDirectPeers: true }, "one"],
	[{ kind: "peer" }, "two"],
])("accepts changes to the recordings only from other servers: %o", (writer, remaining) => {
	const [server, other] = [open("1"), open("2")];
	server.setRecording("one", entry("/a/one.gz"));
	merge(server, other);
	other.setRecording("one", undefined);
	other.setRecording("two", entry("/b/two.gz"));
	const rights = { mayAdd: () => true, mayRemove: () => true, isMember: () => false, keyOf: () => "" };
	const guard = new DocumentGuard(server, rights, []);
	merge(server, other, (receive) => guard.check(writer, (_before, after) => after, receive));
	expect([...other.recordings.keys()]).toEqual([remaining]);
});
