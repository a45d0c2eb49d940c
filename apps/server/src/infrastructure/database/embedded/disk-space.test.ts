import { EventEmitter } from "node:events";
import { FakeClock } from "@sensocto/testkit";
import type pg from "pg";
import { describe, expect, it } from "vitest";
import { DiskSpace } from "./disk-space.ts";

describe("DiskSpace", () => {
	it("reports a full disk for one minute after the last failed write", async () => {
		const clock = new FakeClock();
		const room = new DiskSpace(clock);
		const pool = new EventEmitter();
		room.follow(pool as pg.Pool);
		pool.emit("release", Object.assign(new Error("division by zero"), { code: "22012" }));
		await expect(room.problem()).resolves.toBeUndefined();
		pool.emit("release", Object.assign(new Error("could not extend file"), { code: "53100" }));
		pool.emit("release", undefined);
		await clock.advance(59_999);
		await expect(room.problem()).resolves.toMatch(/disk of the database server is full/);
		await clock.advance(1);
		await expect(room.problem()).resolves.toBeUndefined();
	});
});
