import { applyColumn, type Recipe } from "@sensocto/formats";
import {
	attributeIdOf,
	type BoardValue,
	type FoundValue,
	isStatedDate,
	type Line,
	LineSplitter,
	printable,
	SignalFinder,
} from "@sensocto/formats/boards";
import { findAttributeType, OTHER_NUMBER } from "@sensocto/protocol";
import { type BoardProblem, problemOf } from "./problems.ts";
import { BoardClock, type Tick } from "./times/board-clock.ts";
import { SampleTimer } from "./times/sample-timer.ts";

/** A signal that the board has printed, as the recipe describes it. */
export interface BoardSignal {
	/** Its key in the recipe's columns. */
	readonly field: string;
	readonly attributeId: string;
	readonly name: string;
	readonly unit: string | null;
	readonly type: string;
	/** Null until it has been measured. */
	readonly rateHz: number | null;
	/** Only a `signal` has samples. */
	readonly role: "signal" | "time" | "ignored";
}

/** One value of a signal, with its time in ms since 1970. */
export interface BoardSample {
	readonly field: string;
	readonly value: BoardValue;
	readonly timeMs: number;
}

/** The results of one step. */
export interface BoardOutput {
	/** Every line, without control characters. A message is a line that has added no value to a signal. */
	readonly lines: { readonly text: string; readonly isMessage: boolean }[];
	readonly samples: BoardSample[];
	/** The numbers that have just been read, in the recipe's scale. They follow as samples once their times are settled. */
	readonly arrivals: { readonly field: string; readonly value: number }[];
	/** Each problem is reported once, until the input is interrupted. */
	readonly problems: BoardProblem[];
	/** Whether a signal was found or corrected. */
	hasNewSignals: boolean;
}

/** Options of a {@link BoardReader}. */
export interface BoardReaderOptions {
	/** Returns the baud rate of the input, if it has one. It decides how unreadable input is explained. */
	readonly baudRate?: (() => number | undefined) | undefined;
}

/** Noise is reported after this time in ms, because some boards print their boot text at another rate. */
const NOISE_MS = 1_000;

const UNIT_MS = { ns: 1e-6, us: 1e-3, ms: 1, s: 1e3, min: 6e4, h: 3.6e6, d: 8.64e7 } as const;

/** The arrival of a line, and the latest reading of the board's counter. */
interface Moment {
	readonly arrivalMs: number;
	tick: Tick | undefined;
}

const tickOf = (stampMs: number, clock: BoardClock, arrivalMs: number): Tick =>
	isStatedDate(stampMs) ? { timeMs: () => stampMs, isDate: true } : clock.read(stampMs, 1, arrivalMs);

const emptyOutput = (): BoardOutput => ({
	lines: [],
	samples: [],
	arrivals: [],
	problems: [],
	hasNewSignals: false,
});

/**
 * Reads the text that a board prints. It has no timers, and the result does not depend on how bytes that arrive together
 * are divided into chunks.
 *
 * @example
 * const reader = new BoardReader();
 * port.on("data", (bytes) => show(reader.read(bytes, Date.now())));
 * setInterval(() => show(reader.advance(Date.now())), 50);
 */
export class BoardReader {
	readonly #options: BoardReaderOptions;
	readonly #splitter = new LineSplitter();
	readonly #finder = new SignalFinder<Moment>();
	readonly #columns = this.#finder.columns;
	readonly #clock = new BoardClock();
	/** The signals that the board has printed, by field. A signal whose values state their times has its own clock. */
	readonly #active = new Map<
		string,
		{ readonly timer: SampleTimer; readonly clock: BoardClock; last?: BoardValue }
	>();
	/** The printed number that would confirm a command, by field. */
	readonly #expected = new Map<string, number>();
	/** The fields whose samples do not wait, because one of them may confirm a command. */
	readonly #urgent = new Set<string>();
	readonly #reported = new Set<BoardProblem["code"]>();
	#output = emptyOutput();
	#tick: Tick | undefined;
	#noisySinceMs: number | undefined;

	constructor(options: BoardReaderOptions = {}) {
		this.#options = options;
	}

	/** The stored recipe, and the columns of the signals that have been found since. */
	get recipe(): Recipe {
		return this.#columns.recipe;
	}

