import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { validList } from "./review-list.ts";

const song = (id: string, source = "https://example.org/song.mp3") =>
	({ id, kind: "audio", source, title: "Song", duration_ms: 60_000, start_ms: 0 }) as const;
const player = { state: "playing", item_id: "a", position_ms: 5, server_time_ms: 1, revision: 3 } as const;

it("leaves a valid list of another server unchanged", () => {
	const video = { ...song("b", "dQw4w9WgXcQ"), kind: "youtube", start_ms: 90_000 } as const;
	const list = {
		list: "media",
		items: [song("a"), video, song("c", "/api/media/room/c.mp3")],
		player,
	} as const;
	expect(validList(list, new FakeClock())).toEqual(list);
});

it("hides invalid, repeated and surplus items, and an invalid player state", () => {
	const many = Array.from({ length: 300 }, (_, n) => song(`item-${n}`));
	const items = [song("a"), song("a"), song("b", "javascript:alert(1)"), song("not an id"), ...many];
	const valid = validList({ list: "media", items, player: { ...player, position_ms: -1 } }, new FakeClock());
	expect(valid.items).toEqual([song("a"), ...many.slice(0, 199)]);
	expect(valid.player).toMatchObject({ state: "stopped", item_id: null });
});
