import { expect, it, onTestFinished, vi } from "vitest";
import { YouTubePlayer } from "./youtube-player.ts";

/** Connects a player to a fake embed, which ignores commands until it is ready and sends only subscribed events. */
function setUp() {
	const window = new EventTarget();
	vi.stubGlobal("window", window);
	const commands: unknown[][] = [];
	const subscribed = new Set<unknown>(["onReady", "infoDelivery"]);
	let isReady = false;
	const source = {
		postMessage(text: string): void {
			const { func, args } = JSON.parse(text) as { func?: string; args: unknown[] };
			if (!isReady || func === undefined) return;
			if (func === "addEventListener") subscribed.add(args[0]);
			else commands.push([func, ...args]);
		},
	};
	const events = { ended: vi.fn(), described: vi.fn(), failed: vi.fn(), blocked: vi.fn() };
	const player = new YouTubePlayer({ contentWindow: source } as unknown as HTMLIFrameElement, events);
	onTestFinished(() => {
		player.close();
		vi.unstubAllGlobals();
	});
	const emit = (event: string, info?: unknown): void => {
		isReady ||= event === "onReady";
		if (!subscribed.has(event)) return;
		window.dispatchEvent(
			Object.assign(new Event("message"), { source, data: JSON.stringify({ event, info }) }),
		);
	};
	return { commands, emit, events, player };
}

it("sets the volume once the YouTube player is ready, and reports the length and end once", () => {
	const { commands, emit, events, player } = setUp();
	player.setVolume(0.25);
	player.setMuted(true);
	emit("onReady");
	player.setMuted(false);
	expect(commands).toEqual([["setVolume", 25], ["mute"], ["unMute"]]);

	for (const playerState of [1, 1, 0, 0])
		emit("infoDelivery", { playerState, duration: 60, videoData: { title: "Song" } });
	expect(events.described.mock.calls).toEqual([[{ duration_ms: 60_000, title: "Song" }]]);
	expect(events.ended).toHaveBeenCalledOnce();
});

it.each([
	[100, "This video was removed or is private."],
	[150, "The owner of this video only allows playback on YouTube."],
	[153, expect.stringContaining("referrer")],
	[5, "YouTube cannot play this video."],
])("reports YouTube's error %i", (code, message) => {
	const { emit, events } = setUp();
	emit("onReady");
	emit("onError", code);
	expect(events.failed.mock.calls).toEqual([[message]]);
});

it("reports blocked playback until the video plays", () => {
	const { emit, events } = setUp();
	emit("onReady");
	emit("onAutoplayBlocked");
	emit("infoDelivery", { playerState: 1 });
	expect(events.blocked.mock.calls).toEqual([[true], [false]]);
});
