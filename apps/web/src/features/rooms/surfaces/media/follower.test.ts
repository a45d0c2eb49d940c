import type { PlayerState } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { Follower, isOverdue } from "./follower.ts";
import type { Player } from "./player.ts";

const LOOK_MS = 250;

/** A fake player with seek latency and clock drift. */
class SlowPlayer implements Player {
	bends = true;
	isPlaying = false;
	rate = 1;
	jumps = 0;
	#position = 0;
	#stillMs = 0;

	readonly jumpMs: number;
	readonly speed: number;

	constructor(jumpMs: number, speed: number) {
		this.jumpMs = jumpMs;
		this.speed = speed;
	}

	get positionMs() {
		return this.#stillMs > 0 ? undefined : this.#position;
	}
	play() {
		this.isPlaying = true;
	}
	pause() {
		this.isPlaying = false;
	}
	seek(positionMs: number) {
		this.jumps++;
		this.#position = positionMs;
		this.#stillMs = this.jumpMs;
	}
	setRate(rate: number) {
		this.rate = rate;
	}
	setVolume() {}
	setMuted() {}
	close() {}
	pass(ms: number) {
		const moves = this.isPlaying ? Math.max(0, ms - this.#stillMs) : 0;
		this.#stillMs = Math.max(0, this.#stillMs - ms);
		this.#position += moves * this.rate * this.speed;
	}
	get exactMs() {
		return this.#position;
	}
}

const playing: PlayerState = {
	state: "playing",
	item_id: "a",
	position_ms: 5_000,
	server_time_ms: 100_000,
	revision: 1,
};

it("a file is overdue two seconds after its end, while it plays", () => {
	const song = { kind: "audio", duration_ms: 6_000 } as const;
	expect([103_000, 103_001].map((now) => isOverdue(song, playing, now))).toEqual([false, true]);
	expect(isOverdue(song, { ...playing, state: "paused" }, 200_000)).toBe(false);
	expect(isOverdue({ ...song, duration_ms: null }, playing, 200_000)).toBe(false);
	expect(isOverdue({ ...song, kind: "youtube" }, playing, 200_000)).toBe(false);
});

describe("Follower", () => {
	it("syncs any player to within 300 ms in 10 s and stays in sync without further seeks", async () => {
		await fc.assert(
			fc.property(
				fc.integer({ min: 0, max: 600 }),
				fc.double({ min: 0.999, max: 1.001, noNaN: true }),
				fc.integer({ min: 0, max: 3_600_000 }),
				(jumpMs, speed, late) => {
					let now = playing.server_time_ms + late;
					const player = new SlowPlayer(jumpMs, speed);
					const follower = new Follower(player, () => now);
					const run = (ms: number) => {
						for (const end = now + ms; now < end; now += LOOK_MS) {
							follower.follow(playing);
							player.pass(LOOK_MS);
						}
					};
					const off = () => Math.abs(player.exactMs - (playing.position_ms + now - playing.server_time_ms));
					run(10_000);
					expect(off()).toBeLessThan(300);
					const { jumps } = player;
					run(600_000);
					expect(off()).toBeLessThan(100);
					expect(player.jumps).toBe(jumps);
				},
			),
		);
	});

	it.each([true, false])("recovers from a stall with one seek (adjustable rate: %s)", (bends) => {
		let now = playing.server_time_ms;
		const player = Object.assign(new SlowPlayer(0, 1), { bends });
		const follower = new Follower(player, () => now);
		for (const stallMs of [0, 3_000, 1_500]) {
			player.jumps = 0;
			now += stallMs;
			for (const end = now + 10_000; now < end; now += LOOK_MS) {
				follower.follow(playing);
				player.pass(LOOK_MS);
			}
			expect([player.jumps, follower.driftMs]).toEqual([1, 0]);
		}
	});

	it("pauses at the room's position", () => {
		const player = new SlowPlayer(0, 1);
		const follower = new Follower(player, () => 0);
		player.play();
		follower.follow({ ...playing, state: "paused", position_ms: 1_234 });
		expect([player.isPlaying, player.exactMs, follower.driftMs]).toEqual([false, 1_234, undefined]);
	});
});
