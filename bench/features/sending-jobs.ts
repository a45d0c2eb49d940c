import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import path from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { connectAsync } from "mqtt";
import { startMosquitto } from "../peers/peer.ts";
import { freePort, respondsOk, SubjectProcess } from "../subject-process.ts";
import { drift } from "./datasets.ts";
import type { Job, Prepare, Work } from "./job.ts";
import type { Rig } from "./rig.ts";

/** The server writes received samples to the database within this time, in ms. */
const FLUSH_MS = 1_200;

/** Sizes at the scale 1. */
const MESSAGES = 20_000;
const RECORDED_SAMPLES = 200_000;
const SENSORS = 5_000;
const BOARD = { linesPerSecond: 2_000, seconds: 10, writesPerSecond: 100, startMs: 2_000 };

/** The messages come from this many devices. */
const DEVICES = 50;

/** Adds the wait until the server has stored what the work has sent. */
const andStored = (work: Work): Work => ({ ...work, run: () => work.run().then(() => sleep(FLUSH_MS)) });

function messagesOf(rig: Rig): string[] {
	const rng = rig.rng("messages");
	const [soil, light] = [drift(rng, 35, 0.5), drift(rng, 900, 20)];
	return Array.from({ length: rig.scaled(MESSAGES) }, () =>
		JSON.stringify({
			moisture: Number(soil().toFixed(2)),
			lux: Math.round(light()),
			flow: rng.int(0, 40) / 10,
		}),
	);
}

function posting(rig: Rig, url: string): Work {
	const messages = messagesOf(rig);
	const run = async (): Promise<void> => {
		for (const [index, body] of messages.entries()) {
			const response = await fetch(`${url}/api/sensors/bed-${index % DEVICES}/data`, {
				method: "POST",
				body,
			});
			const text = await response.text();
			if (!response.ok) throw new Error(text);
		}
	};
	return { run };
}

const postingToNode: Prepare = async (rig) => {
	const port = await freePort();
	const args = [path.join(import.meta.dirname, "..", "peers", "http-log-server.ts"), rig.path("posts.log")];
	const peer = new SubjectProcess({
		command: process.execPath,
		args,
		cwd: rig.root,
		env: { PORT: String(port) },
	});
	rig.cleanup.defer(() => peer.stop());
	await peer.until(() => respondsOk(`http://127.0.0.1:${port}`), 20_000);
	return posting(rig, `http://127.0.0.1:${port}`);
};

/** Publishes at QoS 1, with up to 100 unacknowledged messages. */
function publishing(rig: Rig, port: number): Work {
	const messages = messagesOf(rig);
	const run = async (): Promise<void> => {
		const client = await connectAsync({ host: "127.0.0.1", port, reconnectPeriod: 0 });
		const publish = (message: string, index: number) =>
			client.publishAsync(`sensocto/pot-${index % DEVICES}`, message, { qos: 1 });
		for (let at = 0; at < messages.length; at += 100)
			await Promise.all(messages.slice(at, at + 100).map(publish));
		await client.endAsync();
	};
	return { run };
}

const publishingToMosquitto: Prepare = async (rig) => {
	const broker = await startMosquitto(rig.root);
	rig.cleanup.defer(() => broker.stop());
	return publishing(rig, broker.port);
};

function fromPython(task: string): Prepare {
	return async (rig) =>
		andStored(
			await rig.python.prepare(
				task,
				rig.url,
				rig.scaled(RECORDED_SAMPLES),
				rig.rng("samples").int(0, 2 ** 30),
			),
		);
}

