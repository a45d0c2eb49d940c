import { cellOf } from "@sensocto/formats";
import { roundTo } from "@sensocto/protocol";
import type { Measures, Report } from "@sensocto/protocol/schemas";

const COLUMNS = "session_id,session,person_id,person,phase_number,phase,paced,from,to";

/** The unit of each measure. */
export const UNITS: Readonly<Record<keyof Measures, string>> = {
	heart_rate: "bpm",
	rmssd: "ms",
	sdnn: "ms",
	breathing_rate: "1/min",
	heart_quality: "%",
	breathing_quality: "%",
};

const PHASE_UNITS = {
	...UNITS,
	coherence: "%",
	heart_swing: "bpm",
	estimated_breathing_rate: "1/min",
	// An expression can have any unit.
	feedback_mean: "",
	feedback_baseline: "",
	feedback_target: "",
	feedback_on_target: "%",
};

/** The columns that describe a phase, and the person in it. */
const CONTEXT_COLUMNS = [
	...["pacer_rate_min", "pacer_rate_max", "following", "own_rate", "resonance_rate"],
	...["lf", "hf", "lf_hf", "lf_hf_warning", "corrected_beats", "version"],
];

/** The further columns of a session with a feedback. */
const FEEDBACK_COLUMNS = ["feedback_expression", "feedback_channel", "feedback_channel_unit"];

/** Slower breathing lies in the LF band, which ends at 0.15 Hz. In breaths per minute. */
const SLOW_BREATHING = 9;

/** Returns rows as CSV: these comma-separated columns, then those of a result, and then the appended ones. */
export function csvOf(
	columns: string,
	rows: readonly Record<string, unknown>[],
	appended: readonly string[] = [],
): string {
	const header = [...`${columns},measure,value,unit,problem,beat_source,detrend`.split(","), ...appended];
	const lines = rows.map((row) => header.map((key) => cellOf(String(row[key] ?? ""))).join(","));
	// Excel needs the byte order mark to read names as UTF-8.
	return `\uFEFF${[header.join(","), ...lines].join("\r\n")}\r\n`;
}

/** Returns a report as a table with one row per person, phase and measure. The group's rows have no person. */
export function reportCsv({ detrend, id, name, people, phases, synchrony }: Report, version: string): string {
	const rows: Record<string, unknown>[] = [];
	const add = (index: number, measure: string, unit: string, cells: object): void => {
		const phase = { ...phases[index], phase_number: index + 1, phase: phases[index]!.name };
		const pacer = { pacer_rate_min: phase.pacer_rate?.min, pacer_rate_max: phase.pacer_rate?.max };
		rows.push({ session_id: id, session: name, ...phase, ...pacer, version, measure, unit, ...cells });
	};
	for (const { beat_source, id: person_id, name: person, phases: results, resonance, trained } of people)
		for (const [index, measures] of results.entries())
			for (const [key, unit] of Object.entries(PHASE_UNITS))
				if (key in measures)
					add(index, key, unit, {
						person_id,
						person,
						beat_source,
						detrend,
						resonance_rate: resonance?.rate,
						feedback_expression: trained?.[index]?.expression,
						feedback_channel: trained?.[index]?.channel,
						feedback_channel_unit: trained?.[index]?.unit,
						...contextOf(measures, phases[index]!),
						...measures[key as keyof typeof PHASE_UNITS],
					});
	for (const { kind, phases: results } of synchrony) {
		const signal = kind === "respiration" ? "breathing" : "heart";
		for (const [index, result] of results.entries()) {
			add(index, `${signal}_synchrony`, "", result.index);
			add(index, `${signal}_in_sync`, "min", result.minutes_in_sync);
		}
	}
	const hasFeedback = phases.some(({ feedback }) => feedback);
	return csvOf(COLUMNS, rows, [...CONTEXT_COLUMNS, ...(hasFeedback ? FEEDBACK_COLUMNS : [])]);
}

function contextOf(
	results: Report["people"][number]["phases"][number],
	phase: Report["phases"][number],
): object {
	const { breathing_rate, corrected_beats, estimated_breathing_rate, following, hf, lf, own_rate } = results;
	const ownRate =
		own_rate?.value ?? breathing_rate.value ?? following?.rate ?? estimated_breathing_rate?.value;
	// The first versions did not store the pacer's rate.
	const hasSlowPacer = phase.paced && (phase.pacer_rate?.min ?? 0) < SLOW_BREATHING;
	const isSlow = hasSlowPacer || (ownRate ?? SLOW_BREATHING) < SLOW_BREATHING;
	const ratio = lf.value !== null && hf.value ? roundTo(lf.value / hf.value, 3) : null;
	return {
		following: following?.verdict,
		own_rate: ownRate,
		lf: lf.value,
		hf: hf.value,
		lf_hf: ratio,
		lf_hf_warning: ratio !== null && isSlow ? "no usual meaning during slow breathing" : null,
		corrected_beats: corrected_beats.value,
	};
}
