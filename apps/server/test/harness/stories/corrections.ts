import { convertUnit } from "@sensocto/protocol";
import type { Difference } from "./differences.ts";
import { URL_WITH_TOKEN } from "./generate.ts";
import type { StoredSignal } from "./household.ts";
import { RUNS } from "./story.ts";

/** An intended difference from an earlier release. */
interface Correction {
	/** The commits of the releases whose result is wrong. */
	readonly of: readonly string[];
	readonly reason: string;
	readonly covers: (difference: Difference) => boolean;
}

const V1_5 = "9ada8f91";
const V1_6 = "f60cb778";

/** Every way in which this version may differ from the last two releases. */
export const CORRECTIONS: readonly Correction[] = [
	{
		of: [V1_5, V1_6],
		reason:
			"A text after a gap or a restart no longer turns a numeric signal into text, which ended its statistics.",
		covers: ({ current, earlier, kind, round }) => {
			const firstText = [...earlier.values].findIndex(([, values]) => typeof values[0] !== "number");
			const hasBecomeText = firstText > 0 && typeof earlier.statistics === "string";
			if (!hasBecomeText || typeof current?.statistics !== "number") return false;
			if (kind === "alarm") return current.alarm.get(round) === "firing";
			// A text signal returns the earlier numbers with more digits.
			const value = valueIn(earlier, round);
			return kind === "unit" || typeof value !== "number" || isNear(valueIn(current, round), value);
		},
	},
	{
		of: [V1_5, V1_6],
		reason: "A value in another unit is converted or kept apart, instead of getting the signal's unit.",
		covers: ({ current, kind, others, round, story }) => {
			const { unit, value } = story.steps[round]!;
			if (kind === "unit" || kind === "statistics" || !current?.unit || current.unit === unit) return false;
			const converted = convertUnit(Number(value), unit, current.unit);
			if (converted !== undefined) return isNear(valueIn(current, round), converted);
			return others.some((signal) => signal.unit === unit && isNear(valueIn(signal, round), value));
		},
	},
	{
		of: [V1_5, V1_6],
		reason: "An announcement of an inconvertible unit no longer relabels the stored values.",
		covers: ({ current, earlier, kind, others, story }) => {
			const hasFirstUnit = current?.unit === story.steps.find(Boolean)!.unit;
			const isKeptApart = others.some(({ unit, values }) => unit === earlier.unit && values.size > 0);
			return kind === "unit" && hasFirstUnit && isKeptApart;
		},
	},
	{
		of: [V1_5, V1_6],
		reason: "A percentage below 1 is stored as it was sent, if the device is new or has sent larger ones.",
		covers: ({ current, earlier, round, story }) => {
			const { value } = story.steps[round]!;
			const isScaled = Math.abs(Number(valueIn(earlier, round)) - 100 * Number(value)) < 1e-3;
			const hasSentMore = story.steps.slice(0, round).some((step) => Number(step?.value) > 1);
			return isScaled && isNear(valueIn(current, round), value) && (isNew(earlier) || hasSentMore);
		},
	},
	{
		of: [V1_5, V1_6],
		reason:
			"A new sensor names the records of a list by their quantities, because their positions can change.",
		covers: ({ earlier, story }) => isNew(earlier) && story.source.endsWith("list of readings"),
	},
	{
		of: [V1_5, V1_6],
		reason: "Two series that differ only in the key of a tag no longer share a new sensor.",
		covers: ({ earlier, others, story }) =>
			isNew(earlier) &&
			story.source.endsWith("unit as a tag") &&
			others.some(({ sensorId }) => sensorId.replace(/\w+=/g, "") === earlier.sensorId),
	},
	{
		of: [V1_5, V1_6],
		reason: "An entity of Home Assistant that changes its unit no longer moves to a new sensor.",
		covers: ({ current, earlier, others, round, story }) => {
			const entity = earlier.sensorId.split("/").slice(-2).join("/");
			const kept = others.filter(({ sensorId }) => sensorId.endsWith(`/${entity}`));
			const isStored = story.steps[round]!.kind !== "number" || kept.some(({ values }) => values.has(round));
			const isEntity = story.source.endsWith("InfluxDB integration");
			return isEntity && isNew(earlier) && current === undefined && kept.length > 0 && isStored;
		},
	},
	{
		of: [V1_6],
		reason: "A word no longer moves a state topic to a new sensor. Its numbers stay in the common one.",
		covers: ({ earlier, others, round, story }) => {
			const common = others.find(
				({ attributeId, sensorId }) => earlier.sensorId === `${sensorId}/${attributeId}`,
			);
			if (common === undefined || !isNew(earlier)) return false;
			return story.steps[round]!.kind !== "number" || common.values.has(round);
		},
	},
	{
		of: [V1_6],
		reason: "An ordinary text is no longer hidden as a credential, also in the ID of a new sensor.",
		covers: ({ current, earlier, round, story }) => {
			if (earlier.sensorId.includes("…")) return isNew(earlier);
			return (
				String(valueIn(earlier, round)).includes("…") && valueIn(current, round) === story.steps[round]!.value
			);
		},
	},
	{
		of: [V1_5],
		reason: "Line protocol no longer stores the token in a URL.",
		covers: ({ current, round }) => valueIn(current, round) === URL_WITH_TOKEN.replace(/=.*/, "=…"),
	},
	{
		of: [V1_5],
		reason: "Two entities with the same name no longer share a new signal.",
		covers: ({ earlier, others, story }) =>
			isNew(earlier) &&
			story.steps.some((step) => step?.isNeighbour) &&
			others.some(
				({ sensorId }) =>
					sensorId.startsWith(`${earlier.sensorId}/`) && sensorId.endsWith(earlier.attributeId),
			),
	},
	{
		of: [V1_5],
		reason:
			"A new signal of Home Assistant has the unit and type that its lines state, and not those that its name implies.",
		covers: ({ current, earlier, kind, round, story }) =>
			isNew(earlier) &&
			story.source.startsWith("Home Assistant") &&
			(kind === "unit" || isNear(valueIn(current, round), valueIn(earlier, round))),
	},
];

function valueIn(signal: StoredSignal | undefined, round: number): unknown {
	return signal?.values.get(round)?.at(-1);
}

/** Whether a signal got its first value after the upgrade. */
function isNew(signal: StoredSignal): boolean {
	return !RUNS[0].some((round) => signal.values.has(round));
}

/** Whether two numbers are equal within the precision of 32 bits. */
function isNear(a: unknown, b: unknown): boolean {
	return typeof a === "number" && typeof b === "number" && Math.abs(a - b) <= 1e-6 * Math.abs(b) + 1e-10;
}
