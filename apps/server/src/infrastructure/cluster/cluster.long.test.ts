import { systemClock as clock, Supervisor } from "@sensocto/supervision";
import { FaultProxy, findProgram, type LaunchedService, launchNats, waitUntil } from "@sensocto/testkit";
import { sql } from "kysely";
import { pino } from "pino";
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from "vitest";
import { startTemporaryDatabase, type TemporaryDatabase } from "../database/temporary-database.ts";
import { ClusterBus } from "./cluster-bus.ts";
import { ClusterOwners } from "./cluster-owners.ts";
import { Membership } from "./membership.ts";
import { NatsTransport } from "./nats-transport.ts";
import { NodeRows } from "./node-rows.ts";
import { holdsFence } from "./owners.ts";
import { Peers } from "./peers.ts";
import { type Caches, RowChanges } from "./row-changes.ts";
import { SharedAttemptCounter } from "./shared-attempt-counter.ts";
import { testBus } from "./testing/bus-contract.ts";
import { twoNodes } from "./testing/memory-cluster.ts";
import { testOwners } from "./testing/owners-contract.ts";

const log = pino({ level: "silent" });

describe.skipIf(findProgram("nats-server") === undefined && !process.env.CI)(
	"nodes on NATS and PostgreSQL",
	() => {
		let database: TemporaryDatabase;
		let nats: LaunchedService;
		const running: Supervisor[] = [];

		beforeAll(async () => {
			[database, nats] = await Promise.all([
				startTemporaryDatabase(),
				launchNats() as Promise<LaunchedService>,
			]);
		});
		afterEach(async () => {
			await Promise.all(running.splice(0).map((each) => each.stop()));
			// Mutation testing repeats each test, also after it has failed.
			await database.get().pool.query("delete from nodes; delete from guests");
		});
		afterAll(() => Promise.all([database.stop(), nats.stop()]));

		async function start(secret = "shared") {
			const [peers, rows] = [new Peers({ clock, log }), new NodeRows(database)];
			const openTransport = () => NatsTransport.open([nats.url], log);
			const membership = new Membership({
				log,
				peers,
				rows,
				secret,
				openTransport,
				version: "1",
				address: "test",
			});
			const reloaded: string[] = [];
			const caches = () => [{ guests: async (keys: readonly string[]) => reloaded.push(...keys) }];
			const changes = new RowChanges({ clock, database, log, peers, caches, onRemoteWrite: () => {} });
			const node = {
				peers,
				changes,
				reloaded,
				bus: new ClusterBus(peers),
				owners: new ClusterOwners({ clock, membership, peers, rows }),
				attempts: new SharedAttemptCounter(peers, "test", clock, 2, 60_000),
			};
			await changes.mark();
			const specs = [membership, changes].map((worker, index) => ({
				id: String(index),
				create: () => worker,
			}));
			const supervisor = new Supervisor("node", { strategy: "one_for_one" }, specs);
			await supervisor.start();
			running.push(supervisor);
			return node;
		}

		async function pair() {
			const nodes = [await start(), await start()] as const;
			await waitUntil(() => nodes.every(({ peers }) => peers.linked.length === 1));
			return nodes;
		}

		it("retries a failed reload, and notifies other nodes only if there are changes", async () => {
			const { clock: virtual, here, there } = await twoNodes();
			const guests = vi.fn().mockRejectedValueOnce(new Error("failed"));
			const [users, onRemoteWrite] = [vi.fn(), vi.fn()];
			const follow = async ({ peers, supervisor }: typeof here, tables: Caches) => {
				const changes = new RowChanges({
					clock: virtual,
					database,
					log,
					peers,
					onRemoteWrite,
					caches: () => [tables],
				});
				await changes.mark();
				await changes.sync();
				await supervisor.startChild({ id: "changes", create: () => changes });
				return changes;
			};
			const record = (key: string) =>
				database.get().pool.query("insert into row_changes (source, key) values ('guests', $1)", [key]);
			const changes = await follow(here, { guests, users });
			await follow(there, {});
			await changes.sync();
			expect(onRemoteWrite).not.toHaveBeenCalled();
			await record("a");
			await changes.sync();
			expect(changes.job.error).toBe("failed");
			for (let round = 0; round < 2; round++) await changes.sync();
			expect(changes.job.error).toBeNull();
			expect(guests.mock.calls).toEqual([[["a"]], [["a"]]]);
			expect([users.mock.calls.length, onRemoteWrite.mock.calls.length]).toEqual([0, 1]);
			await record("b");
			await virtual.advance(500);
			await waitUntil(() => guests.mock.calls.length === 3);
			await Promise.all([here, there].map(({ supervisor }) => supervisor.stop()));
			await record("c");
			await changes.sync();
			expect(guests).toHaveBeenLastCalledWith(["b"]);
		});

		it("removes a node with its claims only after its lease has expired", async () => {
			const rows = new NodeRows(database);
			for (const id of ["a", "b"]) await rows.register({ id, address: id, version: "1", fingerprint: "" });
			const first = await rows.claim("room:1", "a");
			const setLease = (interval: string) =>
				database.get().pool.query("update nodes set alive_until = now() + $1::interval", [interval]);
			await setLease("1 hour");
			expect(await rows.removeExpired(["a"])).toEqual([]);
			expect(await rows.claim("room:1", "b")).toEqual(first);
			await setLease("-1 s");
			expect(await rows.removeExpired(["a"])).toEqual(["a"]);
			expect(await rows.claim("room:1", "b")).toMatchObject({ node: "b" });
			await rows.unregister("b");
			expect(await rows.renew("b")).toEqual([]);
		});

		it("removes a node that froze in a transaction, and ends no transaction that only reads", async () => {
			const rows = new NodeRows(database);
			const { pool } = database.get();
			await rows.register({ id: "frozen", address: "frozen", version: "1", fingerprint: "" });
			await rows.claim("room:2", "frozen");
			const [writer, reader] = [await pool.connect(), await pool.connect()];
			try {
				await reader.query("begin; select from claims");
				await writer.query("begin; select from claims where node = 'frozen' for key share");
				await pool.query("update nodes set alive_until = now() - interval '1 s' where id = 'frozen'");
				const isStalled = async () =>
					(
						await pool.query(
							`select from pg_stat_activity where datname = current_database()
								and query like 'begin;%for key share' and state_change < now() - interval '3 s'`,
						)
					).rowCount;
				await expect.poll(isStalled, { timeout: 20_000 }).toBe(1);
				expect(await rows.removeExpired(["frozen"])).toEqual(["frozen"]);
				await expect(writer.query("commit")).rejects.toThrow();
				await reader.query("commit");
			} finally {
				for (const client of [writer, reader]) client.release(true);
			}
		});

		it("reports a lost connection to NATS, then reconnects with its remaining subscriptions", async () => {
			const proxy = await FaultProxy.listen({ port: Number(new URL(nats.url).port) });
			const problems: string[] = [];
			const errors = pino({ level: "error" }, { write: (line) => problems.push(line) });
			const receiver = await NatsTransport.open([`nats://127.0.0.1:${proxy.port}`], errors);
			const sender = await NatsTransport.open([nats.url], log);
			try {
				const subjects = new Set<string>();
				const subscribe = (subject: string) => receiver.subscribe(subject, () => subjects.add(subject));
				const delivers = (subject: string) =>
					waitUntil(() => {
						for (const each of ["dropped", subject]) sender.publish(each, Buffer.alloc(0));
						return subjects.has(subject);
					});
				subscribe("dropped")();
				subscribe("before");
				subscribe("after");
				await delivers("before");
				for (const connection of proxy.connections) connection.reset();
				await waitUntil(() => problems.length > 0);
				await delivers("after");
				expect([[...subjects], receiver.problem]).toEqual([["before", "after"], undefined]);
				expect(problems[0]).toContain("NATS is unreachable");
			} finally {
				await Promise.all([receiver.close(), sender.close()]);
				await proxy.close();
			}
		});

		testBus("ClusterBus", async () => {
			const [here, there] = await pair();
			// A subscription on another node takes effect once it has crossed the link.
			const publish = (topic: string, message: object) =>
				void here.peers.callAll("ping", null).then(() => here.bus.publish(topic, message));
			return [{ publish, subscribe: (topic, listener) => here.bus.subscribe(topic, listener) }, there.bus];
		});

		testOwners("ClusterOwners", async () => {
			const [here, there] = await pair();
			return { nodes: [here.owners, there.owners] };
		});

		it("fences the writes of a node that was declared dead, which then resigns and takes a new id", async () => {
			const [here, there] = await pair();
			const id = here.peers.id;
			const claim = await here.owners.claim(
				"room:1",
				() => () => "here",
				() => void claim!.release(),
			);
			const fence = here.owners.fence("room:1");
			const mayWrite = async () =>
				(await sql`select 1 where ${holdsFence(fence)}`.execute(database.get().kysely)).rows.length;
			expect(await mayWrite()).toBe(1);
			await database.get().pool.query("delete from nodes where id = $1", [id]);
			expect(await mayWrite()).toBe(0);
			await waitUntil(() => here.peers.id !== id && there.peers.isLinked(here.peers.id));
			there.owners.provide(
				"room",
				async () => void (await there.owners.claim("room:1", () => () => "there")),
			);
			await there.owners.ensure("room:1");
			await expect.poll(() => here.owners.call("room:1", {}).catch(() => {})).toBe("there");
		});

		it("forgets the claims that a removed node announces when it resumes", async () => {
			const [here, there] = await pair();
			const transport = await NatsTransport.open([nats.url], log);
			const subject = await new Promise<string>((resolve) => transport.subscribe("*.*.*.all.*", resolve));
			const resumed = new Peers({ clock, log });
			resumed.onLink((node) =>
				resumed.send(node, "claims.all", [{ name: "room:1", epoch: 1, state: "held" }]),
			);
			const links = resumed.connect(transport, subject.split(".all.")[0]!, "0123456789ab");
			links.heartbeat();
			await waitUntil(() => [here, there].every(({ owners }) => owners.nodeOf("room:1") === resumed.id));
			links.close();
			await transport.close();
			await waitUntil(() => !here.peers.isLinked(resumed.id));
			here.owners.provide("room", async () => void (await here.owners.claim("room:1", () => () => "here")));
			await here.owners.ensure("room:1");
			expect(await there.owners.call("room:1", {})).toBe("here");
		});

		it("ends a session on both sides when its link breaks", async () => {
			const [here, there] = await pair();
			const calls: object[] = [];
			await here.owners.claim("room:1", () => (call) => calls.push(call));
			let lost = 0;
			there.owners.session("room:1", { leave: "stays" }, () => lost++);
			there.owners.session("room:1", { leave: "ended" }, () => lost++)();
			await there.owners.call("room:1", {});
			there.peers.reopen();
			await waitUntil(() => calls.length === 2);
			expect([lost, calls]).toEqual([1, [{}, { leave: "stays" }]]);
		});

		it("reloads a row whose transaction commits after a later one", async () => {
			const [here, there] = await pair();
			const insert =
				"insert into guests (id, name, key_hashes, network_hash, seen_at) values ($1, '', '{}', '', now())";
			const slow = await database.get().pool.connect();
			try {
				await slow.query("begin");
				await slow.query(insert, ["slow"]);
				await database.get().pool.query(insert, ["fast"]);
				await here.changes.sync();
				await expect.poll(() => there.reloaded).toEqual(["fast"]);
				await slow.query("commit");
			} finally {
				slow.release(true);
			}
			await here.changes.sync();
			await expect
				.poll(() => [here.reloaded, there.reloaded])
				.toEqual([
					["fast", "slow"],
					["fast", "slow"],
				]);
		});

		it("counts attempts across nodes, and tells a new node the counts", async () => {
			const [here, there] = await pair();
			here.attempts.count("key");
			there.attempts.count("key");
			here.attempts.count("other")();
			const late = await start();
			for (const { attempts } of [here, there, late]) await waitUntil(() => attempts.retryAfter("key") > 0);
			expect(late.attempts.retryAfter("other")).toBe(0);
		});

		it("refuses a node with another secret", async () => {
			await start();
			await expect(start("different")).rejects.toThrow(/SECRET_KEY_BASE differs/);
		});
	},
);
