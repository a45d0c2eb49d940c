import { type ChildProcess, spawn } from "node:child_process";
import path from "node:path";
import type { Duplex } from "node:stream";
import { frame, type OpenLink } from "@sensocto/peer";
import type { Scope } from "@sensocto/supervision";
import { ownCodeOptions } from "../../../infrastructure/own-code.ts";
import {
	type EndpointHealth,
	type EndpointReady,
	type EndpointStart,
	type LinkOrigin,
	type LinkTarget,
	linkMessageBody,
	MESSAGE,
	messageReader,
	toJson,
} from "./endpoint-messages.ts";
import { ProcessLink } from "./process-link.ts";

/** The program is next to this file and has the same extension, which is `.js` after compilation. */
const PROGRAM = path.join(import.meta.dirname, `endpoint-program${path.extname(import.meta.filename)}`);
/** Number of trailing characters of stderr that are retained to explain an exit. */
const ERROR_CHARACTERS = 1_000;

/** How the process exited. */
export interface EndpointExit {
	/** Exit code, or null if the process was killed by a signal. */
	readonly code: number | null;
	readonly reason: string;
}

/** Spawns a Node program with a pipe to this process on descriptor 3, and a file to hold open on descriptor 4. */
export type LaunchProgram = (program: string, lockFd: number) => ChildProcess;

export const launchProgram: LaunchProgram = (program, lockFd) =>
	spawn(process.execPath, [...(ownCodeOptions() ?? []), program], {
		// On Windows, a pending read blocks writes on a plain pipe. Elsewhere, "overlapped" is the same as "pipe".
		stdio: ["ignore", "ignore", "pipe", "overlapped", lockFd],
		// Do not pass on the server's settings and secrets. Windows is the exception: programs cannot start there without
		// the system's environment variables.
		env: process.platform === "win32" ? process.env : { NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE },
	});

/** Dependencies of {@link EndpointProcess}. */
export interface EndpointContext {
	/** The scope that crashes if a link handler throws. */
	readonly scope: Scope;
	readonly launch: LaunchProgram;
	/** Descriptor of a file that the endpoint process holds open, so that it keeps the file's lock. */
	readonly lockFd: number;
	/** Returns the handler for incoming links of a protocol. */
	readonly accept: (protocol: string) => OpenLink | undefined;
}

/** One instance of the endpoint process, from its start to its exit. */
export class EndpointProcess {
	/** Resolves once peers can connect. Never resolves if the process exits first. */
	readonly ready: Promise<EndpointReady>;
	readonly ended: Promise<EndpointExit>;
	readonly #child: ChildProcess;
	readonly #pipe: Duplex;
	readonly #accept: (protocol: string) => OpenLink | undefined;
	readonly #links = new Map<number, ProcessLink>();
	readonly #connecting = new Map<
		number,
		{ readonly open: OpenLink; readonly resolve: () => void; readonly reject: (error: Error) => void }
	>();
	readonly #health: ((health: EndpointHealth) => void)[] = [];
	#onReady!: (ready: EndpointReady) => void;
	#lastNumber = -1;

	constructor(options: EndpointStart, { accept, lockFd, launch, scope }: EndpointContext) {
		const child = launch(PROGRAM, lockFd);
		this.#child = child;
		this.#pipe = child.stdio[3] as Duplex;
		this.#accept = accept;
		this.ready = new Promise((resolve) => {
			this.#onReady = resolve;
		});
		this.ended = this.#watch(child);
		const reader = messageReader((type, body) => this.#receive(type, body));
		scope.listen(this.#pipe, "data", (piece: Buffer) => reader.push(piece));
		this.#pipe.on("error", () => {}); // The process has exited, which `ended` reports.
		this.#send(MESSAGE.start, toJson(options));
	}

	get pid(): number | undefined {
		return this.#child.pid;
	}

	/** @throws Error if the peer does not respond or the process exits */
	connect(target: LinkTarget, open: OpenLink): Promise<void> {
		this.#lastNumber += 2;
		const number = this.#lastNumber;
		return new Promise((resolve, reject) => {
			this.#connecting.set(number, { open, resolve, reject });
			this.#send(MESSAGE.connect, ...linkMessageBody(number, toJson(target)));
		});
	}

	/** Requests the health of the connections. Never resolves if the process exits first. */
	check(): Promise<EndpointHealth> {
		return new Promise((resolve) => {
			this.#health.push(resolve);
			this.#send(MESSAGE.check);
		});
	}

	/** Stops the process. Its peers are notified immediately. */
	async stop(): Promise<void> {
		this.#pipe.destroy();
		await this.ended;
	}

	readonly #send = (type: number, ...body: Uint8Array[]): void => {
		if (this.#pipe.writable) this.#pipe.write(frame(type, ...body));
	};

	#receive(type: number, body: Buffer): void {
		if (type === MESSAGE.ready) return this.#onReady(JSON.parse(body.toString()));
		if (type === MESSAGE.health) return this.#health.shift()?.(JSON.parse(body.toString()));
		const number = body.readUInt32BE();
		if (type === MESSAGE.opened) return this.#opened(number, JSON.parse(body.toString("utf8", 4)));
		const link = this.#links.get(number);
		if (type === MESSAGE.data) link?.received(body.subarray(4));
		else if (type === MESSAGE.taken) link?.taken(body.readUInt32BE(4));
		else if (type === MESSAGE.closed) this.#closed(number, body.toString("utf8", 4));
	}

	#opened(number: number, origin: LinkOrigin): void {
		const connecting = this.#connecting.get(number);
		this.#connecting.delete(number);
		const link = new ProcessLink(number, origin, connecting !== undefined, this.#send);
		const open = connecting?.open ?? this.#accept(origin.protocol);
		if (open === undefined) return link.close("nobody takes this");
		this.#links.set(number, link);
		link.listen(open(link));
		connecting?.resolve();
	}

	#closed(number: number, reason: string): void {
		this.#links.get(number)?.closed(reason);
		this.#links.delete(number);
		this.#connecting.get(number)?.reject(new Error(reason));
		this.#connecting.delete(number);
	}

	#watch(child: ChildProcess): Promise<EndpointExit> {
		let stderrTail = "";
		child.stderr?.setEncoding("utf8").on("data", (text: string) => {
			stderrTail = (stderrTail + text).slice(-ERROR_CHARACTERS);
		});
		return new Promise((resolve) => {
			const end = (code: number | null, how: string) => {
				for (const number of [...this.#links.keys(), ...this.#connecting.keys()])
					this.#closed(number, "the endpoint has ended");
				resolve({ code, reason: stderrTail.trim() === "" ? how : `${how}: ${stderrTail.trim()}` });
			};
			child.once("error", ({ message }) => end(null, message));
			child.once("close", (code, signal) =>
				end(code, signal === null ? `exited with code ${code}` : `terminated by ${signal}`),
			);
		});
	}
}
