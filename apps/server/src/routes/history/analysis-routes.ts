import { LIMITS, SYNCHRONY_KINDS, SYNCHRONY_LIMITS } from "@sensocto/protocol";
import { detrendSchema, storedSynchronySchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { HrvAnalyser } from "../../domain/analysis/hrv-analyser.ts";
import { MAX_LISTED } from "../../domain/analysis/hrv-thread.ts";
import type { SynchronyAnalyser } from "../../domain/analysis/synchrony-analyser.ts";
import { idList } from "../../infrastructure/id-list.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { workOf } from "../request-work.ts";
import { instant } from "./instant.ts";
import { deviceClock, rangeParameters, readRange } from "./requested-range.ts";

const id = z.string().max(LIMITS.idBytes);
const always = z.number();
const optional = z.number().nullable();

const querystring = z.object({
	attribute: id
		.optional()
		.describe("An ECG, RR or pulse wave attribute. Default: the first of these that the sensor has."),
	...rangeParameters,
	clock: deviceClock,
	correction: z.enum(["auto", "none"]).default("auto").describe("Whether artefacts are corrected."),
	detrend: detrendSchema.default("none"),
	beats: z.enum(["true", "false"]).default("false").describe("Whether the response lists each beat."),
});

const group = z.object({
	sensors: idList(SYNCHRONY_LIMITS.members)
		.refine((ids) => new Set(ids).size >= 2, "expected at least two different sensors")
		.describe("Sensor ids, comma separated or as a repeated parameter."),
	kind: z.enum(SYNCHRONY_KINDS).default("respiration"),
	from: instant.describe("Start of the range, in server time."),
	to: instant.describe("End of the range."),
});

const analysis = z.object({
	attribute_id: z.string(),
	source: z
		.enum(["ecg", "rr", "ppg"])
		.describe("The type of the attribute. A pulse wave gives pulse rate variability."),
	hrv: z
		.object({
			mean_rr: always,
			mean_hr: always,
			sdnn: always,
			rmssd: always,
			pnn50: always,
			vlf: optional,
			lf: optional,
			hf: optional,
			lf_hf: optional,
			sd1: always,
			sd2: always,
			dfa_alpha1: optional,
		})
		.nullable()
		.describe("Null if there is a problem. A measure that needs more data is null."),
	problem: z
		.enum(["too_short", "too_many_artefacts", "irregular_rhythm", "no_heartbeat", "implausible_intervals"])
		.nullable(),
	intervals: always,
	duration_s: always,
	gaps: always,
	corrected_share: optional,
	abnormal_share: optional,
	spectrum: z.object({ step_hz: always, density: z.array(always) }).nullable(),
	poincare: z.array(z.array(always)),
	detrend: detrendSchema,
	corrections: always.describe("Number of manual corrections in the time range."),
	beats: z
		.object({ time_ms: z.array(always), rr_ms: z.array(optional), is_normal: z.array(z.boolean()) })
		.nullish()
		.describe(`Each beat with the interval that it ends. Null above ${MAX_LISTED} intervals.`),
});

/** Registers the routes that analyse stored signals. */
export async function analysisRoutes(
	app: TypedApp,
	hrv: HrvAnalyser,
	synchrony: SynchronyAnalyser,
): Promise<void> {
	app.get(
		"/api/sensors/:id/analysis/hrv",
		{
			config: { permission: "platform:see", audit: { inHandler: "read history" } },
			schema: {
				summary: "Analyse heart rate variability",
				description:
					"Uses a stored ECG, RR intervals or pulse wave. See [the manual](/help/analysis). Not a medical device.",
				tags: ["sensors"],
				params: z.object({ id }),
				querystring,
				response: { 200: analysis },
			},
		},
		async ({ identity, params, query }, reply) => ({
			detrend: query.detrend,
			...(await hrv.analyse(
				identity,
				{
					sensorId: params.id,
					attributeId: query.attribute,
					range: readRange(query),
					clock: query.clock,
					correct: query.correction === "auto",
					detrend: query.detrend !== "none",
					listsBeats: query.beats === "true",
				},
				workOf(identity, reply),
			)),
		}),
	);

	app.get(
		"/api/analysis/synchrony",
		{
			config: { permission: "platform:see", audit: { inHandler: "read history" } },
			schema: {
				summary: "Analyse the synchrony of a group",
				description:
					"Uses stored breathing or RR intervals. See [the manual](/help/analysis). Not a medical device.",
				tags: ["sensors"],
				querystring: group,
				response: { 200: z.object({ synchrony: storedSynchronySchema }) },
			},
		},
		async ({ identity, query }, reply) => ({
			synchrony: await synchrony.analyse(
				identity,
				{
					kind: query.kind,
					sensorIds: query.sensors,
					range: readRange(query),
				},
				workOf(identity, reply),
			),
		}),
	);
}