/** Prints lines with six labelled numbers to a program, at the pace of a board. Returns their number. */
async function printTo(rig: Rig, command: string, args: readonly string[]): Promise<number> {
	const rng = rig.rng("board");
	const lineOf = (): string =>
		`${["a", "b", "c", "d", "e", "f"].map((name) => `${name}:${rng.normal(0, 40).toFixed(2)}`)}\n`;
	const lines = rig.scaled(BOARD.linesPerSecond * BOARD.seconds);
	const child = spawn(command, args, { cwd: rig.root, stdio: ["pipe", "ignore", "ignore"] });
	child.stdin.on("error", () => {}); // The exit status reports the cause.
	const print = async (): Promise<void> => {
		await sleep(BOARD.startMs);
		child.stdin.write("Ready\n"); // The first line is never stored, because it may be cut off.
		const startedAt = performance.now();
		for (let printed = 0; printed < lines;) {
			await sleep(1_000 / BOARD.writesPerSecond);
			const due = Math.ceil(lines * Math.min(1, (performance.now() - startedAt) / (1_000 * BOARD.seconds)));
			child.stdin.write(Array.from({ length: due - printed }, lineOf).join(""));
			printed = due;
		}
		child.stdin.end();
	};
	const [[status]] = await Promise.all([once(child, "exit"), print()]);
	if (status !== 0) throw new Error(`${command} has exited with ${status}`);
	return lines;
}

const connecting: Prepare = async (rig) => ({
	async run() {
		const sensor = `board-${rig.serial()}`;
		const args = ["apps/server/src/cli/sensocto.ts", "connect", "-", "--url", rig.url, "--sensor", sensor];
		const lines = await printTo(rig, process.execPath, args);
		const { samples } = await rig.json<{ samples: number }>(`/api/sensors/${sensor}/attributes/a/history`);
		if (samples !== lines) throw new Error(`${samples} of ${lines} lines are stored`);
	},
});

const loggingInPython: Prepare = async (rig) => {
	const script = path.join(import.meta.dirname, "..", "peers", "board-logger.py");
	return { run: () => printTo(rig, process.env.SCIPY_PYTHON ?? "python3", [script, rig.path("board.csv")]) };
};

/** Creates sensors with three signals each on an empty server. */
const creating: Prepare = async (rig) => {
	const rng = rig.rng("sensors");
	const lines = Array.from(
		{ length: rig.scaled(SENSORS) },
		(_, index) =>
			`meter,flat=${index} supply=${rng.int(50, 70)},return=${rng.int(30, 50)},flow=${rng.int(0, 900) / 10}`,
	);
	const run = async (): Promise<void> => {
		for (let at = 0; at < lines.length; at += 500)
			await rig.request("/write", {}, { method: "POST", body: lines.slice(at, at + 500).join("\n") });
	};
	return andStored({ reset: () => rig.replaceServer(), run });
};

const sensorList = async (rig: Rig): Promise<string> => (await rig.request("/api/sensors")).text();

const listing: Prepare = async (rig) => {
	const creation = await creating(rig);
	await creation.reset!();
	await creation.run();
	return { run: () => sensorList(rig) };
};

const encodingList: Prepare = async (rig) => {
	writeFileSync(rig.path("sensors.json"), await sensorList(rig));
	return rig.python.prepare("encode_json", rig.path("sensors.json"));
};

/** Devices, scripts and boards that send samples, and the list of their sensors. */
export const SENDING_JOBS: readonly Job[] = [
	{
		name: "HTTP posts",
		ours: async (rig) => andStored(posting(rig, rig.url)),
		peer: { name: "a Node server that appends to a file", prepare: postingToNode },
	},
	{
		name: "MQTT messages",
		ours: async (rig) => andStored(publishing(rig, rig.mqttPort)),
		peer: { name: "Mosquitto", prepare: publishingToMosquitto },
	},
	{
		name: "Python record()",
		ours: fromPython("client_record"),
		peer: { name: "line protocol", prepare: fromPython("post_lines"), usesServer: true },
	},
	{ name: "sensocto connect", ours: connecting, peer: { name: "a Python script", prepare: loggingInPython } },
	{ name: "creation of sensors", ours: creating },
	{ name: "list of sensors", ours: listing, peer: { name: "json.dumps", prepare: encodingList } },
];
