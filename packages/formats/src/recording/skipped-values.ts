import { phrase } from "@sensocto/protocol";
import type { Reading } from "./recording.ts";

/** Counts the invalid lines and values of a text file. Reports the first one and the total. */
export class SkippedValues {
	readonly #file: string;
	readonly #reading: Reading;
	#count = 0;

	constructor(file: string, reading: Reading) {
		this.#file = file;
		this.#reading = reading;
	}

	/** Counts a non-numeric value of `signal`. If `signal` is omitted, counts a line that has no valid time. */
	add(line: number, text: string, signal?: string): void {
		if (this.#count++ > 0) return;
		const [file, excerpt] = [this.#file, text.slice(0, 60)];
		this.#reading.note(
			"value_unreadable",
			signal === undefined
				? phrase`${file}, line ${line}: "${excerpt}" has no valid time and was skipped.`
				: phrase`${file}, line ${line}: "${excerpt}" is not a number (${signal}) and was skipped.`,
		);
	}

	end(): void {
		if (this.#count > 1)
			this.#reading.note(
				"value_unreadable",
				phrase`${this.#file}: ${this.#count} cells could not be read and were skipped.`,
			);
	}
}
