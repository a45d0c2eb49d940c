import type { Base } from "../../part.ts";
import type { ExportsPart } from "../exports/part.ts";
import { HrvAnalyser } from "./hrv-analyser.ts";
import { SynchronyAnalyser } from "./synchrony-analyser.ts";

/** Analysis of stored signals. */
export function analysisPart({ parts }: Base, { exports }: { exports: ExportsPart }) {
	const hrv = new HrvAnalyser(exports.signals);
	const synchrony = new SynchronyAnalyser(exports.signals);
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
		{ hrv, synchrony },
	);
}

export type AnalysisPart = ReturnType<typeof analysisPart>;
