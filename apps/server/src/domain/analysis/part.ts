import type { Base } from "../../part.ts";
import type { ExportsPart } from "../exports/part.ts";
import { analysisQueue } from "./analysis-queue.ts";
import { HrvAnalyser } from "./hrv-analyser.ts";
import { SynchronyAnalyser } from "./synchrony-analyser.ts";

/** Analysis of stored signals. */
export function analysisPart({ clock, parts }: Base, { exports }: { exports: ExportsPart }) {
	const queue = analysisQueue(clock);
	const hrv = new HrvAnalyser(exports.signals, queue);
	const synchrony = new SynchronyAnalyser(exports.signals, queue);
	return parts.make(
		{
			resources: {
				beat_corrections: {
					title: "Beat corrections",
					about: "Heartbeats that owners have added, removed or excluded",
					label: "kind",
				},
			},
		},
		{ hrv, queue, synchrony },
	);
}

export type AnalysisPart = ReturnType<typeof analysisPart>;
