import type { MediaItem } from "@sensocto/protocol";
import { FakeClock } from "@sensocto/testkit";
import { describe, expect, it } from "vitest";
import { readMediaAddress } from "./media-address.ts";
import { MediaPlayer } from "./media-player.ts";

const item = (id: string, more: Partial<MediaItem> = {}): MediaItem => ({
	id,
	kind: "audio",
	source: `https://example.org/${id}.mp3`,
	title: id,
	duration_ms: null,
	start_ms: 0,
	...more,
});

function playing() {
	const clock = new FakeClock();
	const player = new MediaPlayer(
		clock,
		["a", "b", "c"].map((id) => item(id)),
	);
	player.play();
	return { clock, player };
}

describe("MediaPlayer", () => {
	it("provides an anchor from which every player can compute the position", async () => {
		const { clock, player } = playing();
		const { revision, server_time_ms } = player.state;
		await clock.advance(7_000);
		expect(player.state).toMatchObject({ revision, server_time_ms, position_ms: 0 });
		expect(player.positionMs).toBe(7_000);
		player.pause();
		await clock.advance(5_000);
		player.play();
		await clock.advance(1_000);
		expect(player.positionMs).toBe(8_000);
	});

	it("advances once however many players report the end, and stops after the last item", () => {
		const { player } = playing();
		const { revision } = player.state;
		for (let k = 0; k < 5; k++) player.ended("a", revision);
		expect(player.state).toMatchObject({ item_id: "b", state: "playing" });
		player.ended("b", player.state.revision);
		player.ended("c", player.state.revision);
		expect(player.state).toMatchObject({ item_id: "c", state: "stopped", position_ms: 0 });
	});

	it("restarts the item on 'previous' mid-item or on the first item, and otherwise goes back", async () => {
		const { clock, player } = playing();
		player.next();
		await clock.advance(10_000);
		player.previous();
		expect(player.state).toMatchObject({ item_id: "b", position_ms: 0 });
		player.previous();
		player.previous();
		expect(player.state).toMatchObject({ item_id: "a", state: "playing" });
	});

	it("keeps playing while the playlist is edited", async () => {
		const { clock, player } = playing();
		player.play("b");
		await clock.advance(2_000);
		player.reorder(["c", "nobody", "b"]);
		player.remove("a");
		expect(player.items.map(({ id }) => id)).toEqual(["c", "b"]);
		expect(player.positionMs).toBe(2_000);
		player.remove("b");
		expect(player.state).toMatchObject({ item_id: "c", state: "stopped" });
		player.remove("c");
		expect(player.state).toMatchObject({ item_id: null, state: "stopped" });
	});

	it("never seeks beyond an item whose duration is known", () => {
		const { player } = playing();
		player.describe("a", { duration_ms: 60_000, title: "another" });
		player.seek(90_000);
		expect(player.state.position_ms).toBe(60_000);
		player.seek(-5);
		expect(player.state.position_ms).toBe(0);
		expect(player.items[0]!.title).toBe("a");
	});
});

describe("readMediaAddress", () => {
	it.each([
		["https://www.youtube.com/watch?v=dQw4w9WgXcQ", 0],
		["https://youtu.be/dQw4w9WgXcQ?t=90", 90_000],
		[" youtube.com/watch?list=abc&v=dQw4w9WgXcQ&t=1m30s ", 90_000],
		["https://m.youtube.com/shorts/dQw4w9WgXcQ", 0],
		["https://music.youtube.com/watch?v=dQw4w9WgXcQ", 0],
		["https://www.youtube-nocookie.com/embed/dQw4w9WgXcQ?start=5", 5_000],
	])("recognises %s as a YouTube video", (text, startMs) => {
		expect(readMediaAddress(text)).toEqual({ kind: "youtube", videoId: "dQw4w9WgXcQ", startMs });
	});

	it("accepts only audio and video files, including uploads", () => {
		expect(readMediaAddress("https://example.org/a%20b.MP3?x=1")).toMatchObject({ kind: "audio" });
		expect(readMediaAddress("example.org/film.webm")).toMatchObject({ kind: "video" });
		expect(readMediaAddress("/api/media/7.mp4")).toEqual({ kind: "video", url: "/api/media/7.mp4" });
		const others = [
			"",
			"hello",
			"javascript:alert(1)//.mp3",
			"data:audio/mp3;base64,AA.mp3",
			"file:///etc/a.mp3",
			"https://youtube.com/",
			"https://youtube.com/watch?v=short",
			"https://user:secret@example.org/a.mp3",
			"https://example.org/page.html",
		];
		for (const text of others) expect(readMediaAddress(text), text).toBeNull();
	});
});
