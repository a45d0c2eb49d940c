import { gunzipSync } from "node:zlib";
import { expect, it } from "vitest";
import { SharedList } from "./shared-list.ts";

it("serialises a list once for concurrent callers and returns it to one per turn", async () => {
	let written = 0;
	const list = new SharedList("n", () => [++written]);
	let turns = 0;
	const count = setInterval(() => turns++, 0);
	const texts: string[] = [];
	const all = Array.from({ length: 50 }, async () => {
		const { json } = await list.get();
		texts.push(`${json}`);
		// Blocks the event loop briefly, as sending a large list does.
		for (const end = performance.now() + 2; performance.now() < end;);
	});
	await Promise.all(all);
	clearInterval(count);
	expect(texts).toEqual(Array(50).fill('{"n":[1]}'));
	expect(turns).toBeGreaterThan(10);
	expect(gunzipSync(await (await list.get()).compressed()).toString()).toBe('{"n":[2]}');
});

it("gives a later caller a fresh list, even while earlier callers are being served", async () => {
	let state = "before";
	const list = new SharedList("state", () => [state]);
	const early = [list.get(), list.get(), list.get()];
	await early[0];
	state = "after";
	const late = list.get();
	expect((await Promise.all(early)).map(({ json }) => `${json}`)).toEqual(
		Array(3).fill('{"state":["before"]}'),
	);
	expect(`${(await late).json}`).toBe('{"state":["after"]}');
});

it("rejects all waiting callers if serialisation fails, and recovers", async () => {
	let isBroken = true;
	const items = () => {
		if (isBroken) throw new Error("not running");
		return Array.from({ length: 600 }, (_, n) => n);
	};
	const list = new SharedList("n", items);
	const answers = await Promise.allSettled([list.get(), list.get()]);
	expect(answers.map(({ status }) => status)).toEqual(["rejected", "rejected"]);
	isBroken = false;
	expect(JSON.parse(`${(await list.get()).json}`)).toEqual({ n: items() });
});
