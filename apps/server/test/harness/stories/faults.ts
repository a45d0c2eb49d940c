import { isDeepStrictEqual } from "node:util";
import { keyOf, type StoredSignal } from "./household.ts";
import type { Signals } from "./play-upgrade.ts";
import { deviceOf, RUNS, type Story } from "./story.ts";
import { hasReading, isMixed, isNew, isRescaled, isWrong } from "./truth.ts";

/** A result of the current version that is wrong, or that a working device has lost by the upgrade. */
export interface Fault {
	readonly story: Story;
	readonly kind: "value" | "unit" | "alarm" | "statistics";
	/** The round of the message. Units and statistics are compared after the last round. */
	readonly round: number;
	readonly earlier: StoredSignal | undefined;
	readonly current: StoredSignal | undefined;
	/** All signals of the story in the current version. */
	readonly all: readonly StoredSignal[];
}

type Finding = Pick<Fault, "kind" | "round">;

const LAST_ROUND = RUNS.flat().length - 1;

/** Returns the faults, by story and round. The story decides what is right, and the earlier release what has worked. */
export function findFaults(stories: readonly Story[], before: Signals, after: Signals): Fault[] {
	const keysOf = Map.groupBy(new Set([...before.keys(), ...after.keys()]), deviceOf);
	return stories.flatMap((story) => {
		const keys = keysOf.get(story.id) ?? [];
		const all = keys.flatMap((key) => after.get(key) ?? []);
		const faults = keys.flatMap((key) => {
			const signal = { story, earlier: before.get(key), current: after.get(key), all };
			return [...wrongValues(signal), ...losses(signal)].map((finding) => ({ ...signal, ...finding }));
		});
		return faults.sort((a, b) => a.round - b.round);
	});
}

/** Every value that the current version stores must be true. */
function* wrongValues({ current, earlier, story }: Omit<Fault, keyof Finding>): Generator<Finding> {
	for (const round of [...RUNS[1], ...RUNS[2]]) {
		if (current === undefined || !isWrong(current, story, round)) continue;
		if (![earlier, current].every((each) => isRescaled(each, story, round))) yield { kind: "value", round };
	}
}

/**
 * What the earlier release stores correctly must not be lost. A signal from before the upgrade also keeps its values, unit,
 * alarm and statistics, unless it mixes two senders.
 */
function* losses({ all, current, earlier, story }: Omit<Fault, keyof Finding>): Generator<Finding> {
	if (earlier === undefined) return;
	// A new signal that has its numbers only as texts has not worked, and a numeric one takes no words.
	const isNumberAsText = ([round, values]: [number, unknown[]]): boolean =>
		typeof story.steps[round]!.value === "number" && typeof values[0] === "string";
	if (isNew(earlier) && [...earlier.values].some(isNumberAsText)) return;
	// The upgrade reports a battery whose field fed two signals, and suspends their alarms.
	const isSplit = (signal: StoredSignal): boolean =>
		signal.sensorId === earlier.sensorId && `${signal.attributeId}_volts` === earlier.attributeId;
	const mustStay = !isNew(earlier) && !isMixed(earlier, story) && !all.some(isSplit);
	let keptNumbers = 0;
	for (const [round, values] of earlier.values) {
		const isKept = isDeepStrictEqual(values, current?.values.get(round));
		const isNumber = typeof values.at(-1) === "number";
		if (isKept && isNumber) keptNumbers++;
		// After other values, the state depends on the time that has passed.
		const [wasFiring, isFiring] = [earlier, current].map((signal) => signal?.alarm.get(round) === "firing");
		if (isKept && isNumber && wasFiring !== isFiring) yield { kind: "alarm", round };
		if (isKept || (round >= RUNS[1][0] && isWrong(earlier, story, round))) continue;
		if (round >= RUNS[1][0] && current !== undefined && hasReading(current, story, round)) continue;
		const hasIt = (signal: StoredSignal): boolean =>
			hasReading(earlier, story, round)
				? hasReading(signal, story, round)
				: isDeepStrictEqual(values, signal.values.get(round));
		if (mustStay || !all.some(hasIt)) yield { kind: "value", round };
	}
	if (current === undefined || isNew(earlier)) return;
	if (earlier.unit !== null && earlier.unit !== current.unit) yield { kind: "unit", round: LAST_ROUND };
	const counts = ({ statistics }: StoredSignal) =>
		typeof statistics === "number" && statistics >= keptNumbers;
	if (counts(earlier) && !counts(current)) yield { kind: "statistics", round: LAST_ROUND };
}

/** Describes the faults of one story, followed by its messages up to the first of them. */
export function describeFaults(faults: readonly Fault[]): string {
	const { round: last, story } = faults[0]!;
	const lines = [`${story.source}${story.isNew ? ", new after the upgrade" : ""}:`];
	for (const ofKind of Map.groupBy(faults, ({ kind }) => kind).values())
		lines.push(`  ${describe(ofKind[0]!)}`);
	for (const [round, step] of story.steps.slice(0, last + 1).entries()) {
		if (round === RUNS[1][0]) lines.push("    (upgrade)");
		if (round === RUNS[2][0]) lines.push("    (restart)");
		for (const message of step?.messages ?? [])
			lines.push(
				`    ${round}: ${"topic" in message ? message.topic : message.path} ${message.payload.replaceAll("\n", "\\n")}`,
			);
	}
	return lines.join("\n");
}

function describe({ current, earlier, kind, all, round }: Fault): string {
	const resultOf = (signal: StoredSignal | undefined): string => {
		const results = {
			value: signal?.values.has(round) ? [...signal.values.get(round)!, signal.unit] : undefined,
			alarm: signal?.alarm.get(round),
			unit: signal?.unit,
			statistics: signal?.statistics,
		};
		return JSON.stringify(results[kind]) ?? "nothing";
	};
	const nameOf = ({ attributeId, sensorId }: StoredSignal): string => keyOf(sensorId, attributeId);
	const change = `${kind} of ${nameOf((earlier ?? current)!)} in round ${round}: ${resultOf(earlier)} → ${resultOf(current)}`;
	const elsewhere = kind === "value" ? all.filter((each) => each !== current && each.values.has(round)) : [];
	return [change, ...elsewhere.map((signal) => `${nameOf(signal)} has ${resultOf(signal)}`)].join("; ");
}
