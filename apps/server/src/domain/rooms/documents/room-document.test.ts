import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { LocalBus } from "../../../infrastructure/cluster/local-bus.ts";
import { RoomDocument, type RoomDocumentContext } from "./room-document.ts";

const MEDIA = { items: [{ id: "new" }], item_id: "new" };

/** A room whose document contains the media playlist. */
function roomWith(read: RoomDocumentContext["savedStates"]["read"], lists = ["media"]): RoomDocument {
	return new RoomDocument("choir", {
		bus: new LocalBus(),
		clock: new FakeClock(),
		documents: {
			has: async () => true,
			isInUse: async () => true,
			call: async () => ({
				lists: lists.map((list) => ({ list, items: MEDIA.items, player: { item_id: "new" } })),
			}),
			callIfRunning: async () => {},
		},
		savedStates: { read },
	});
}

describe("the saved surface states of a room with a document", () => {
	it("come from the tables for a surface that the document does not contain", async () => {
		const room = roomWith(async () => ({ media: { items: [], item_id: null }, timer: { seconds: 60 } }));
		expect(await room.read(["media", "timer"])).toMatchObject({ media: MEDIA, timer: { seconds: 60 } });
	});

	it("are read without the database if the document contains every surface", async () => {
		const room = roomWith(() => Promise.reject(new Error("the database is down")));
		expect(await room.read(["media"])).toMatchObject({ media: MEDIA });
	});

	it("are limited to the playlists during a database outage, unless a playlist is missing", async () => {
		const fail = () => Promise.reject(new Error("the database is down"));
		const surfaces = ["media", "object3d", "pacer"];
		expect(Object.keys(await roomWith(fail, ["media", "object_3d"]).read(surfaces))).toEqual([
			"media",
			"object3d",
		]);
		await expect(roomWith(fail).read(surfaces)).rejects.toThrow("the database is down");
	});
});
