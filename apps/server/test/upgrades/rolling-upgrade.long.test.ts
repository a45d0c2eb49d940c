import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { setDefaultCACertificates } from "node:tls";
import { findProgram, freePort } from "@sensocto/testkit";
import { afterEach, beforeAll, beforeEach, describe, expect, it, onTestFinished } from "vitest";
import { GATE } from "../../src/infrastructure/upgrades/gate.ts";
import { Caller } from "../harness/access-fixture.ts";
import { connect, RoomClient, SampleWatcher } from "../harness/cluster-clients.ts";
import { ClusterRig, LACKS_NATS, metric } from "../harness/cluster-rig.ts";
import { DurableWriter } from "../harness/durable-writer.ts";
import { launchProxy, localhostCertificate } from "../harness/launch-proxy.ts";
import { hasCommit, installRelease, PREVIOUS_RELEASE } from "../harness/previous-release.ts";
import { BATCH_SAMPLES } from "../harness/sample-plan.ts";
import { differences } from "../harness/stored-samples.ts";
import { spawnServer, type TestServer } from "../launch-server.ts";

const WITHIN = { timeout: 60_000, interval: 100 };

const canRun = hasCommit(PREVIOUS_RELEASE) && !LACKS_NATS && findProgram("haproxy") !== undefined;
if (!canRun)
	process.stderr.write(
		`Skipping the rolling upgrade: it needs commit ${PREVIOUS_RELEASE}, nats-server and haproxy.\n`,
	);

const gateOf = (server: TestServer) => metric(server, "sensocto_upgrade_gate_open");

