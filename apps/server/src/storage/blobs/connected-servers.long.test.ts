import { randomBytes } from "node:crypto";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { PROTOCOLS, TopicMesh } from "@sensocto/peer";
import { Supervisor, systemClock } from "@sensocto/supervision";
import { waitUntil } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { IrohConnectionManager } from "../iroh/iroh-connection-manager.ts";
import { LoopbackNetwork, networkProblem } from "../iroh/testing/loopback-network.ts";
import { BlobExchange } from "./blob-exchange.ts";
import { BlobFiles } from "./blob-files.ts";

const TOPIC = new Uint8Array(32).fill(7);
const log = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };
const problem = networkProblem();

describe.skipIf(problem !== undefined)(
	`servers with real Iroh nodes${problem ? ` (skipped: ${problem})` : ""}`,
	() => {
		let network: LoopbackNetwork;
		let folder: string;
		const running: Supervisor[] = [];
		beforeAll(async () => {
			network = await LoopbackNetwork.open();
			folder = mkdtempSync(path.join(tmpdir(), "sensocto-servers-"));
		});
		afterAll(async () => {
			for (const supervisor of running) await supervisor.stop();
			await network?.close();
			rmSync(folder, { recursive: true });
		});

		async function server(name: string) {
			const connection = new IrohConnectionManager({
				clock: systemClock,
				log,
				isOn: true,
				folder: path.join(folder, name, "iroh"),
				bind: ["127.0.0.1:0", "[::1]:0"],
				protocols: Object.values(PROTOCOLS),
				relays: [],
				launch: network.launch,
			});
			const base = { clock: systemClock, log, network: connection };
			const mesh = new TopicMesh({ ...base, random: Math.random, admits: () => true });
			const files = new BlobFiles(path.join(folder, name, "blobs"));
			await files.open(0);
			const exchange = new BlobExchange({ ...base, files, neighbours: () => mesh.neighbours });
			const supervisor = new Supervisor(name, { strategy: "rest_for_one" }, [
				{ id: "IrohConnectionManager", create: () => connection },
				{ id: "TopicMesh", create: () => mesh },
				{ id: "BlobExchange", create: () => exchange },
			]);
			await supervisor.start();
			running.push(supervisor);
			const { state } = await waitUntil(() => connection.state.kind === "up" && connection);
			return { connection, exchange, files, mesh, ticket: state.kind === "up" ? state.ticket : "" };
		}

		it("exchange messages and files, and reconnect after a node crashes", async () => {
			const [a, b] = await Promise.all([server("a"), server("b")]);
			const came: string[] = [];
			const listener = (mesh: TopicMesh) =>
				mesh.join(TOPIC, {
					joined: () => {},
					left: () => {},
					received: (payload) => void came.push(Buffer.from(payload).toString()),
				});
			const [atA, atB] = [listener(a.mesh), listener(b.mesh)];
			b.mesh.dial(a.ticket);
			const areTogether = () => atA.peers.size + atB.peers.size === 2;
			await waitUntil(areTogether, { what: "that both are in the topic" });
			const sent = Array.from({ length: 5_000 }, (_, number) => `message ${number}`);
			for (const text of sent) atA.publish(Buffer.from(text));
			await waitUntil(() => came.length === sent.length, { what: "every message" });
			expect(came).toEqual(sent);

			const blob = await a.files.write(
				(async function* () {
					for (let count = 0; count < 10; count++) yield randomBytes(100_000);
				})(),
			);
			expect(await b.exchange.fetch(blob)).toBe(true);
			expect(await b.files.has(blob.hash)).toBe(true);

			process.kill(a.connection.pid!, "SIGABRT");
			await waitUntil(() => atB.peers.size === 0, { what: "that the neighbour is missed" });
			await waitUntil(() => a.connection.state.kind === "up" && areTogether(), {
				timeoutMs: 60_000,
				what: "that both are together again",
			});
		});
	},
);
