import type { Report } from "@sensocto/protocol/schemas";
import { activeLengthOf } from "../../charts/chart-scale.ts";
import { duration } from "../../text/duration.ts";

/** Returns one table row per phase of a report. */
export const phaseRows = <Cells>({ phases }: Report, results: readonly Cells[]) =>
	phases.map((phase, index) => ({
		label: phases.length > 1 ? [index + 1, phase.name].join(". ") : phase.name,
		detail: duration(activeLengthOf(phase)),
		paced: phase.paced,
		cells: results[index]!,
	}));
