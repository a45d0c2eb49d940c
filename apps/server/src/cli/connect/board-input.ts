import { addAbortSignal } from "node:stream";
import { finished } from "node:stream/promises";
import type { BoardStream } from "@sensocto/boards";
import { readInBursts } from "./in-bursts.ts";

/** A source of a board's output. */
export interface BoardInput {
	/** The sensor's ID, unless the user chooses one. */
	readonly sensorId: string;
	/** The port of another board that would get the same sensor. */
	readonly twin?: string | undefined;
	/** The rate that the user has chosen for a serial port. */
	readonly chosenRate?: number | undefined;
	/** Whether unreadable input is expected, because other baud rates remain to be tried. */
	readonly isSearching?: boolean;
	/** Passes the input to a board's stream until it ends or `stop` aborts. */
	feed(board: BoardStream, stop: AbortSignal): Promise<void>;
	/** Writes a command's line to the board. */
	send(line: Uint8Array): Promise<void>;
	close?(): Promise<void>;
}

/** A pipe is paused above this number of unsent samples, because a file is read faster than it is stored. */
const MAX_PENDING = 50_000;

/** The output of another program. */
export const standardInput: BoardInput = {
	sensorId: "board",
	send: () => Promise.reject(new Error("The board is read through a pipe, which carries no commands.")),
	async feed(board, stop) {
		const { stream } = board;
		const isBusy = (): boolean => stream.channel.state === "joined" && stream.pendingSamples > MAX_PENDING;
		readInBursts(process.stdin, (bytes) => board.write(bytes), isBusy);
		try {
			await finished(addAbortSignal(stop, process.stdin), { writable: false });
		} catch (error) {
			if (!stop.aborted) throw error;
		}
	},
};
