import type { Base } from "../../part.ts";
import type { ReadingPart } from "../reading/part.ts";
import { HrvAnalyser } from "./hrv-analyser.ts";
import { SynchronyAnalyser } from "./synchrony-analyser.ts";

/** Analysis of stored signals. */
export function analysisPart({ parts }: Base, { reading }: { reading: ReadingPart }) {
	const hrv = new HrvAnalyser(reading.opener);
	const synchrony = new SynchronyAnalyser(reading.opener);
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
