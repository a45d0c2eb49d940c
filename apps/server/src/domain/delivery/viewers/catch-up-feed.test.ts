import { describe, expect, it } from "vitest";
import { CatchUpFeed } from "./catch-up-feed.ts";

const MIB = 1_048_576;

/** Returns a feed for a fake viewer whose unread bytes the test controls. */
function viewer() {
	const pushed: string[] = [];
	const state = { unread: 0, owed: 0, whole: "all 2" as string | undefined };
	const feed = new CatchUpFeed<string>({
		push: (update) => pushed.push(update.trim()),
		unreadBytes: () => state.unread,
		owedBytes: () => state.owed,
		whole: () => state.whole,
	});
	return { feed, pushed, state };
}

describe("CatchUpFeed", () => {
	it("suspends updates that exceed their share of the uplink, until the excess is made up for", () => {
		const { feed, pushed, state } = viewer();
		feed.begin("all".padEnd(50_000));
		for (const [update, owed] of Object.entries({ a: 50_000, b: 70_000, c: 1, d: 0, e: 100 })) {
			state.owed = owed;
			feed.update(update);
		}
		expect(pushed).toEqual(["all", "a", "all 2", "e"]);
	});

	it("suspends updates for a viewer that does not read, then sends a full snapshot and resumes", () => {
		const { feed, pushed, state } = viewer();
		feed.begin("all".padEnd(MIB));
		state.unread = 2 * MIB;
		feed.update("a");
		state.unread += 1;
		feed.update("b");
		// The viewer has read some data, but not enough.
		state.unread = MIB;
		feed.update("c");
		expect(pushed).toEqual(["all", "a"]);
		state.unread = 0;
		feed.update("d");
		feed.update("e");
		expect(pushed).toEqual(["all", "a", "all 2", "e"]);
	});

	it("sends a full snapshot once the viewer has caught up, even without further updates", () => {
		const { feed, pushed, state } = viewer();
		feed.begin("all");
		feed.catchUp();
		state.unread = 2 * MIB;
		feed.update("a");
		feed.catchUp();
		expect(pushed).toEqual(["all"]);
		state.unread = 0;
		state.whole = undefined; // No snapshot is available at the moment.
		feed.catchUp();
		state.whole = "all 3";
		feed.catchUp();
		feed.catchUp();
		expect(pushed).toEqual(["all", "all 3"]);
	});
});
