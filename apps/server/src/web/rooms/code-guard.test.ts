import { FakeClock } from "@sensocto/testkit";
import { expect, it } from "vitest";
import type { Room } from "../../domain/rooms/room.ts";
import { AttemptCounter, MAX_KEYS } from "../../infrastructure/attempt-counter.ts";
import { CodeGuard } from "./code-guard.ts";

const ROOM = { id: "r" } as Room;

function rig() {
	const clock = new FakeClock();
	const guard = new CodeGuard((_, limit, windowMs) => new AttemptCounter(clock, limit, windowMs));
	const store = {
		byCode: (code: string) => (code === "ABCDEFGH" ? ROOM : undefined),
		loadByCode: async (code: string) => (code === "CCCCCCCC" ? ROOM : undefined),
	};
	/** Tries a code from an IP address. Returns the room's id or the error code. */
	const open = async (address: string, code = "BBBBBBBB") => {
		try {
			return (await guard.open(store, code, address)).id;
		} catch (error) {
			return (error as { code: string }).code;
		}
	};
	return { clock, open };
}

it("allows ten wrong codes per minute from one IPv4 address or /64 network", async () => {
	const { clock, open } = rig();
	const tries = await Promise.all(Array.from({ length: 11 }, (_, k) => open(`2001:db8:1:2::${k + 1}`)));
	expect(tries).toEqual([...Array(10).fill("unknown_code"), "too_many_guesses"]);
	expect(await open("2001:db8:1:2:ffff::", "ABCDEFGH")).toBe("too_many_guesses");
	expect(await open("2001:db8:1:3::1", "ABCDEFGH")).toBe("r");
	await clock.advance(60_000);
	expect(await open("2001:db8:1:2::1", "ABCDEFGH")).toBe("r");
});

it("rejects a correct code that follows ten parallel guesses", async () => {
	const { open } = rig();
	const guesses = Array.from({ length: 10 }, () => open("10.0.0.1"));
	expect(await open("10.0.0.1", "ABCDEFGH")).toBe("too_many_guesses");
	expect(await Promise.all(guesses)).toEqual(Array(10).fill("unknown_code"));
});

it("does not count a code that is only in the database as a guess", async () => {
	const { open } = rig();
	const rooms = await Promise.all(Array.from({ length: 20 }, () => open("10.0.0.1", "CCCCCCCC")));
	expect(rooms).toEqual(Array(20).fill("r"));
});

it("tracks only a limited number of the most recent addresses", async () => {
	const { open } = rig();
	const first = "10.0.0.1";
	for (let k = 0; k < 10; k++) await open(first);
	expect(await open(first)).toBe("too_many_guesses");
	for (let k = 0; k < MAX_KEYS; k++) await open(`10.${1 + (k >> 16)}.${(k >> 8) & 255}.${k & 255}`);
	expect(await open(first)).toBe("unknown_code");
});
