import { expect, it } from "vitest";
import { Revocations } from "./revocations.ts";

it("closes exactly the connections of a token that becomes invalid", async () => {
	const valid = new Set(["a", "b"]);
	const lookups: (readonly string[])[] = [];
	const ended: string[] = [];
	const revocations = new Revocations(async (tokens) => {
		lookups.push(tokens);
		return valid;
	});
	await revocations.check();
	expect(lookups).toEqual([]);
	for (const [token, what] of [
		["a", "a1"],
		["a", "a2"],
		["b", "b1"],
	] as const)
		revocations.watch(token, () => ended.push(what));
	const release = revocations.watch("a", () => ended.push("a left"));
	release();
	await revocations.check();
	expect(ended).toEqual([]);
	valid.delete("a");
	await revocations.check();
	expect(ended).toEqual(["a1", "a2"]);
});

it("drops unused tokens, and keeps connections open while validity cannot be checked", async () => {
	const ended: string[] = [];
	const revocations = new Revocations(() => Promise.reject(new Error("the database is away")));
	const release = revocations.watch("a", () => ended.push("a"));
	await expect(revocations.check()).rejects.toThrow("the database is away");
	expect(ended).toEqual([]);
	release();
	release();
	expect(revocations.size).toBe(0);
});
