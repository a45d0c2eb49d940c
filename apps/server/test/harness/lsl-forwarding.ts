// Runs a server, LSL outlets and `sensocto-lsl`. `python-lsl.extended.test.ts` starts this program in network and process
// namespaces of its own, because liblsl listens on all interfaces. Everything that it starts ends with it.
import assert from "node:assert/strict";
import { appendFileSync, writeFileSync, writeSync } from "node:fs";
import { networkInterfaces } from "node:os";
import path from "node:path";
import { launchProcess, SeededRng, waitUntil } from "@sensocto/testkit";
import { TestServer } from "../launch-server.ts";
import { installPythonPackage } from "./python-package.ts";

assert.deepEqual(
	Object.keys(networkInterfaces()),
	["lo"],
	"this program must run in an empty network namespace",
);

/** A time in Unix ms, followed by one value per channel. */
type Row = readonly [number, ...(number | string | null)[]];

const [python, directory] = process.argv.slice(2) as [string, string];
const site = await installPythonPackage(path.join(directory, "python"));
const WAIT_MS = 60_000;
/** Allowed error of a time, in ms. It covers LSL's clock measurement on a busy machine. */
const CLOCK_ERROR_MS = 15;
const START = Date.now() - 60_000;

const commands = path.join(directory, "commands.jsonl");
const env = { LSLAPICFG: path.join(directory, "lsl_api.cfg"), PYTHONPATH: site, no_proxy: "127.0.0.1" };
writeFileSync(commands, "");
writeFileSync(
	env.LSLAPICFG,
	"[ports]\nIPv6 = disable\n[multicast]\nResolveScope = machine\n[lab]\nKnownPeers = {127.0.0.1}\n[log]\nlevel = -3\n",
);

const command = (name: string, args: object) => appendFileSync(commands, `${JSON.stringify([name, args])}\n`);
const push = (key: string, samples: readonly Row[]) => command("push", { key, samples });
const open = (name: string, type: string, rate: number, format: string, channels: object[], key = name) =>
	command("open", { key, name, type, rate, format, channels });

let server = await TestServer.launch({ DATA_DIR: directory });
// The outlets' clock is a day ahead, as on another computer.
const outlets = await launchProcess(
	"unshare",
	[
		"--time",
		"--monotonic",
		"86400",
		"--kill-child",
		python,
		path.join(import.meta.dirname, "lsl-outlets.py"),
		commands,
	],
	{ env },
);
const launch = (...args: string[]) =>
	launchProcess(python, ["-u", path.join(site, "bin/sensocto-lsl"), "--url", server.url, ...args], { env });
const forwarder = await launch("Amp", "Stimuli", "Triggers", "Cap");
process.on("exit", () => writeSync(1, forwarder.output + outlets.output));

/** Waits for an attribute's samples, compares them with a channel of `rows`, and returns their times. */
async function expectStored(sensor: string, attribute: string, rows: readonly Row[], channel = 1) {
	const { dt, t0, v } = await waitUntil(
		async () => {
			const history = await server.history(sensor, attribute);
			return history !== undefined && history.samples >= rows.length && history;
		},
		{ timeoutMs: WAIT_MS, what: `${rows.length} samples of ${sensor}/${attribute}` },
	);
	assert.deepEqual(
		v,
		rows.map((row) => row[channel]),
	);
	const error = Math.max(...rows.map(([time], n) => Math.abs(t0 + dt[n]! - time)));
	assert.ok(error <= CLOCK_ERROR_MS, `a time of ${sensor}/${attribute} is wrong by ${error} ms`);
	return dt;
}

async function attributesOf(sensor: string) {
	const { attributes } = (await server.sensor(sensor))!;
	return attributes.map((a) => [a.attribute_id, a.display_name, a.attribute_type, a.unit, a.sampling_rate]);
}

const [AMP, STIMULI] = ["lsl-Amp-EEG-lab", "lsl-Stimuli-Markers-lab"];
const rng = new SeededRng(1);
/** Two seconds at 250 Hz. */
const ampRows = (fromMs: number) =>
	Array.from(
		{ length: 500 },
		(_, n): Row => [START + fromMs + 4 * n, n / 4, -n - 1, n === 7 ? null : 1 + n / 3],
	);
/** Shifts each packet of ten samples by up to 10 ms, so that some packets overlap. */
function jittered(rows: readonly Row[]): Row[] {
	let shift = 0;
	return rows.map(([time, ...values], n) => {
		if (n % 10 === 0) shift = 20 * rng.next() - 10;
		return [time + shift, ...values];
	});
}