describe.skipIf(!canRun)(`an upgrade from ${PREVIOUS_RELEASE}`, { timeout: 400_000 }, () => {
	let previous: [string, string[]];
	let rig: ClusterRig;

	beforeAll(async () => {
		previous = (await installRelease(PREVIOUS_RELEASE)).command;
	}, 600_000);
	beforeEach(async () => {
		rig = await ClusterRig.create(0);
		// The previous release must create the schema, so that the new migrations run under its load.
		await rig.query("drop schema public cascade; create schema public");
	});
	afterEach(() => rig.dispose());

	/** Starts a webhook receiver, which records the value of each raised alarm. */
	async function receiveAlarms() {
		const raised = new Set<number>();
		const receiver = createServer(async (request, response) => {
			const body = (await json(request)) as { event: string; threshold: { alarm: { value: number } } };
			if (body.event === "raised") raised.add(body.threshold.alarm.value);
			response.writeHead(204).end();
		});
		await once(receiver.listen(0, "127.0.0.1"), "listening");
		onTestFinished(() => void receiver.close());
		return { raised, webhook: `http://127.0.0.1:${(receiver.address() as AddressInfo).port}/` };
	}

	it("replaces two nodes without a failed request, a lost sample or a missed alarm", async () => {
		const ports = [await freePort(), await freePort()];
		const settings = ports.map((port) => ({ PORT: String(port), DRAIN_WAIT_S: "3" }));
		const old = await Promise.all(settings.map((each) => rig.add(each, previous)));
		await rig.linked();
		const certificate = localhostCertificate();
		setDefaultCACertificates([certificate.cert]);
		const proxy = await launchProxy("haproxy", ports, certificate);
		onTestFinished(() => proxy.stop());
		const caller = new Caller({ url: proxy.url } as TestServer, "");
		const socket = () => {
			const opened = connect(proxy.url);
			onTestFinished(() => opened.close());
			return opened;
		};

		const ids = ["strap-1", "strap-2"];
		const writers = ids.map((id) => new DurableWriter(socket(), id, Date.now()));
		await Promise.all(writers.map((writer) => writer.open()));
		const viewers = ids.map(() => new SampleWatcher(socket(), ids));
		const { id: roomId, path: roomPath } = await caller.room();
		const room = new RoomClient(socket(), roomId);

		// Each stage of the upgrade crosses a further limit. All alarms are set up with the previous release.
		const stages = [110, 120, 130];
		let temp = 20;
		const { raised, webhook } = await receiveAlarms();
		await caller.feed("oven", { temp });
		for (const stage of stages) {
			const alarm = { sensor_id: "oven", attribute_id: "temp", above: stage - 5, offline: false, webhook };
			await caller.ok("POST", "/api/me/thresholds", alarm);
		}

		const failures: string[] = [];
		const posted: number[] = [];
		const load = new AbortController();
		onTestFinished(() => load.abort());
		async function sendUntilStopped() {
			while (!load.signal.aborted) {
				for (const writer of writers) writer.write();
				posted.push(posted.length);
				const results = await Promise.allSettled([
					caller.feed("oven", { temp, counter: posted.at(-1) }),
					...["/api/sensors", "/api/sensors/strap-1", "/api/me/thresholds", roomPath].map((path) =>
						caller.ok("GET", path),
					),
				]);
				for (const result of results) if (result.status === "rejected") failures.push(String(result.reason));
				await delay(200);
			}
		}
		const sending = sendUntilStopped();

		async function expectWorking(stage: number) {
			temp = stage;
			await expect.poll(() => [...raised], WITHIN).toContain(stage);
			await room.add(String(stage));
			for (const { lastSeq, sensorId } of writers) {
				const isSeen = () => viewers.every((viewer) => viewer.has(sensorId, lastSeq * BATCH_SAMPLES));
				await expect.poll(isSeen, WITHIN).toBe(true);
			}
		}

		async function replace(index: number) {
			const { dataDir, process } = old[index]!.server;
			expect((await process.stop(60_000)).code).toBe(0);
			const { server } = await rig.add({ ...settings[index], DATA_DIR: dataDir });
			await rig.linked();
			// The next node may stop only when the load balancer uses this one.
			const isInRotation = async () => {
				const probe = socket();
				await delay(200);
				const count = await metric(server, "sensocto_connections");
				probe.close();
				return count > 0;
			};
			await expect.poll(isInRotation, WITHIN).toBe(true);
			return server;
		}

		await expectWorking(110);
		const first = await replace(0);
		await expectWorking(120);
		expect(await gateOf(first)).toBe(0);
		const second = await replace(1);
		await expectWorking(130);
		await expect.poll(() => Promise.all([first, second].map(gateOf)), WITHIN).toEqual([1, 1]);

		load.abort();
		await sending;
		expect(failures).toEqual([]);
		expect([...raised]).toEqual(stages);
		await expect.poll(() => room.titles, WITHIN).toEqual(stages.map(String));
		await expect.poll(async () => (await second.history("oven", "counter"))?.v, WITHIN).toEqual(posted);
		for (const writer of writers) {
			await writer.drain();
			expect([...writer.problems, ...(await differences(second, writer))]).toEqual([]);
		}
	});

	it("waits for the previous gate, allows a rollback while its own is held, and then excludes the previous release", async () => {
		const holder = (await rig.add({ UPGRADE_GATE: "hold" }, previous)).server;
		const DATA_DIR = path.join(rig.database.dataDir, "early");
		const early = await spawnServer({ ...rig.settings, DATA_DIR, DATABASE_WAIT_S: "1" });
		await early.exited;
		expect(early.output).toContain(`cannot run after the migrations ${GATE.previous}`);
		expect(await gateOf(holder)).toBe(0);
		await holder.process.stop(60_000);

		const held = (await rig.add({ UPGRADE_GATE: "hold" })).server;
		const current = (await rig.add()).server;
		// This node cannot have opened its own gate, so the migration has.
		const old = (await rig.add({ UPGRADE_GATE: "hold" }, previous)).server;
		expect(await gateOf(old)).toBe(1);
		// A starting node of the previous release writes its own holder into the lease, which must not stop the others.
		await rig.linked();
		await delay(2_000);
		expect(await Promise.all([held, current].map(gateOf))).toEqual([0, 0]);

		old.process.kill("SIGSTOP");
		await held.process.stop(60_000);
		await expect.poll(() => gateOf(current), WITHIN).toBe(1);
		const late = await spawnServer({ ...rig.settings, DATA_DIR: held.dataDir }, previous);
		expect((await late.exited).code).toBe(65);
		expect(late.output).toContain(`needs Sensocto ${GATE.version}`);
		old.process.kill("SIGCONT");
		expect((await old.process.exited).code).toBe(70);
		expect((await fetch(`${current.url}/health/serving`)).status).toBe(200);
	});
});
