import { spawn } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { PROTOCOLS, readPeerAddress } from "@sensocto/peer";
import type { Annotation } from "@sensocto/protocol";
import { Supervisor } from "@sensocto/supervision";
import { CLI_PROGRAM, FakeClock, launchProcess, waitUntil } from "@sensocto/testkit";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import { shareDocument } from "../documents/testing/share-document.ts";
import { IrohConnectionManager, type IrohOptions } from "./iroh-connection-manager.ts";
import { LoopbackNetwork, networkProblem } from "./testing/loopback-network.ts";

const PROTOCOL = "sensocto/test/1";
const HOSTILE_PEER = path.join(import.meta.dirname, "testing/hostile-peer.ts");

let folder: string;
const clock = new FakeClock();
const log = { debug: vi.fn(), info: vi.fn(), warn: vi.fn(), error: vi.fn() };
const running: Supervisor[] = [];
beforeEach(() => {
	folder = mkdtempSync(path.join(tmpdir(), "sensocto-iroh-"));
	for (const spy of Object.values(log)) spy.mockClear();
});
afterEach(async () => {
	for (const supervisor of running.splice(0)) await supervisor.stop();
	rmSync(folder, { recursive: true });
});

async function start(options: Partial<IrohOptions> = {}, name = "a"): Promise<IrohConnectionManager> {
	const manager = new IrohConnectionManager({
		clock,
		log,
		isOn: true,
		folder: path.join(folder, name),
		bind: ["127.0.0.1:0", "[::1]:0"],
		protocols: [PROTOCOL],
		relays: [],
		...options,
	});
	const supervisor = new Supervisor("Test", { strategy: "one_for_one", clock, maxRestarts: 0 }, [
		{ id: "IrohConnectionManager", create: () => manager },
	]);
	await supervisor.start();
	running.push(supervisor);
	return manager;
}

const note = (id: string): Annotation => ({
	id,
	type: "note",
	at: 0,
	data: {},
	sensor_id: null,
	created_at: "",
	author: { id: "ann", name: "Ann" },
});

const isUp = (manager: IrohConnectionManager) =>
	waitUntil(() => manager.state.kind === "up" && manager.state, { what: "the node" });

it("starts nothing when it is off", async () => {
	const launch = vi.fn();
	const manager = await start({ isOn: false, launch });
	expect(manager.state).toEqual({ kind: "off" });
	expect(launch).not.toHaveBeenCalled();
	await expect(manager.connect({ id: "" }, PROTOCOL, vi.fn())).rejects.toThrow(/not running/);
});

it("warns once if Iroh is unavailable on this machine, and does not retry", async () => {
	const program = 'process.stderr.write("no binary"); process.exit(69)';
	const launch = vi.fn((_program: string, lockFd: number) =>
		spawn(process.execPath, ["-e", program], { stdio: ["ignore", "ignore", "pipe", "pipe", lockFd] }),
	);
	const manager = await start({ launch });
	await waitUntil(() => manager.state.kind === "missing", { what: "the end of the process" });
	await clock.advance(3_600_000);
	expect(manager.state).toEqual({ kind: "missing", reason: "exited with code 69: no binary" });
	expect([launch.mock.calls.length, log.warn.mock.calls.length]).toEqual([1, 1]);
});

const problem = networkProblem();

