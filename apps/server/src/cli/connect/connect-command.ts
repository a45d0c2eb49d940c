import { parseArgs } from "node:util";
import { BoardStream } from "@sensocto/boards";
import { SensoctoSocket } from "@sensocto/client";
import { isEntityId } from "@sensocto/protocol";
import { type BoardInput, standardInput } from "./board-input.ts";
import { BoardReport } from "./board-report.ts";
import { SerialInput } from "./serial-input.ts";
import { countOf, explained, followDelivery, reachServer } from "./server-link.ts";

const USAGE = "Usage: sensocto connect [PORT | -] [--sensor ID] [--baud RATE] [--url URL] [--token T]";

/** Time after which a board without signals gets a hint, in ms. */
const HINT_MS = 15_000;

/** One Ctrl+C arrives twice within this time in ms: from the terminal, and from the launcher. */
const ECHO_MS = 500;

/** `sensocto connect [PORT]`: streams the lines of a serial port or of standard input. Returns the exit code. */
export async function connectCommand(args: readonly string[]): Promise<number> {
	const text = { type: "string" } as const;
	const { positionals, values } = parseArgs({
		args: [...args],
		allowPositionals: true,
		options: { sensor: text, baud: text, url: text, token: text },
	});
	const mistake = findMistake(positionals, values);
	if (mistake !== undefined) {
		console.error(`${mistake}\n${USAGE}`);
		return 64;
	}
	const [path] = positionals;
	const url = (values.url ?? `http://127.0.0.1:${process.env.PORT || 4000}`).replace(/\/+$/, "");
	const socket = new SensoctoSocket(url, { onError: (error) => console.error((error as Error).message) });
	const baudRate = values.baud === undefined ? undefined : Number(values.baud);
	const input = path === "-" ? standardInput : await SerialInput.open(path, baudRate);
	if (values.sensor === undefined && input.twin !== undefined) {
		await input.close?.();
		throw new Error(
			`The board on ${input.twin} has the same serial number, so both would feed the sensor ${input.sensorId}. Give each its own with --sensor ID.`,
		);
	}
	const sensorId = values.sensor ?? input.sensorId;
	const report = new BoardReport(input);
	const options = { sensorId, sensorName: sensorId, connectorType: "cli", bearerToken: values.token };
	const link = { baudRate: () => baudRate, send: (line: Uint8Array) => input.send(line) };
	const board: BoardStream = new BoardStream(socket, { ...options, ...link }, (output) =>
		report.show(output, board),
	);
	try {
		await reachServer(socket, url);
		await board.open();
		if (values.sensor === undefined && board.isShared)
			throw new Error(
				`Another program is feeding the sensor ${sensorId}. Give this board its own with --sensor ID, or pass --sensor ${sensorId} to share it.`,
			);
		console.log(
			`View the signals at ${url.replace(/^ws/, "http")}/sensors/${encodeURIComponent(board.sensorId)}`,
		);
		await Promise.race([deliver(input, board, report), followDelivery(board.stream)]);
	} catch (error) {
		await input.close?.();
		const { pendingSamples } = board.stream;
		if (pendingSamples > 0) console.error(`The server has not confirmed ${countOf(pendingSamples)}.`);
		throw explained(error);
	}
	await board.close();
	await socket.close();
	return summarize(board, report);
}

function findMistake(
	ports: readonly string[],
	{ baud, sensor }: { baud?: string | undefined; sensor?: string | undefined },
): string | undefined {
	if (ports.length > 1) return "Name only one port. Run the command once for each board.";
	if (baud !== undefined && !/^[1-9]\d{1,7}$/.test(baud)) return "--baud must be a rate such as 9600.";
	if (baud !== undefined && ports[0] === "-") return "--baud applies only to a serial port.";
	if (sensor !== undefined && !isEntityId(sensor))
		return "--sensor must have 1 to 255 bytes, and no control characters.";
	return undefined;
}

/** Streams the input until it ends or the user stops it, and waits until the server has stored the rest. */
async function deliver(input: BoardInput, board: BoardStream, report: BoardReport): Promise<void> {
	const stop = new AbortController();
	let stoppedAtMs = Number.POSITIVE_INFINITY;
	const interrupt = (): void => {
		if (Date.now() - stoppedAtMs > ECHO_MS) {
			console.error(`Stopped. The server has not confirmed ${countOf(board.stream.pendingSamples)}.`);
			process.exit(1);
		}
		stoppedAtMs = Math.min(stoppedAtMs, Date.now());
		stop.abort();
	};
	for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, interrupt);
	// A closed terminal or pipe must not end the process while samples are unsent.
	for (const output of [process.stdout, process.stderr]) output.on("error", () => {});
	const hint = setTimeout(() => report.missingSignals && console.error(report.missingSignals), HINT_MS);
	await input.feed(board, stop.signal);
	clearTimeout(hint);
	await input.close?.();
	stoppedAtMs = Math.min(stoppedAtMs, Date.now());
	board.interrupt();
	const { channel, pendingSamples } = board.stream;
	if (channel.state !== "joined" && pendingSamples > 0)
		console.error(
			`Waiting for the server to store ${countOf(pendingSamples)}. Press Ctrl+C to discard them.`,
		);
	await board.finish();
}

function summarize({ stream }: BoardStream, { missingSignals }: BoardReport): number {
	const { liveOnlySamples, lostSamples, storedSamples } = stream;
	if (missingSignals === undefined) console.log(`Stored ${countOf(storedSamples)}.`);
	else console.error(missingSignals);
	if (liveOnlySamples > 0)
		console.log(`The sensor's history was turned off for ${countOf(liveOnlySamples)}.`);
	if (lostSamples > 0) console.error(`${countOf(lostSamples)} could not be stored.`);
	return missingSignals === undefined && lostSamples === 0 ? 0 : 1;
}
