import { gzipSync } from "node:zlib";
import { waitUntil } from "@sensocto/testkit";
import { expect, it } from "vitest";
import { DirectoryReader } from "./directory-reader.ts";

it("delivers compressed and plain updates in order, and continues after an invalid one", async () => {
	const problems: unknown[] = [];
	const reader = new DirectoryReader((error) => problems.push(error));
	const removedIds: unknown[] = [];
	const off = reader.add(({ removed }) => void removedIds.push(...(removed ?? [])));
	const update = (id: string) => ({ sensors: [], removed: [id] });
	reader.receive(update("a"));
	expect(removedIds).toEqual(["a"]);
	reader.receive(new Uint8Array(gzipSync(JSON.stringify(update("b")))));
	reader.receive(update("c"));
	reader.receive(new Uint8Array([1, 2, 3]));
	reader.receive(update("d"));
	await waitUntil(() => removedIds.length === 4, { what: "all that can be read" });
	expect(removedIds).toEqual(["a", "b", "c", "d"]);
	expect(problems).toHaveLength(1);
	reader.receive(update("e"));
	expect(removedIds).toHaveLength(5);
	off();
});
