import { SPECTRUM_LIMITS } from "@sensocto/protocol";
import { rangeSpectrogramSchema, rangeSpectrumSchema, rangeSummarySchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Signal } from "../../domain/reading/signal.ts";
import type { StatisticsPart } from "../../domain/statistics/part.ts";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { filterParameter } from "../history/filter-parameters.ts";
import { preciseInstant } from "../history/instant.ts";
import { checkRange, deviceClock, sharedOnly } from "../history/requested-range.ts";
import { workOf } from "../request-work.ts";
import { type HistoryAccessContext, requestedSignal, type SignalRequest } from "./history-access.ts";
import { flag, historyParams } from "./sensor-routes.ts";

const querystring = z.object({
	from: preciseInstant.describe("Start of the range: ISO 8601, or ms since 1970 with an optional fraction."),
	to: preciseInstant.describe("End of the range. Both ends are included."),
	clock: deviceClock,
	field: z.string().max(64).optional().describe("A field of a vector. Default: the first."),
	filter: filterParameter,
	shared_only: sharedOnly,
});

const SEGMENTS: readonly number[] = SPECTRUM_LIMITS.segments;

const segment = z.coerce
	.number()
	.refine((length) => SEGMENTS.includes(length), "expected a power of two from 16 to 65536")
	.optional()
	.describe("Samples per segment, a power of two. Default: at most half of the samples, and at most 8192.");

interface MeasureRoutesContext extends HistoryAccessContext {
	readonly statistics: StatisticsPart;
}

interface MeasureRequest extends SignalRequest {
	readonly query: z.infer<typeof querystring>;
}

/** Registers the routes that measure a time range of a signal. */
export function measureRoutes(app: TypedApp, context: MeasureRoutesContext): void {
	const { readSpectrogram, readSpectrum, readSummary } = context.statistics;
	const open = (request: MeasureRequest, work: Work): Promise<Signal> => {
		checkRange(request.query.from, request.query.to);
		return requestedSignal(context, request, work);
	};
	const config = { permission: "sensor:see past", audit: { inHandler: "read history" } } as const;
	const common = {
		description: "Uses only the samples that the caller may read. See [the manual](/help/statistics).",
		tags: ["sensors"],
		params: historyParams,
	};

	app.get(
		"/api/sensors/:id/attributes/:attribute/summary",
		{
			config,
			schema: {
				...common,
				summary: "Get the count, extremes and mean of a time range",
				querystring: querystring.extend({
					details: flag.describe("With `true`, the response has the standard deviation and the gaps."),
					max_gap_ms: z.coerce
						.number()
						.positive()
						.optional()
						.describe(
							"For `details` of a slow or irregular signal: the longest interval that is not a gap. Default: the gaps of the history.",
						),
				}),
				response: { 200: rangeSummarySchema },
			},
		},
		async (request, reply) =>
			readSummary(await open(request, workOf(request.identity, reply)), request.query),
	);

	app.get(
		"/api/sensors/:id/attributes/:attribute/spectrum",
		{
			config,
			schema: {
				...common,
				summary: "Get the power spectrum of a time range",
				querystring: querystring.extend({
					segment,
					between_gaps: flag.describe(
						"With `true`, jitter is no gap, and the segments between gaps are used.",
					),
				}),
				response: { 200: rangeSpectrumSchema },
			},
		},
		async (request, reply) =>
			readSpectrum(await open(request, workOf(request.identity, reply)), request.query),
	);

	app.get(
		"/api/sensors/:id/attributes/:attribute/spectrogram",
		{
			config,
			schema: {
				...common,
				summary: "Get the spectrogram of a time range",
				querystring: querystring.extend({
					segment: segment.describe("Samples per segment, a power of two. Default: at most 512."),
				}),
				response: { 200: rangeSpectrogramSchema },
			},
		},
		async (request, reply) => {
			const work = workOf(request.identity, reply);
			return readSpectrogram(await open(request, work), request.query, work);
		},
	);
}
