import { pino } from "pino";
import { expect, it } from "vitest";
import { may } from "../../policy/may.ts";
import { user } from "../../policy/testing/fixtures.ts";
import { Ownership } from "./ownership.ts";

const REPLAY = { id: "replay-1", name: "Replay", type: "generic", provenance: "replayed" };

it("hides a replay from an admin on a node that has not yet loaded its link", async () => {
	const stored = [];
	const rows = {
		claim: async ({ id }, owner_id, visibility) =>
			stored.push({ id, external_id: id, owner_id, visibility, replay: null }),
		read: async () => stored,
		setReplay: async () => {},
	};
	const context = {
		rows,
		areIdsSecret: false,
		isShared: true,
		log: pino({ level: "silent" }),
		isKnown: () => false,
	};
	const [origin, announced, notified] = [1, 2, 3].map(() => new Ownership(context));
	await origin.claim(REPLAY, user("ann"), "private");
	await origin.replays(REPLAY.id, "original", true);

	const { ownerId, visibility } = origin.accessOf(REPLAY.id);
	announced.adopt(REPLAY, ownerId, visibility);
	await notified.reload([REPLAY.id]);
	for (const node of [announced, notified]) {
		const sees = (who) => may(who, "see", node.resource(REPLAY.id));
		expect([user("ann"), { kind: "open", localUserId: "local" }].map(sees)).toEqual([true, false]);
	}
});
