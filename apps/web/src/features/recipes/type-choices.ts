import { CATALOGUE, NUMERIC, OTHER_NUMBER, STRUCTURED } from "@sensocto/protocol";
import { word } from "../../text/word.ts";

/**
 * Returns the types that a column can get, with their titles. The likely ones come first: those of the source's other
 * signals, and then the waveforms, which a name such as `ch1` does not reveal.
 *
 * @param current The column's present type, which is offered even if it is not a number.
 */
export function typeChoices(used: ReadonlySet<string>, current?: string): [type: string, title: string][] {
	return [...new Set([NUMERIC, STRUCTURED, ...CATALOGUE])]
		.filter((each) => each !== OTHER_NUMBER && (each.shape === "scalar" || each.type === current))
		.map(({ title, type, waveform }) => ({
			type,
			title: word(title),
			rank: used.has(type) ? 0 : waveform ? 1 : 2,
		}))
		.sort((a, b) => a.rank - b.rank || a.title.localeCompare(b.title))
		.map(({ title, type }) => [type, title]);
}