describe.skipIf(problem !== undefined)(`a real node${problem ? ` (skipped: ${problem})` : ""}`, () => {
	let network: LoopbackNetwork;
	beforeAll(async () => {
		network = await LoopbackNetwork.open();
	});
	afterAll(() => network?.close());

	it("keeps its id and loses no change across process crashes and a server restart", async () => {
		const options = { launch: network.launch, protocols: Object.values(PROTOCOLS) };
		const manager = await start(options);
		const { id } = await isUp(manager);
		const leader = await start(options, "b");
		await isUp(leader);
		const { close, copy, led } = await shareDocument(leader, manager);
		const areEqual = () => String(led.heads) === String(copy.heads);
		for (let round = 0; round < 20; round++) {
			process.kill(manager.pid!, round % 2 === 0 ? "SIGABRT" : "SIGKILL");
			led.putAnnotation(note(`led ${round}`));
			copy.putAnnotation(note(`copy ${round}`));
			await waitUntil(() => manager.state.kind === "down", { what: "its end" });
			await clock.advance(320_000);
			expect((await isUp(manager)).id).toBe(id);
			await waitUntil(areEqual, { what: `the same document after end ${round + 1}` });
			expect(Object.keys(led.state.annotations)).toHaveLength(2 * (round + 1));
		}
		await close();
		expect([manager.restarts, leader.restarts]).toEqual([20, 0]);
		expect(log.warn).toHaveBeenCalledTimes(20);
		const other = await start({ launch: network.launch });
		await waitUntil(() => other.state.kind === "down", { what: "that the node is another server's" });
		expect(other.state).toMatchObject({ reason: expect.stringMatching(/another server/) });
		await running.shift()!.stop();
		await clock.advance(320_000);
		expect((await isUp(other)).id).toBe(id);
		expect(log.error).not.toHaveBeenCalled();
	});

	it("carries large amounts of data in both directions, and reports when a link closes", async () => {
		const [a, b] = [await start({ launch: network.launch }), await start({ launch: network.launch }, "b")];
		const { ticket } = await isUp(a);
		await isUp(b);
		const ended = vi.fn();
		a.accept(PROTOCOL, (link) => ({ received: (bytes) => link.write(bytes), closed: ended }));
		const sent = Buffer.alloc(1_000_000, "0123456789abcdefghijklmnopqrstuvwxyz");
		const came: Buffer[] = [];
		const address = readPeerAddress(ticket)!;
		expect(address.id).toBe(a.id);
		let close = () => {};
		await b.connect(address, PROTOCOL, (link) => {
			for (let at = 0; at < sent.length; at += 999) link.write(sent.subarray(at, at + 999));
			close = () => link.close("enough");
			return { received: (bytes) => void came.push(bytes), closed: () => {} };
		});
		const size = () => came.reduce((sum, { length }) => sum + length, 0);
		await waitUntil(() => size() === sent.length, { what: "everything" });
		expect(Buffer.concat(came).equals(sent)).toBe(true);
		close();
		await waitUntil(() => ended.mock.calls.length > 0, { what: "the end" });
		expect(ended.mock.calls).toEqual([[expect.stringContaining("enough")]]);
	});

	it("outlives Ctrl+C until the server stops it", async () => {
		const [a, b] = [await start({ launch: network.launch }), await start({ launch: network.launch }, "b")];
		const { ticket } = await isUp(a);
		await isUp(b);
		process.kill(a.pid!, "SIGINT");
		await b.connect(readPeerAddress(ticket)!, PROTOCOL, () => ({ received: () => {}, closed: () => {} }));
		expect(a.state.kind).toBe("up");
		expect(log.warn).not.toHaveBeenCalled();
	});

	it("keeps working when an unknown peer misbehaves", async () => {
		const node = await start({ launch: network.launch });
		const { ticket } = await isUp(node);
		const { pid } = node;
		const closed = vi.fn();
		node.accept(PROTOCOL, (link) => ({ received: (bytes) => link.write(bytes), closed }));
		const rude = await launchProcess(...network.command(process.execPath, HOSTILE_PEER, ticket, PROTOCOL));
		await rude.waitForOutput(/done/);
		await waitUntil(() => closed.mock.calls.length > 0, { what: "the end of a stranger's link" });
		const friend = await start({ launch: network.launch }, "b");
		await isUp(friend);
		const answered = vi.fn();
		await friend.connect(readPeerAddress(ticket)!, PROTOCOL, (link) => {
			link.write(Buffer.from("hello"));
			return { received: answered, closed: () => {} };
		});
		await waitUntil(() => answered.mock.calls.length > 0, { what: "an answer" });
		expect(node.pid).toBe(pid);
	});

	it("is reachable through each of its relays, and dials through each", async () => {
		const [dead, ...relays] = [3_341, 3_342, 3_343].map((port) => `http://127.0.0.1:${port}`);
		for (const url of relays) {
			const command = network.command(process.execPath, CLI_PROGRAM, "relay", "--port", new URL(url).port);
			const relay = await launchProcess(...command);
			onTestFinished(() => void relay.stop());
			await relay.waitForOutput(/ready/);
		}
		const { launch } = network;
		const home = await start({ launch, relays: [dead!, ...relays] });
		const reaches = (from: IrohConnectionManager, to: IrohConnectionManager) => {
			const open = () => ({ received: () => {}, closed: () => {} });
			const connect = () =>
				from.connect({ id: to.id! }, PROTOCOL, open).then(
					() => true,
					() => false,
				);
			return waitUntil(connect, { what: "a connection by the node's id" });
		};
		// Iroh itself would connect the home node to only one of the two.
		for (const [index, relay] of relays.entries())
			await reaches(await start({ launch, relays: [relay] }, `peer${index}`), home);
		await reaches(home, await start({ launch, relays: [relays[1]!] }, "dialled"));
	}, 120_000);

	it("finds a node by its id through our own relay, and stays connected while the relay is down", async () => {
		const relayToken = "for these nodes";
		const launchRelay = async () => {
			const command = network.command(process.execPath, CLI_PROGRAM, "relay", "--port", "3340");
			const relay = await launchProcess(...command, { env: { IROH_RELAY_TOKEN: relayToken } });
			await relay.waitForOutput(/ready/);
			return relay;
		};
		const relay = await launchRelay();
		const options = { launch: network.launch, relays: ["http://127.0.0.1:3340"], relayToken };
		const stranger = await start({ ...options, relayToken: "guessed" }, "c");
		const [a, b] = [await start(options), await start(options, "b")];
		const relayIs = (isThere: boolean, ...nodes: readonly IrohConnectionManager[]) =>
			waitUntil(
				async () => {
					await clock.advance(30_000);
					return nodes.every(({ health }) => health?.relay === isThere);
				},
				{ what: `that the relay is ${isThere ? "there" : "away"}`, intervalMs: 100 },
			);
		await relayIs(true, a, b);
		await relayIs(false, stranger);

		let came = 0;
		const ended = vi.fn();
		a.accept(PROTOCOL, (link) => ({ received: (bytes) => link.write(bytes), closed: () => {} }));
		let write = (_text: string) => {};
		await b.connect({ id: a.id! }, PROTOCOL, (link) => {
			write = (text) => link.write(Buffer.from(text));
			write("a");
			return {
				received: (bytes) => {
					came += bytes.length;
				},
				closed: ended,
			};
		});
		await waitUntil(() => came === 1, { what: "the answer" });
		const isDirect = async () => {
			await clock.advance(30_000);
			return b.health?.paths.some((path) => path.peer === a.id && !path.isRelay);
		};
		await waitUntil(isDirect, { what: "a direct path" });

		relay.kill();
		await relayIs(false, a, b);
		write("bc");
		await waitUntil(() => came === 3, { what: "the answer without a relay" });
		const again = await launchRelay();
		await relayIs(true, a, b);
		expect(ended).not.toHaveBeenCalled();
		await again.stop();
	});
});
