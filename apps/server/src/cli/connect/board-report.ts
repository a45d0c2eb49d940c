import type { BoardOutput, BoardSignal, BoardStream } from "@sensocto/boards";
import { BoundedMap } from "@sensocto/protocol";
import type { BoardInput } from "./board-input.ts";

/** A board can print thousands of lines per second, so only so many messages are shown in this time. */
const MESSAGES = { count: 50, perMs: 10_000 } as const;

/** Number of recent messages that are not shown again. */
const REMEMBERED = 200;

const NOISE = ["wrong_baud_rate", "binary_data"];

/** Prints a board's messages, signals and problems. The reader has removed the control characters from its text. */
export class BoardReport {
	readonly #input: Pick<BoardInput, "isSearching">;
	readonly #messages = new BoundedMap<string, true>(REMEMBERED);
	readonly #signals = new Map<string, string>();
	#window = { startMs: 0, count: 0 };
	#hasLines = false;

	constructor(input: Pick<BoardInput, "isSearching">) {
		this.#input = input;
	}

	/** Explains why no signal has been found, or is undefined if one has. */
	get missingSignals(): string | undefined {
		if (this.#signals.size > 0) return undefined;
		return this.#hasLines
			? "No signal has been found. A number becomes a signal once it has been printed three times after the same words."
			: "No line has arrived. Check that the sketch prints its readings with Serial.println.";
	}

	show(
		{ hasNewSignals, lines, problems }: BoardOutput,
		board: Pick<BoardStream, "isNoisy" | "signals">,
	): void {
		this.#hasLines ||= lines.length > 0;
		for (const { isMessage, text } of lines) if (isMessage && !board.isNoisy) this.#showMessage(text);
		if (hasNewSignals) for (const signal of board.signals) this.#showSignal(signal);
		for (const { code, message } of problems)
			if (!(this.#input.isSearching && NOISE.includes(code))) console.error(message);
	}

	#showMessage(text: string): void {
		if (text.trim() === "" || this.#messages.has(text)) return;
		if (Date.now() - this.#window.startMs > MESSAGES.perMs) this.#window = { startMs: Date.now(), count: 0 };
		if (++this.#window.count === MESSAGES.count + 1) console.log("Some messages are not shown.");
		if (this.#window.count > MESSAGES.count) return;
		this.#messages.set(text, true);
		// The mark keeps a board's text from passing as the command's own.
		console.log(`> ${text}`);
	}

	#showSignal({ field, name, role, unit }: BoardSignal): void {
		const note = { signal: "", time: ", used as the time", ignored: ", not stored" }[role];
		const text = `${name}${unit === null ? "" : ` (${unit})`}${note}`;
		const before = this.#signals.get(field);
		if (text !== before) console.log(`${before === undefined ? "Found" : "Changed"}: ${text}`);
		this.#signals.set(field, text);
	}
}
