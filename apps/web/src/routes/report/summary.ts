import type { Report } from "@sensocto/protocol/schemas";
import { median } from "@sensocto/signals";
import { activeLengthOf } from "../../charts/chart-scale.ts";
import { duration } from "../../text/duration.ts";
import { roundedText } from "../../text/number-text.ts";
import { hasBody } from "./body-results.ts";

/** A measure before and during the main phase, rounded, and whose it is. `who` is undefined for the reader. */
interface Change {
	readonly who: string | undefined;
	readonly before: number | undefined;
	readonly during: number;
}

/**
 * Returns the two or three sentences that open a report. They use only values that the report shows.
 *
 * @param isOwn whether the report addresses its only person
 */
export function summaryOf(report: Report, isOwn: boolean): string[] {
	const [first, second] = report.people;
	// A resonance test has no main phase.
	if (first?.resonance)
		return [
			pacerText(report) ?? lengthText(report),
			second
				? "A ring marks the rate at which a person's heart rate rose and fell most."
				: resonanceText(first.resonance),
		];
	if (first?.feedback && !report.people.some(hasBody)) return [pacerText(report) ?? lengthText(report)];
	const [breathing, heart] = [
		changeOf(report, "breathing_rate", isOwn),
		changeOf(report, "heart_rate", isOwn),
	];
	const pacer = pacerText(report);
	if (!breathing && !heart)
		return [pacer ?? lengthText(report), "There was too little clear signal to describe breathing or pulse."];
	const sentences = [breathing && breathingText(breathing), pacer, heart && heartText(heart)].filter(
		(each) => each !== undefined,
	);
	return sentences.length > 1 ? sentences : [...sentences, lengthText(report)];
}

/** Describes a person's result in a resonance test. */
export function resonanceText({
	edge,
	ignored_steps,
	problem,
	rate,
}: NonNullable<Report["people"][number]["resonance"]>): string {
	if (problem !== null) return "There was too little clear heart signal to compare the breathing rates.";
	if (ignored_steps) return "The breathing did not change with the pacer, so the rates were not compared.";
	if (rate === null) return "No breathing rate stood out.";
	if (edge === "slowest")
		return `The heart rate rose and fell most at ${roundedText(rate, 1)} breaths per minute, the slowest rate tested. The resonance rate may be lower.`;
	if (edge === "fastest")
		return `The heart rate rose and fell most at ${roundedText(rate, 1)} breaths per minute, the fastest rate tested. The resonance rate may be higher.`;
	return `The heart rate rose and fell most at ${roundedText(rate, 1)} breaths per minute.`;
}

/** Compares the longest paced phase, or else the longest phase, with the first phase if that is an earlier, unpaced one. */
function changeOf(
	{ people, phases }: Report,
	key: "breathing_rate" | "heart_rate",
	isOwn: boolean,
): Change | undefined {
	const [longest] = phases.toSorted(
		(a, b) => Number(b.paced) - Number(a.paced) || activeLengthOf(b) - activeLengthOf(a),
	);
	const main = phases.indexOf(longest!);
	const measured = people.filter((person) => person.phases[main]![key].value !== null);
	const compared = measured.filter(
		(person) => main > 0 && !phases[0]!.paced && person.phases[0]![key].value !== null,
	);
	const group = compared.length > 0 ? compared : measured;
	if (group.length === 0) return undefined;
	const typical = (index: number): number => {
		const values = group.map((person) => person.phases[index]![key].value!);
		// The mean of the lower and the upper median, so that a pair is not described by its slower person.
		const value = (median(values) - median(values.map((each) => -each))) / 2;
		// Slow pacer rates are half a breath apart.
		return value < 10 ? Math.round(2 * value) / 2 : Math.round(value);
	};
	const who = isOwn ? undefined : group.length === 1 ? group[0]!.name : "The group";
	return { who, before: compared.length > 0 ? typical(0) : undefined, during: typical(main) };
}

function breathingText({ before, during, who }: Change): string {
	const [from, to] = [before ?? during, during].map((rate) => roundedText(rate, 1));
	if (from === to)
		return who === undefined
			? `You took about ${to} breaths per minute.`
			: `${who} took about ${to} breaths per minute.`;
	if (before! < during)
		return who === undefined
			? `You sped up from ${from} to ${to} breaths per minute.`
			: `${who} sped up from ${from} to ${to} breaths per minute.`;
	return who === undefined
		? `You slowed from ${from} to ${to} breaths per minute.`
		: `${who} slowed from ${from} to ${to} breaths per minute.`;
}

function heartText({ before, during, who }: Change): string {
	if (before === undefined || before === during)
		return who === undefined
			? `Your pulse was about ${during} beats per minute.`
			: `${who} had a pulse of about ${during} beats per minute.`;
	return who === undefined
		? `Your pulse went from ${before} to ${during} beats per minute.`
		: `${who} went from a pulse of ${before} to ${during} beats per minute.`;
}

function lengthText({ phases }: Report): string {
	return `This report covers ${duration(phases.reduce((sum, each) => sum + activeLengthOf(each), 0))}.`;
}

function pacerText({ phases }: Report): string | undefined {
	const rates = phases.flatMap(({ pacer_rate }) => (pacer_rate ? [pacer_rate.min, pacer_rate.max] : []));
	if (rates.length === 0) return undefined;
	const [min, max] = [roundedText(Math.min(...rates), 1), roundedText(Math.max(...rates), 1)];
	return min === max
		? `The pacer was set to ${min} breaths per minute.`
		: `The pacer was set to between ${min} and ${max} breaths per minute.`;
}