	/** The signals that the board has printed, in their order. */
	get signals(): BoardSignal[] {
		return Array.from(this.#active, ([field, { timer }]) => {
			const column = this.#columns.columnOf(field);
			return {
				field,
				attributeId: attributeIdOf(field),
				name: printable(column.name ?? field),
				unit: column.unit ? printable(column.unit) : null,
				type: findAttributeType(column.type ?? "")?.type ?? OTHER_NUMBER.type,
				rateHz: timer.rateHz,
				role: this.#roleOf(field),
			};
		});
	}

	/** Whether the latest input is not text. */
	get isNoisy(): boolean {
		return this.#splitter.isNoisy;
	}

	/** Applies the sensor's recipe to the samples that have not been returned yet. */
	useRecipe(recipe: Recipe): void {
		const [before, timeBefore] = [JSON.stringify(this.signals), JSON.stringify(this.#columns.time)];
		this.#finder.useRecipe(recipe);
		if (JSON.stringify(this.signals) !== before) this.#output.hasNewSignals = true;
		if (JSON.stringify(this.#columns.time) !== timeBefore) this.#restartClock();
	}

	/** Makes {@link read} return a signal's samples immediately, once it has printed this number or changed. */
	expect(field: string, printed: number): void {
		this.#expected.set(field, printed);
	}

	/** Reads bytes. {@link advance} returns their samples later. */
	read(bytes: Uint8Array, arrivalMs: number): BoardOutput {
		for (const line of this.#splitter.push(bytes, arrivalMs)) this.#readLine(line, arrivalMs);
		if (this.#urgent.size > 0) this.#release(arrivalMs, false);
		this.#noisySinceMs = this.isNoisy ? (this.#noisySinceMs ?? arrivalMs) : undefined;
		return this.#take();
	}

	/** Returns the samples whose times are settled. Call it several times per second. */
	advance(nowMs: number): BoardOutput {
		if (nowMs - (this.#noisySinceMs ?? nowMs) >= NOISE_MS) this.#reportNoise();
		this.#release(nowMs, false);
		return this.#take();
	}

	/** Returns all remaining samples, because the input has ended or broken off. The next line counts as cut. */
	interrupt(nowMs: number): BoardOutput {
		if (this.isNoisy) this.#reportNoise();
		for (const line of this.#splitter.interrupt()) this.#readLine(line, nowMs);
		this.#hold(this.#finder.interrupt());
		this.#release(nowMs, true);
		this.#restartClock();
		this.#noisySinceMs = undefined;
		this.#reported.clear();
		return this.#take();
	}

	#readLine(line: Line, arrivalMs: number): void {
		if (line.state === "too long") this.#report("long_line");
		const moment = { arrivalMs, tick: this.#tick };
		const found = this.#finder.read(line, moment);
		const timeField = this.#columns.time?.fields?.[0];
		const counter = found.find((each) => each.field === timeField && each.moment === moment)?.value;
		if (typeof counter === "number") {
			this.#tick = this.#clock.read(counter, UNIT_MS[this.#columns.time?.unit ?? "ms"], arrivalMs);
			moment.tick = this.#tick;
		}
		this.#hold(found);
		this.#output.lines.push({ text: line.text, isMessage: !this.#finder.hasRead });
	}

	#hold(found: readonly FoundValue<Moment>[]): void {
		if (this.#finder.hasOverflowed) this.#report("too_many_labels");
		if (this.#finder.isFull) this.#report("too_many_signals");
		for (const { field, moment, stampMs, value } of found) {
			let signal = this.#active.get(field);
			if (signal === undefined) {
				signal = { timer: new SampleTimer(), clock: new BoardClock() };
				this.#active.set(field, signal);
				this.#output.hasNewSignals = true;
			}
			const tick = stampMs === undefined ? moment.tick : tickOf(stampMs, signal.clock, moment.arrivalMs);
			signal.timer.add(value, moment.arrivalMs, tick);
			if (typeof value === "number")
				this.#output.arrivals.push({
					field,
					value: applyColumn(this.#columns.columnOf(field)).number(value),
				});
			const isReport = value !== signal.last || value === this.#expected.get(field);
			if (isReport && this.#expected.delete(field)) this.#urgent.add(field);
			signal.last = value;
		}
	}

	#release(nowMs: number, isFinal: boolean): void {
		for (const [field, { timer }] of this.#active) {
			const samples = timer.release(nowMs, this.#urgent.delete(field) || isFinal);
			if (samples.length === 0 || this.#roleOf(field) !== "signal") continue;
			if (timer.hasGuessed) this.#report("no_pace");
			const column = applyColumn(this.#columns.columnOf(field));
			for (const { timeMs, value } of samples) {
				const converted = typeof value === "number" ? column.number(value) : value;
				const isMissing = typeof converted === "number" && !Number.isFinite(converted);
				this.#output.samples.push({ field, timeMs, value: isMissing ? null : converted });
			}
		}
	}

	#roleOf(field: string): BoardSignal["role"] {
		if (this.#columns.time?.fields?.[0] === field) return "time";
		return this.#columns.columnOf(field).skip ? "ignored" : "signal";
	}

	#restartClock(): void {
		this.#clock.restart();
		this.#tick = undefined;
	}

	#reportNoise(): void {
		this.#report(this.#options.baudRate?.() === undefined ? "binary_data" : "wrong_baud_rate");
	}

	#report(code: BoardProblem["code"]): void {
		if (!this.#reported.has(code)) this.#output.problems.push(problemOf(code));
		this.#reported.add(code);
	}

	#take(): BoardOutput {
		const output = this.#output;
		this.#output = emptyOutput();
		return output;
	}
}
