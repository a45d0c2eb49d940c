import { randomBytes, timingSafeEqual } from "node:crypto";
import { once } from "node:events";
import { mkdir, readFile, rm, writeFile } from "node:fs/promises";
import { connect, createServer, type Socket } from "node:net";
import path from "node:path";
import { text } from "node:stream/consumers";
import { localAddress } from "../infrastructure/database/embedded/launch-lock.ts";
import { unlessMissing } from "../infrastructure/unless-missing.ts";

/** The file in `DATA_DIR` with the socket's address and secret. Only the server's account can read it. */
const FILE = "control.json";
/** Timeout for a client to send the secret, in ms. */
const SECRET_TIMEOUT_MS = 5_000;
const MAX_CLIENTS = 16;

/** The server's response to a reload request. */
export type ReloadResult =
	| { readonly ok: true; readonly version: string; readonly ms: number }
	| { readonly ok: false; readonly message: string };

interface ControlFile {
	readonly address: string;
	readonly secret: string;
}

/**
 * Accepts reload requests on a local socket until this process exits. A request consists of the secret.
 *
 * A signal would not do: it has no response, and Windows has no free one.
 *
 * @param reload receives a function that sends the response, and resolves when it is sent
 */
export async function listenForReloads(
	dataDir: string,
	reload: (respond: (result: ReloadResult) => Promise<void>) => void,
): Promise<void> {
	const address = localAddress(randomBytes(16).toString("hex"));
	const secret = randomBytes(32).toString("hex");
	const accept = (socket: Socket): void => {
		socket.on("error", () => socket.destroy());
		socket.setTimeout(SECRET_TIMEOUT_MS, () => socket.destroy());
		socket.once("data", (given: Buffer) => {
			if (given.length !== secret.length || !timingSafeEqual(given, Buffer.from(secret))) {
				socket.destroy();
				return;
			}
			socket.setTimeout(0);
			reload((result) => new Promise((resolve) => socket.end(JSON.stringify(result), resolve)));
		});
	};
	const server = createServer(accept).unref();
	server.maxConnections = MAX_CLIENTS;
	await once(server.listen(address), "listening");
	const file = path.join(dataDir, FILE);
	await mkdir(dataDir, { recursive: true, mode: 0o700 });
	// The mode applies only to a new file.
	await rm(file, { force: true });
	await writeFile(file, JSON.stringify({ address, secret } satisfies ControlFile), {
		mode: 0o600,
		flag: "wx",
	});
	process.once("exit", () => server.close());
}

/**
 * Asks the server that uses `dataDir` to reload, and waits for the result.
 *
 * @returns undefined if no server is listening
 */
export async function requestReload(dataDir: string): Promise<ReloadResult | undefined> {
	const server = await connectToServer(dataDir);
	if (server === undefined) return undefined;
	const { secret, socket } = server;
	socket.write(secret);
	const response = await text(socket).catch(() => "");
	if (response === "") return { ok: false, message: "The server exited during the reload. See its log." };
	return JSON.parse(response) as ReloadResult;
}

/** Returns whether a server on this machine uses `dataDir`. It does not need the database. */
export async function isServerRunning(dataDir: string): Promise<boolean> {
	const server = await connectToServer(dataDir).catch((error: unknown) => {
		// A power cut has damaged the file.
		if (error instanceof SyntaxError) return undefined;
		throw error;
	});
	server?.socket.destroy();
	return server !== undefined;
}

async function connectToServer(dataDir: string): Promise<{ socket: Socket; secret: string } | undefined> {
	const content = await unlessMissing(readFile(path.join(dataDir, FILE), "utf8"));
	if (!content) return undefined;
	const { address, secret } = JSON.parse(content) as ControlFile;
	const socket = connect(address);
	try {
		await once(socket, "connect");
	} catch (error) {
		const { code } = error as NodeJS.ErrnoException;
		if (code === "ECONNREFUSED" || code === "ENOENT") return undefined;
		throw error;
	}
	return { socket, secret };
}
