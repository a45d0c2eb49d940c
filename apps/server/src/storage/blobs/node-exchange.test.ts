import { randomBytes } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, truncateSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { Readable } from "node:stream";
import type { Scope } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { expect, it, onTestFinished, vi } from "vitest";
import { Peers } from "../../infrastructure/cluster/peers.ts";
import type { Transport } from "../../infrastructure/cluster/transport.ts";
import { Retries } from "../../infrastructure/retries.ts";
import { BlobFiles } from "./blob-files.ts";
import { NodeExchange } from "./node-exchange.ts";

/** Links nodes over an in-process transport. */
async function startNodes(count: number) {
	const root = mkdtempSync(path.join(tmpdir(), "sensocto-nodes-"));
	onTestFinished(() => rmSync(root, { recursive: true }));
	const listeners: { id: string; start: string; listener: Parameters<Transport["subscribe"]>[1] }[] = [];
	const log = { warn: () => {}, error: () => {} };
	const start = async (id: string) => {
		const files = new BlobFiles(path.join(root, id));
		await files.open(0);
		const peers = new Peers({ clock: new FakeClock(), log });
		const transport: Transport = {
			problem: undefined,
			publish: (subject, data) => {
				for (const each of listeners)
					if (each.id !== id && subject.startsWith(each.start)) setImmediate(each.listener, subject, data);
			},
			subscribe: (subject, listener) => {
				listeners.push({ id, start: subject.slice(0, -1), listener });
				return () => {};
			},
			close: async () => {},
		};
		const store = { dropLocal: vi.fn(async () => true) };
		const exchange = new NodeExchange({ files, log, peers, retries: new Retries(log), store });
		exchange.start({ defer: () => () => {} } as unknown as Scope);
		return { exchange, files, peers, store, links: peers.connect(transport, "test", id) };
	};
	const nodes = await Promise.all(Array.from({ length: count }, (_, index) => start(`node${index}`)));
	for (const { links } of nodes) links.heartbeat();
	await expect.poll(() => nodes.every(({ peers }) => peers.linked.length === count - 1)).toBe(true);
	return nodes;
}

it.each([0, 131_072, 400_000])("fetches %i bytes from the node that has them", async (size) => {
	const nodes = await startNodes(3);
	const content = randomBytes(size);
	const blob = await nodes[2]!.files.write(Readable.from([content]));
	expect(await nodes[0]!.exchange.fetch(blob)).toBe(true);
	expect(readFileSync(nodes[0]!.files.pathOf(blob.hash)).equals(content)).toBe(true);
});

it("stores nothing of a damaged copy, and tries the next node", async () => {
	const nodes = await startNodes(3);
	const content = randomBytes(300_000);
	const blob = await nodes[1]!.files.write(Readable.from([content]));
	truncateSync(nodes[1]!.files.pathOf(blob.hash), 200_000);
	expect([await nodes[0]!.exchange.fetch(blob), nodes[0]!.files.count]).toEqual([false, 0]);
	await nodes[2]!.files.write(Readable.from([content]));
	expect(await nodes[0]!.exchange.fetch(blob)).toBe(true);
});

it("makes all other nodes drop an erased file", async () => {
	const nodes = await startNodes(3);
	const hash = "a".repeat(64);
	nodes[0]!.exchange.announceErased(hash);
	await expect
		.poll(() => nodes.map(({ store }) => store.dropLocal.mock.calls))
		.toEqual([[], [[hash]], [[hash]]]);
});
