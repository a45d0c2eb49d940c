import {
	LIMITS,
	type Message,
	type PayloadProblem,
	parseJson,
	readFrame,
	SensoctoError,
	type SerializerVersion,
} from "@sensocto/protocol";
import { nextSlice, runInSlices } from "../../infrastructure/time-slice.ts";

/** Characters that are parsed or scanned in one step. */
const STEP = 32_768;

/** Maximum number of members of an object. A value of `LIMITS.payloadBytes` cannot have more distinct keys. */
const MAX_MEMBERS = 40_000;

/** Each level of large values is scanned again, so their depth must be limited. A frame adds a few levels to a value. */
const MAX_DEPTH = LIMITS.payloadDepth + 8;

const KEY = /^\s*("[^"\\]*(?:\\.[^"\\]*)*")\s*:/;

const [QUOTE, BACKSLASH, COMMA, OPEN_ARRAY, CLOSE_ARRAY, OPEN_OBJECT, CLOSE_OBJECT] = Buffer.from('"\\,[]{}');

/** A frame that must be rejected if it has a problem. */
export interface DecodedFrame {
	readonly message: Message;
	readonly problem: PayloadProblem | undefined;
}

/** Decodes a text frame over several turns of the event loop. @throws SensoctoError `malformed_frame` */
export async function decodeInSlices(version: SerializerVersion, text: string): Promise<DecodedFrame> {
	const json = new SlicedJson();
	const steps = json.parse(text);
	let parsed: unknown;
	try {
		parsed = await runInSlices(() => steps.next(), 0);
	} catch (cause) {
		throw new SensoctoError("malformed_frame", { received: "text that is not valid JSON" }, { cause });
	}
	await nextSlice();
	return { message: readFrame(version, parsed), problem: json.problem };
}

/** Parses large JSON texts as `parseJson` does, but in steps of about a millisecond. */
export class SlicedJson {
	/** Set if the result is incomplete, because the text exceeds a limit. */
	problem: PayloadProblem | undefined;
	readonly #step: number;

	constructor(step = STEP) {
		this.#step = step;
	}

	/** @throws SyntaxError if the text is not JSON */
	*parse(text: string, depth = 0): Generator<void, unknown> {
		const json = text.trim();
		const [open, close] = json[0] === "[" ? "[]" : "{}";
		if (json.length <= this.#step || json[0] !== open) return parseJson(text);
		if (!json.endsWith(close!)) throw new SyntaxError(`expected ${close}`);
		if (depth > MAX_DEPTH) return this.#exceed("payload_too_deep");
		const content = json.slice(1, -1);
		const [items, members]: [unknown[], object] = [[], {}];
		let count = 0;
		for (const run of this.#runs(content)) {
			yield;
			if (run === undefined) continue;
			if (run.trim() === "" && run !== content) throw new SyntaxError("expected a value");
			const part = yield* this.#parseRun(run, open === "[", depth);
			if (Array.isArray(part)) items.push(...part);
			else
				for (const key of Object.keys(part)) {
					if (++count > MAX_MEMBERS) return this.#exceed("payload_too_large");
					// An assignment to `__proto__` would not create a member.
					Object.defineProperty(members, key, Object.getOwnPropertyDescriptor(part, key)!);
				}
		}
		return open === "[" ? items : members;
	}

	*#parseRun(run: string, isArray: boolean, depth: number): Generator<void, object> {
		if (run.length <= this.#step || run.trim() === "")
			return parseJson(isArray ? `[${run}]` : `{${run}}`) as object;
		if (isArray) return [yield* this.parse(run, depth + 1)];
		const [start = "", key = ""] = KEY.exec(run) ?? [];
		return { [JSON.parse(key)]: yield* this.parse(run.slice(start.length), depth + 1) };
	}

	/** Splits the content of an array or object into runs of small members, and single large ones. Undefined is a pause. */
	*#runs(content: string): Generator<string | undefined> {
		let [runStart, memberStart] = [0, 0];
		for (const state = { at: 0, depth: 0, isInString: false }; state.at <= content.length;) {
			if (!findComma(content, state, state.at + this.#step) && state.at < content.length) {
				yield;
				continue;
			}
			const end = state.at++;
			if (end - runStart > this.#step && memberStart > runStart) {
				yield content.slice(runStart, memberStart - 1);
				runStart = memberStart;
			}
			memberStart = end + 1;
			if (end - runStart <= this.#step && end < content.length) continue;
			yield content.slice(runStart, end);
			runStart = memberStart;
		}
	}

	#exceed(problem: PayloadProblem): null {
		this.problem = problem;
		return null;
	}
}

/** Advances to the next comma outside strings and brackets. Returns false if there is none before `limit`. */
function findComma(
	text: string,
	state: { at: number; depth: number; isInString: boolean },
	limit: number,
): boolean {
	for (const end = Math.min(limit, text.length); state.at < end; state.at++) {
		const code = text.charCodeAt(state.at);
		if (code === QUOTE) state.isInString = !state.isInString;
		else if (code === BACKSLASH && state.at + 1 < text.length) state.at++;
		else if (state.isInString) continue;
		else if (code === OPEN_ARRAY || code === OPEN_OBJECT) state.depth++;
		else if (code === CLOSE_ARRAY || code === CLOSE_OBJECT) state.depth--;
		else if (code === COMMA && state.depth === 0) return true;
	}
	return false;
}