// Two parts with a gap between them, markers, and a stream that was not selected.
const ampChannels = [
	{ label: "C3", unit: "microvolts" },
	{ label: "Chest lead", type: "ECG", unit: "millivolts" },
	{ label: "gravity", type: "AUX", unit: "g" },
];
const amp = [...ampRows(0), ...ampRows(5_000)];
const markers: Row[] = ["rest", "1", "--", "Größe ✓"].map((text, n) => [START + 137 * n * n, text]);
open("Amp", "EEG", 250, "double64", ampChannels);
open("Stimuli", "Markers", 0, "string", [{}]);
open("Private", "EEG", 250, "float32", [{}]);
push("Amp", jittered(amp));
push("Stimuli", [[START, "x".repeat(300_000)], ...markers]);
const times = await expectStored(AMP, "C3", amp);
const unevenSteps = times.slice(1).flatMap((time, n) => (Math.abs(time - times[n]! - 4) > 1 ? [n] : []));
assert.deepEqual(unevenSteps, [499], "only the gap interrupts the even times");
await expectStored(STIMULI, "Markers", markers);
assert.deepEqual((await attributesOf(AMP)).slice(0, 3), [
	["C3", "C3", "eeg", "µV", 250],
	["Chest_lead", "Chest lead", "ecg", "mV", 250],
	["gravity", "gravity", "other_number", "g", 250],
]);
await forwarder.waitForOutput(/Stimuli-Markers-lab: skipped a text: .* the limit is/, WAIT_MS);
await forwarder.waitForOutput(/waiting: no stream is named .*'Triggers'/, WAIT_MS);
assert.equal(await server.sensor("lsl-Private-EEG-lab"), undefined);

// The list, a missing stream, and two streams on one sensor.
const [list, absent, joined] = await Promise.all([
	launch(),
	launch("Ampp", "--wait", "2"),
	launch("Belt", "Cues", "--sensor", "p01"),
]);
assert.equal((await list.exited).code, 0, list.output);
assert.match(list.output, /^NAME +TYPE +CHANNELS +HZ +SOURCE +HOST\nAmp +EEG +3 +250 +lab .*\nPrivate /m);
assert.equal((await absent.exited).code, 1);
assert.match(absent.output, /sensocto-lsl: no stream is named 'Ampp' \(found: 'Amp', 'Private', 'Stimuli'\)/);
const belt = [0, 100, 200].map((ms): Row => [START + ms, ms]);
open("Cues", "Markers", 0, "string", [{}]);
open("Belt", "Respiration", 10, "int32", [{ label: "chest" }]);
push("Cues", markers);
push("Belt", belt);
await expectStored("p01", "Cues_Markers", markers);
await expectStored("p01", "chest", belt);
joined.kill("SIGTERM");
assert.deepEqual(await joined.exited, { code: 0, signal: null }, joined.output);

// While the server is down, one stream continues and ends, and others appear.
await server.process.stop();
const triggers: Row[] = [0, 255, 3].map((code, n) => [START + 700 * n * n, code]);
const cap = [0, 10].map((ms): Row => [START + ms, ...Array.from({ length: 260 }, (_, n) => n + ms)]);
amp.push(...ampRows(10_000));
push("Amp", amp.slice(-500));
open("Triggers", "Markers", 0, "int32", [{}]);
open("Cap", "EEG", 100, "float32", Array(260).fill({ label: "E" }));
open("Stimuli", "Markers", 0, "string", [{}], "duplicate");
push("Triggers", triggers);
push("Cap", cap);
await forwarder.waitForOutput(/Stimuli-Markers-lab: skipped, a duplicate/, WAIT_MS);
await forwarder.waitForOutput(/Cap-EEG-lab: forwarding/, WAIT_MS);
command("close", { key: "Amp" });
server = await TestServer.launch({ DATA_DIR: directory, PORT: String(server.port) });

// The stream restarts with another channel, and feeds the same sensor.
const restarted = ampRows(20_000).map((row): Row => [...row, 5]);
open("Amp", "EEG", 250, "double64", [...ampChannels, { label: "C4" }]);
push("Amp", restarted);
for (const [index, attribute] of ["C3", "Chest_lead", "gravity"].entries())
	await expectStored(AMP, attribute, [...amp, ...restarted], index + 1);
await expectStored(AMP, "C4", restarted, 4);

// The outlets' program crashes, and the user presses Ctrl+C.
outlets.kill();
await forwarder.waitForOutput(/Triggers-Markers-lab: the stream ended/, WAIT_MS);
forwarder.kill("SIGINT");
assert.deepEqual(await forwarder.exited, { code: 0, signal: null });
assert.match(forwarder.output, /Amp-EEG-lab: 4500 values stored, 0 skipped/);
await expectStored("lsl-Triggers-Markers-lab", "Markers", triggers);
await expectStored("lsl-Cap-EEG-lab", "E", cap);
await expectStored("lsl-Cap-EEG-lab-2", "E_260", cap, 260);
await expectStored(STIMULI, "Markers", markers);
await server.process.stop();
process.exit(0);
