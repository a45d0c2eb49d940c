import { HOUR_MS, isRecord, MINUTE_MS, YEAR_MS } from "@sensocto/protocol";
import { PRESENT_MS } from "./script-times.ts";

/** One response, push or output of a server. */
export interface Entry {
	readonly label: string;
	readonly value: unknown;
	/** The fraction by which its numbers may differ, if they depend on when the samples arrived. */
	readonly tolerance: number;
}

/** Fields whose values depend on the machine's speed or on the order of requests. Only their presence is compared. */
const MEASURED = new Set([
	"attention_level",
	"bytes",
	"deliveries",
	"epoch",
	"interval_ms",
	"ip_address",
	"rate_hz",
	"recommended_batch_size",
	"recommended_batch_window",
	"sampling_rate",
	"ttl_ms",
	"window_ms",
]);

/** The fields of an error that are written for people. Programs read its code. */
const ERROR_PROSE = new Set(["message", "phrases", "received"]);

/** Fields with a difference between two clocks, in ms. They are compared in whole minutes. */
const CLOCK_DIFFERENCES = new Set(["clock_offset_ms", "clock_set_ms", "clock_shift_ms"]);

const RANDOM_TEXTS: readonly (readonly [RegExp, string])[] = [
	[/[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g, "<id>"],
	[/sns_[\w-]+/g, "<token>"],
	[/(127\.0\.0\.1|localhost):\d+/g, "$1:<port>"],
	// The time of an alarm in a chat message, and in its link.
	[/\d\d\/\d\d\/\d{4}, \d\d:\d\d:\d\d/g, "<now>"],
	[/\bat=\d{13}/g, "at=<now>"],
];

const ISO_TIME = /\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z/g;

/** The responses of one server to the script, without what differs between any two runs. */
export class Transcript {
	/** The requests that have failed although the script expects them to succeed. */
	readonly failures: string[] = [];
	readonly #entries: (Entry & { readonly atMs: number })[] = [];
	readonly #names = new Map<string, string>();

	record(label: string, value: unknown, tolerance = 0): void {
		this.#entries.push({ label, value: structuredClone(value), tolerance, atMs: Date.now() });
	}

	/** Replaces a random text, such as an ID or a secret, with a name wherever it occurs. */
	name(text: string, name: string): void {
		this.#names.set(text, `<${name}>`);
	}

	/** Returns the entries by their labels. Repeated labels are numbered. */
	entries(): Map<string, Entry> {
		const entries = new Map<string, Entry>();
		for (const { atMs, label, tolerance, value } of this.#entries) {
			const plain = this.#text(label, atMs).replace(/([?&](?:from|to|before|start|at)=)[^&]+/g, "$1T");
			let unique = plain;
			for (let count = 2; entries.has(unique); count++) unique = `${plain} (${count})`;
			entries.set(unique, { label: unique, value: this.#normalise(value, atMs), tolerance });
		}
		return entries;
	}

	#normalise(value: unknown, atMs: number): unknown {
		if (typeof value === "string") return this.#text(value, atMs);
		if (typeof value === "number") return serverTime(value, atMs) ?? value;
		if (Array.isArray(value)) return value.map((item) => this.#normalise(item, atMs));
		if (!isRecord(value)) return value;
		const fields = Object.entries(typeof value.error === "string" ? withoutProse(value) : value).map(
			([key, inner]) => [this.#text(key, atMs), this.#field(key, inner, atMs)],
		);
		// The spacing of samples with one timestamp follows the times at which they arrived.
		if (value.reason === "same_timestamp" && value.by_ms !== null) fields.push(["by_ms", "<measured>"]);
		return Object.fromEntries(fields);
	}

	#field(key: string, value: unknown, atMs: number): unknown {
		if (MEASURED.has(key)) return "<measured>";
		if (CLOCK_DIFFERENCES.has(key) && typeof value === "number") return inMinutes(value);
		return this.#normalise(value, atMs);
	}

	#text(original: string, atMs: number): string {
		let text = original;
		for (const [random, name] of this.#names) text = text.replaceAll(random, name);
		for (const [pattern, name] of RANDOM_TEXTS) text = text.replace(pattern, name);
		return text.replace(ISO_TIME, (time) => serverTime(Date.parse(time), atMs) ?? time);
	}
}

function withoutProse(error: object): object {
	const fields = Object.entries(error).map(([key, value]) => {
		if (ERROR_PROSE.has(key)) return [key, typeof value];
		return [key, isRecord(value) ? withoutProse(value) : value];
	});
	return Object.fromEntries(fields);
}

/** Describes a time from a server's clock by its distance in whole hours. Returns undefined for any other number. */
function serverTime(ms: number, atMs: number): string | undefined {
	if (!(ms >= PRESENT_MS && ms < atMs + 2 * YEAR_MS)) return undefined;
	const hours = Math.round((ms - atMs) / HOUR_MS);
	return hours === 0 ? "<now>" : `<in ${hours} h>`;
}

function inMinutes(ms: number): string {
	if (Math.abs(ms) > YEAR_MS) return "years";
	return `${Math.round(ms / MINUTE_MS) || 0} min`;
}
