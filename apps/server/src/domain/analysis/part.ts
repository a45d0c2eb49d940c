import type { DatabasePart } from "../../infrastructure/database/part.ts";
import type { Base } from "../../part.ts";
import { analysisRoutes } from "../../routes/history/analysis-routes.ts";
import { correctionRoutes } from "../../routes/history/correction-routes.ts";
import type { ExportsPart } from "../exports/part.ts";
import { analysisQueue } from "./analysis-queue.ts";
import { HrvAnalyser } from "./hrv-analyser.ts";
import { SynchronyAnalyser } from "./synchrony-analyser.ts";

interface Dependencies {
	readonly database: DatabasePart;
	readonly exports: ExportsPart;
}

/** Analysis of stored signals. */
export function analysisPart({ clock, parts }: Base, { database, exports }: Dependencies) {
	const queue = analysisQueue(clock);
	const hrv = new HrvAnalyser(exports.signals, queue);
	const synchrony = new SynchronyAnalyser(exports.signals, queue);
	return parts.make(
		{
			routes: async (app) => {
				await analysisRoutes(app, hrv, synchrony);
				await correctionRoutes(app, { clock, database: database.ref, exports: exports.signals });
			},
			resources: {
				beat_corrections: {
					title: "Beat corrections",
					about: "Heartbeats that owners have added, removed or excluded",
					label: "kind",
				},
			},
		},
		{ queue, synchrony },
	);
}

export type AnalysisPart = ReturnType<typeof analysisPart>;
