import { readFileSync, rmSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { FaultProxy, type LaunchedProcess, type ProcessExit, withSeed } from "@sensocto/testkit";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { readHeartRate } from "../../../web/src/features/sensing/belt/heart-rate-measurement.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { CrashRig } from "../harness/crash-rig.ts";
import { LOST_REPLIES } from "../harness/lost-replies.ts";
import { ParticipantScenario } from "../harness/participant-scenario.ts";
import {
	copySwiftSources,
	launchSwift,
	manifestLinesOfReadme,
	SWIFT_PACKAGE,
	swiftProblem,
} from "../harness/swift-package.ts";
import { temporaryDirectory } from "../launch-server.ts";

const WITHIN = { timeout: 60_000, interval: 100 };
const BUILD_MS = 900_000;
const PROGRAMS = "programs/.build/debug";
const NO_SAMPLES = { stored: 0, pending: 0, liveOnly: 0, dropped: 0, rejected: 0 };

const problem = swiftProblem();
const title = `the Swift client${problem ? ` (skipped: ${problem})` : ""}`;

/** A directory that keeps the build between runs. By default, each run builds in a temporary one. */
const { SWIFT_BUILD_DIR } = process.env;

let directory: string;
let rig: CrashRig;
let operator: Caller;
let host: Caller;

/** Waits for the end of a program, and kills it if it hangs. */
async function exitOf(child: LaunchedProcess, timeoutMs: number): Promise<ProcessExit> {
	const timer = setTimeout(() => child.kill(), timeoutMs);
	return child.exited.finally(() => clearTimeout(timer));
}

/** Runs a program that must succeed, and returns its output. */
async function outputOf(program: string, ...args: string[]): Promise<string> {
	const child = await launchSwift(directory, program, ...args);
	const timeoutMs = program.startsWith(PROGRAMS) ? WITHIN.timeout : BUILD_MS;
	expect((await exitOf(child, timeoutMs)).code, child.output).toBe(0);
	return child.output;
}

/** Starts the program in `harness/swift-programs`. It signs in as the host unless the options say otherwise. */
async function start(command: string, options: object): Promise<LaunchedProcess> {
	const json = JSON.stringify({ url: rig.url, token: host.token, ...options });
	const child = await launchSwift(directory, `${PROGRAMS}/Device`, command, json);
	onTestFinished(async () => void (await child.stop()));
	return child;
}

/** Returns the complete lines of JSON that a program has printed. */
function linesOf(child: LaunchedProcess) {
	const lines = child.output.split("\n").slice(0, -1);
	return lines.filter((line) => /^(\{|null$)/.test(line)).map((line) => JSON.parse(line));
}

/** Waits for the end of a program, and returns its counts or its error. */
async function resultOf(child: LaunchedProcess) {
	expect((await exitOf(child, WITHIN.timeout)).signal, child.output).toBeNull();
	// Another task reports the connection's state, and can do so after the error.
	return linesOf(child).findLast((line) => line?.state === undefined);
}

const waitForState = (child: LaunchedProcess, state: RegExp) =>
	expect.poll(() => linesOf(child).at(-1)?.state ?? child.output, WITHIN).toMatch(state);

/** Runs a scenario over both transports at the same time. */
async function withEachTransport(scenario: (transport: string) => Promise<void>): Promise<void> {
	await Promise.all(["eventStream", "webSocket"].map(scenario));
}

/** Reads an attribute from the database itself, where a sample that was written twice appears twice. */
async function storedValues(sensor: string, attribute = "level"): Promise<unknown[]> {
	const rows = await rig.query(`
		select d.value from sensor_attribute_data d join sensors s on s.id = d.sensor_id
		where s.external_id = '${sensor}' and d.attribute_id = '${attribute}' order by d.ts`);
	return rows.map(({ value }) => value);
}

async function storedBatches(sensor: string): Promise<number> {
	const [row] = await rig.query(`
		select last_seq from ingest_sessions i join sensors s on s.id = i.sensor_id where s.external_id = '${sensor}'`);
	return Number(row?.last_seq ?? 0);
}

async function waitForNextBatch(sensor: string): Promise<void> {
	const before = await storedBatches(sensor);
	await expect.poll(() => storedBatches(sensor), WITHIN).toBeGreaterThan(before);
}

async function openProxy(options = {}): Promise<{ proxy: FaultProxy; url: string }> {
	const proxy = await FaultProxy.listen({ port: rig.port, ...options });
	onTestFinished(() => proxy.close());
	return { proxy, url: `http://127.0.0.1:${proxy.port}` };
}

const setLoad = (label: string) => operator.ok("POST", "/api/admin/load", { label });
const numbers = (length: number, from = 0): number[] => Array.from({ length }, (_, n) => from + n);

describe.skipIf(problem !== undefined)(title, { timeout: 180_000 }, () => {
	beforeAll(async () => {
		directory = SWIFT_BUILD_DIR ?? temporaryDirectory();
		copySwiftSources(directory);
		await outputOf("swift", "build", "--package-path", "programs");
		rig = await CrashRig.create(AUTH_REQUIRED);
		operator = await Caller.operator(await rig.start());
		host = await Caller.user(rig.server);
		await setLoad("normal");
	}, BUILD_MS);

	afterAll(async () => {
		await rig?.dispose();
		if (SWIFT_BUILD_DIR === undefined) rmSync(directory, { recursive: true, force: true });
	});

	it("passes its unit tests without a warning", { timeout: BUILD_MS }, async () => {
		const output = await outputOf("swift", "test", "--package-path", SWIFT_PACKAGE);
		expect(output).toMatch(/Executed [1-9]\d* tests, with 0 failures/);
		expect(output).not.toMatch(/\.swift:\d+:\d+: warning/);
	});

	it("type-checks its SwiftUI example and its keychain store against stand-ins", {
		timeout: BUILD_MS,
	}, async () => {
		expect(await outputOf("sh", "stand-ins/check.sh", SWIFT_PACKAGE, "stand-ins/build")).toBe("");
	});

	it("is built with the manifest lines of its README", () => {
		const manifest = readFileSync(path.join(directory, "programs/Package.swift"), "utf8");
		const lines = manifestLinesOfReadme();
		expect(lines).toHaveLength(2);
		for (const line of lines) expect(manifest).toContain(line);
	});

	it("keeps a participant in the host's report until they withdraw, but not a visitor", async () => {
		const scenario = await ParticipantScenario.create((args) =>
			launchSwift(directory, `${PROGRAMS}/Participant`, ...args),
		);
		await scenario.verify("Cy");
		expect(await scenario.run("sign out", "Bo")).toBe("signed out");
	});

	it("runs the example of its README", async () => {
		const output = await outputOf(`${PROGRAMS}/Readme`, rig.url, (await host.room()).code);
		expect(output).toMatch(/will see your signals.*Samples stored: 1\ntemperature number\(21\.5\)/s);
	});

	it("decodes heart rate measurements as the web UI does", () =>
		withSeed(async (rng) => {
			const values = numbers(2_000).map(() => numbers(rng.int(0, 10)).map(() => rng.int(0, 255)));
			const expected = values.map((bytes) => {
				const measurement = readHeartRate(new DataView(Uint8Array.from(bytes).buffer));
				return measurement ? { ...measurement, hasContact: measurement.hasContact ?? null } : null;
			});
			const decoder = await start("decode", { values });
			await decoder.exited;
			expect(linesOf(decoder)).toEqual(expected);
		}));

	it("signs in with a password or a code, and reports a wrong credential", async () => {
		const send = async (options: object) =>
			resultOf(await start("count", { token: null, sensor: "signed-in", count: 1, ...options }));
		const { code } = await host.ok("POST", "/api/auth/code", {});
		expect(await send({ email: host.email, password: "good password" })).toMatchObject({ stored: 1 });
		expect(await send({ signInCode: code })).toMatchObject({ stored: 1 });
		expect((await host.ok("GET", "/api/sensors/signed-in")).sensor.owner_id).toBe(host.id);
		expect((await send({ email: host.email, password: "wrong" })).message).toMatch(/password/i);
		expect(await send({ signInCode: code })).toMatchObject({ error: "invalid_session" });
		expect(await send({ guest: "Gil", room: "NOSUCHROOM" })).toMatchObject({ error: "unknown_code" });
		await withEachTransport(async (transport) => {
			const wrong = { transport, token: "sns_wrong", sensor: "signed-in" };
			expect(await send(wrong)).toMatchObject({ error: "unauthorized" });
			expect(await resultOf(await start("watch", wrong))).toMatchObject({ error: "unauthorized" });
		});
	});

	it("sends a guest's strap to a room after a host has admitted the guest", async () => {
		const room = await host.room();
		await host.ok("PATCH", room.path, { waiting_room: true });
		const at = Date.now();
		const values = [
			{ at: at - 3_000, bytes: [0x14, 50, 0, 4] },
			{ at: at - 2_000, bytes: [0x16, 60, 0, 4] },
			{ at: at - 1_000, bytes: [0x16, 61, 0, 2, 10, 2] },
		];
		const device = await start("strap", {
			token: null,
			guest: "Gil",
			room: room.code,
			sensor: "strap",
			values,
		});
		await waitForState(device, /waiting/);
		const [guest] = (await host.ok("GET", room.path)).room.waiting;
		await host.ok("PUT", `${room.path}/waiting/${guest.id}`);
		expect(await resultOf(device)).toEqual({ ...NO_SAMPLES, stored: 5 });
		expect(await storedValues("strap", "heartrate")).toEqual([60, 61]);
		expect(await storedValues("strap", "rr")).toEqual([1_000, 500, 510]);
		expect((await host.ok("GET", room.path)).room.sensors).toMatchObject([{ sensor_id: "strap" }]);
		expect((await operator.ok("GET", "/api/sensors/strap")).sensor.put_away).toBe(true);
	});

	it("does not count samples as stored that a room keeps out of the history", async () => {
		const room = await host.room();
		await host.ok("PATCH", room.path, { guest_retention: "recordings" });
		const device = await start("count", {
			token: null,
			guest: "Gil",
			room: room.code,
			sensor: "live",
			count: 20,
		});
		expect(await resultOf(device)).toEqual({ ...NO_SAMPLES, liveOnly: 20 });
		expect(await storedValues("live")).toEqual([]);
	});

	// Closing cancels a request whose response is just arriving, which deadlocks Foundation's async methods on Linux.
	it("closes without hanging", () =>
		withEachTransport(async (transport) => {
			for (let run = 0; run < 10; run++) {
				const device = await start("count", { transport, sensor: `closed-${transport}`, count: 1 });
				expect(await resultOf(device)).toEqual({ ...NO_SAMPLES, stored: 1 });
			}
		}));

	it("stores a large backlog", () =>
		withEachTransport(async (transport) => {
			const sensor = `backlog-${transport}`;
			const device = await start("count", { transport, sensor, count: 20_000, isBacklog: true });
			expect(await resultOf(device)).toEqual({ ...NO_SAMPLES, stored: 20_000 });
			expect(await storedValues(sensor)).toEqual(numbers(20_000));
		}));

	it("loses only the samples that the server rejects", () =>
		withEachTransport(async (transport) => {
			const sensor = `invalid-${transport}`;
			const at = Date.now() - 10_000;
			const values = numbers(600).map((n) => (n % 100 === 7 ? "fast" : 60 + (n % 50)));
			const samples = values.map((value, n) => ({ attribute: "heartrate", value, at: at + 10 * n }));
			const device = await start("record", { transport, sensor, samples });
			expect(await resultOf(device)).toEqual({ ...NO_SAMPLES, stored: 594, rejected: 6 });
			expect(device.output).toMatch(/fast.*\(invalid_batch\)/);
			expect(await storedValues(sensor, "heartrate")).toEqual(values.filter((value) => value !== "fast"));
		}));

	it("sends only events during a pause, and reports what its buffer could not hold", async () => {
		await setLoad("critical");
		onTestFinished(async () => void (await setLoad("normal")));
		await withEachTransport(async (transport) => {
			const sensor = `paused-${transport}`;
			const at = Date.now() - 1_000;
			const levels = numbers(25).map((value) => ({ attribute: "level", value, at: at + value }));
			const samples = [...levels, { attribute: "button", value: 1, event: "press", at }];
			const device = await start("record", { transport, sensor, samples, buffer: 10 });
			await waitForState(device, /paused/);
			await expect.poll(() => storedValues(sensor, "button"), WITHIN).toHaveLength(1);
			expect(await storedValues(sensor)).toEqual([]);
			await start("watch", { transport, sensor });
			expect(await resultOf(device)).toEqual({ ...NO_SAMPLES, stored: 10, dropped: 16 });
			expect(await storedValues(sensor)).toEqual(numbers(9, 16));
			expect((await host.ok("GET", `/api/sensors/${sensor}`)).sensor.dropped.samples).toBe(16);
		});
	});

	it("follows the batch windows for no viewer, a viewer and a focused viewer", () =>
		withEachTransport(async (transport) => {
			const sensor = `paced-${transport}`;
			// At this rate, the samples of the longest window fit in one batch.
			const device = await start("count", { transport, sensor, count: 100_000, rate: 50 });
			async function expectWindow(state: RegExp, batches: number): Promise<void> {
				await waitForState(device, state);
				const windowMs = Number(/\d+/.exec(linesOf(device).at(-1).state));
				await waitForNextBatch(sensor);
				const before = await storedBatches(sensor);
				await sleep(batches * windowMs + windowMs / 2); // The period in which batches are counted.
				const sent = (await storedBatches(sensor)) - before;
				const label = `${transport}: ${sent} batches in ${batches} windows of ${windowMs} ms`;
				// The margins allow for a busy machine, and still separate the three windows.
				expect(sent, label).toBeGreaterThan(0.55 * batches);
				expect(sent, label).toBeLessThanOrEqual(1.3 * batches + 1);
			}
			await expectWindow(/^every 5000 ms/, 2);
			await start("watch", { transport, sensor });
			await expectWindow(/^every [25]00 ms/, 15);
			await start("watch", { transport, sensor, isFocused: true });
			await expectWindow(/^every (100|\d\d) ms/, 40);
		}));

	it("replaces a connection that has fallen silent", () =>
		withEachTransport(async (transport) => {
			const sensor = `silent-${transport}`;
			let plan = LOST_REPLIES;
			const { proxy, url } = await openProxy({ plan: () => plan });
			const device = await start("count", { transport, url, sensor, count: 500 });
			await expect.poll(() => storedBatches(sensor), WITHIN).toBeGreaterThan(0);
			plan = {};
			// These connections never recover, so only new ones can deliver the rest.
			for (const connection of proxy.connections) connection.hold();
			expect(await resultOf(device)).toEqual({ ...NO_SAMPLES, stored: 500 });
			expect(device.output).toContain("The server does not respond");
			expect(await storedValues(sensor)).toEqual(numbers(500));
		}));

	it("stores every sample once across a SIGKILL of the database, and keeps a connection for over a minute", async () => {
		const count = 900;
		const sensors = ["eventStream", "webSocket"].map((transport) => ({
			transport,
			sensor: `long-${transport}`,
		}));
		const viewers = await Promise.all(sensors.map((options) => start("watch", options)));
		const devices = await Promise.all(
			sensors.map((options) => start("count", { ...options, count, rate: 13 })),
		);
		for (const { sensor } of sensors) await waitForNextBatch(sensor);
		await rig.killDatabase();
		await rig.healthy();
		for (const [n, { sensor }] of sensors.entries()) {
			expect((await exitOf(devices[n]!, 150_000)).code, devices[n]!.output).toBe(0);
			expect(linesOf(devices[n]!).at(-1)).toEqual({ ...NO_SAMPLES, stored: count });
			expect(await storedValues(sensor)).toEqual(numbers(count));
			// The run outlasts the idle timeouts of the server and of URLSession, which are both 60 s.
			expect(viewers[n]!.output).not.toContain("disconnected");
			await expect.poll(() => linesOf(viewers[n]!).at(-1).value, WITHIN).toBe(count - 1);
		}
	});

	it("stores every sample once, and keeps watching, across lost replies and a SIGKILL of the server", async () => {
		const count = 2_000;
		const room = await host.room();
		const runs: { sensor: string; device: LaunchedProcess; viewer: LaunchedProcess }[] = [];
		await withEachTransport(async (transport) => {
			const sensor = `killed-${transport}`;
			const { proxy, url } = await openProxy();
			const viewer = await start("watch", { transport, sensor, token: operator.token });
			const guest = { token: null, guest: "Gil", room: room.code };
			const device = await start("count", { ...guest, transport, url, sensor, count });
			runs.push({ sensor, device, viewer });
			await expect.poll(() => linesOf(viewer).length, WITHIN).toBeGreaterThan(50);
			for (const connection of proxy.connections) connection.toClient.hold();
			await sleep(1_500); // Several windows, so that the server stores a batch whose reply is lost.
			for (const connection of proxy.connections) connection.reset();
			await waitForState(device, /^every.*\((disconnected|rejected)\)/);
			await waitForNextBatch(sensor);
		});
		await rig.killServer();
		for (const { sensor } of runs) expect((await storedValues(sensor)).length).toBeLessThan(count);
		await rig.start();
		for (const { device, sensor, viewer } of runs) {
			expect(await resultOf(device), device.output).toEqual({ ...NO_SAMPLES, stored: count });
			expect(await storedValues(sensor)).toEqual(numbers(count));
			await expect.poll(() => linesOf(viewer).at(-1).value, WITHIN).toBe(count - 1);
			const seen = linesOf(viewer);
			const steps = seen.slice(1).map(({ gap, value }, n) => ({ gap, step: value - seen[n].value }));
			expect(steps.filter(({ gap, step }) => step < 1 || (step > 1 && gap === null))).toEqual([]);
			// On Linux, a WebSocket also reconnects for the large frame with the device's backlog.
			const splitFrames = sensor.endsWith("webSocket")
				? viewer.output.split("malformed_frame").length - 1
				: 0;
			const reconnects = steps.filter(({ gap }) => gap === "reconnected").length;
			expect(reconnects, sensor).toBeGreaterThanOrEqual(1);
			expect(reconnects, viewer.output.match(/disconnected: .*/g)?.join("\n")).toBeLessThanOrEqual(
				1 + splitFrames,
			);
		}
	});
});
