import { isDeepStrictEqual } from "node:util";
import { keyOf, type StoredSignal } from "./household.ts";
import type { Signals } from "./play-upgrade.ts";
import { deviceOf, RUNS, type Story } from "./story.ts";

/** A result of the earlier release that the current version does not have. */
export interface Difference {
	readonly story: Story;
	readonly kind: "value" | "unit" | "alarm" | "statistics";
	/** The round of the message. Units and statistics are compared after the last round. */
	readonly round: number;
	readonly earlier: StoredSignal;
	readonly current: StoredSignal | undefined;
	/** The story's other signals in the current version. */
	readonly others: readonly StoredSignal[];
}

const LAST_ROUND = RUNS.flat().length - 1;

/** Returns the differences, by story and round. The current version may store more than the earlier release. */
export function findDifferences(stories: readonly Story[], earlier: Signals, current: Signals): Difference[] {
	const [earlierOf, currentOf] = [earlier, current].map((signals) =>
		Map.groupBy(signals.values(), ({ sensorId }) => deviceOf(sensorId)),
	);
	return stories.flatMap((story) => {
		const found = (earlierOf!.get(story.id) ?? []).flatMap((before) => {
			const after = current.get(keyOf(before.sensorId, before.attributeId));
			const others = (currentOf!.get(story.id) ?? []).filter((signal) => signal !== after);
			return [...compare(before, after)].map((each) => ({
				...each,
				story,
				earlier: before,
				current: after,
				others,
			}));
		});
		return found.sort((a, b) => a.round - b.round);
	});
}

function* compare(
	earlier: StoredSignal,
	current: StoredSignal | undefined,
): Generator<Pick<Difference, "kind" | "round">> {
	for (const [round, values] of earlier.values) {
		if (!isDeepStrictEqual(values, current?.values.get(round))) yield { kind: "value", round };
		// After other values, the state depends on the time that has passed.
		if (typeof values.at(-1) !== "number") continue;
		const [before, after] = [earlier, current].map((signal) => signal?.alarm.get(round) === "firing");
		if (before !== after) yield { kind: "alarm", round };
	}
	if (current === undefined || earlier.values.size === 0) return;
	if (earlier.unit !== null && earlier.unit !== current.unit) yield { kind: "unit", round: LAST_ROUND };
	if (typeof earlier.statistics === "number" && !countsAsMany(earlier, current))
		yield { kind: "statistics", round: LAST_ROUND };
}

/** A value that the current version lacks is a difference of its own, so its statistics need not count it. */
function countsAsMany(earlier: StoredSignal, { statistics, values }: StoredSignal): boolean {
	const lacking = [...earlier.values].filter(([round, each]) => !isDeepStrictEqual(each, values.get(round)));
	const expected = Number(earlier.statistics) - lacking.flatMap(([, each]) => each).length;
	return typeof statistics === "number" && statistics >= expected;
}

/** Describes the differences of one story, followed by its messages up to the first of them. */
export function describeDifferences(differences: readonly Difference[]): string {
	const { round: last, story } = differences[0]!;
	const lines = [`${story.source}${story.isNew ? ", new after the upgrade" : ""}:`];
	for (const ofKind of Map.groupBy(differences, ({ kind }) => kind).values())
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

function describe({ current, earlier, kind, others, round }: Difference): string {
	const resultOf = (signal: StoredSignal | undefined): string => {
		const results = {
			value: signal?.values.get(round),
			alarm: signal?.alarm.get(round),
			unit: signal?.unit,
			statistics: signal?.statistics,
		};
		return JSON.stringify(results[kind]) ?? "nothing";
	};
	const nameOf = ({ attributeId, sensorId }: StoredSignal): string => keyOf(sensorId, attributeId);
	const change = `${kind} of ${nameOf(earlier)} in round ${round}: ${resultOf(earlier)} → ${resultOf(current)}`;
	const elsewhere = kind === "value" ? others.filter(({ values }) => values.has(round)) : [];
	return [change, ...elsewhere.map((signal) => `${nameOf(signal)} has ${resultOf(signal)}`)].join("; ");
}
