import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { PROTOCOLS } from "@sensocto/peer";
import { MemoryNetwork, type MemoryNode } from "@sensocto/peer/testing";
import { Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { afterEach, beforeEach, expect, it } from "vitest";
import { BlobExchange } from "./blob-exchange.ts";
import { BlobFiles } from "./blob-files.ts";

const [A, B, C] = ["a", "b", "c"].map((letter) => letter.repeat(64)) as [string, string, string];
const log = { debug: () => {} };

let folder: string;
let clock: FakeClock;
let network: MemoryNetwork;
let running: Supervisor[];
beforeEach(() => {
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-exchange-"));
	clock = new FakeClock();
	network = new MemoryNetwork();
	running = [];
});
afterEach(async () => {
	for (const supervisor of running) await supervisor.stop();
	rmSync(folder, { recursive: true });
});

async function server(id: string, ...neighbours: readonly string[]) {
	const files = new BlobFiles(path.join(folder, id));
	await files.open(0);
	const options = { clock, log, files, network: network.node(id), neighbours: () => new Set(neighbours) };
	const exchange = new BlobExchange(options);
	const supervisor = new Supervisor("Test", { strategy: "one_for_one", clock }, [
		{ id: "BlobExchange", create: () => exchange },
	]);
	await supervisor.start();
	running.push(supervisor);
	return { exchange, files };
}

async function* bodyOf(content: Uint8Array): AsyncGenerator<Uint8Array> {
	yield content;
}

it("fetches a file from a peer that has it, once for concurrent requests", async () => {
	const content = new Uint8Array(300_000).map((_, at) => at % 251);
	const [a] = [await server(A, B, C), await server(B, A)];
	const c = await server(C, A);
	const blob = await c.files.write(bodyOf(content));
	expect(await Promise.all([a.exchange.fetch(blob), a.exchange.fetch(blob)])).toEqual([true, true]);
	expect([await a.files.has(blob.hash), a.files.bytes]).toEqual([true, content.length]);
	expect(await a.exchange.fetch(await c.files.write(bodyOf(new Uint8Array())))).toBe(true);
	expect(await a.exchange.fetch({ hash: "0".repeat(64), size: 1 })).toBe(false);
});

it("sends nothing to a node that is not a peer", async () => {
	const [a, b] = [await server(A, B), await server(B)];
	expect(await a.exchange.fetch(await b.files.write(bodyOf(Buffer.from("secret"))))).toBe(false);
});

const size = (bytes: number) => {
	const head = Buffer.alloc(8);
	head.writeBigUInt64BE(BigInt(bytes));
	return head;
};

it.each<[string, readonly Uint8Array[]]>([
	["other content", [size(4), Buffer.from("evil")]],
	["less than it says", [size(4), Buffer.from("go")]],
	["more than there is", [size(2 ** 60), Buffer.from("good")]],
	["no size", [Buffer.from("go")]],
	["nothing", []],
])("stores nothing from a peer that sends %s", async (_name, answer) => {
	const a = await server(A, B);
	const blob = await a.files.write(bodyOf(Buffer.from("good")));
	await a.files.remove(blob.hash);
	const hostile: MemoryNode = network.node(B);
	hostile.accept(PROTOCOLS.blob, (link) => ({
		received: () => {
			for (const piece of answer) link.write(piece);
		},
		closed: () => {},
	}));
	const fetching = a.exchange.fetch(blob);
	let isOver = false;
	void fetching.finally(() => {
		isOver = true;
	});
	while (!isOver) await clock.advance(1_000);
	expect(await fetching).toBe(false);
	expect([await a.files.has(blob.hash), a.files.bytes]).toEqual([false, 0]);
});
