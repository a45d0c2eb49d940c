import { z } from "zod";
import { LIMITS } from "../limits.ts";
import { FULL_WIDTH, fitsKind, isFilterText, LANE_KINDS, VIEW_LIMITS } from "../views/lane.ts";
import { TIME_MODES } from "../views/view.ts";
import { attributeIdSchema, entityIdSchema } from "./text-schemas.ts";

const lineSchema = (maxLength: number): z.ZodString =>
	z
		.string()
		.trim()
		.min(1)
		.max(maxLength)
		.refine((text) => !/\p{Cc}/u.test(text) && text.isWellFormed(), "no control characters");

const signalSchema = z.strictObject({ sensor_id: entityIdSchema, attribute_id: attributeIdSchema });

/** One lane of a view. An unknown field is an error, because a misspelt `filter` would show the raw signal. */
export const viewLaneSchema = signalSchema
	.extend({
		show: z.enum(LANE_KINDS).optional().describe("By default, the signal's own kind."),
		title: lineSchema(VIEW_LIMITS.titleLength).optional().describe("By default, the signal's name."),
		width: z.int().min(1).max(FULL_WIDTH).optional().describe("Quarters of a row. By default, 4."),
		min: z.number().optional().describe("Lower limit of the scale, in the signal's unit."),
		max: z.number().optional().describe("Upper limit of the scale, in the signal's unit."),
		span: z.number().positive().optional().describe("Height of a scale that is centred on the values."),
		log: z.boolean().optional().describe("Whether the scale is logarithmic."),
		tall: z.boolean().optional().describe("Whether the lane is enlarged."),
		max_hz: z.number().positive().optional().describe("Highest frequency of a spectrogram."),
		hidden: z
			.array(z.int().min(0).max(VIEW_LIMITS.component))
			.max(VIEW_LIMITS.component + 1)
			.optional()
			.describe("Indexes of the components of a vector that are not shown."),
		filter: z
			.string()
			.min(1)
			.max(VIEW_LIMITS.filterLength)
			.refine(isFilterText, "expected an expression in x")
			.optional()
			.describe("An expression in `x`, such as `mean(x, 10min)`, for each signal of the lane."),
		overlays: z
			.array(signalSchema)
			.max(VIEW_LIMITS.signals - 1)
			.optional()
			.describe("Further lines, or the vertical signal of `xy`."),
	})
	.refine(({ min, max }) => min === undefined || max === undefined || min < max, {
		path: ["max"],
		message: "must be greater than min",
	})
	.refine(({ show, overlays = [] }) => fitsKind(show ?? null, 1 + overlays.length), {
		path: ["overlays"],
		message: "only a line can have overlays, and xy can have one",
	})
	.refine(
		({ overlays = [], ...first }) =>
			new Set([first, ...overlays].map((id) => `${id.attribute_id}/${id.sensor_id}`)).size > overlays.length,
		{ path: ["overlays"], message: "a lane can show a signal only once" },
	);

/** A view: a name, a time range and lanes. Add fields with `safeExtend`. */
export const viewSchema = z
	.object({
		name: lineSchema(VIEW_LIMITS.nameLength),
		window_ms: z
			.int()
			.min(VIEW_LIMITS.minWindowMs)
			.max(VIEW_LIMITS.maxWindowMs)
			.nullable()
			.describe("Length of the time range. With null, the viewer chooses one that suits the signals."),
		at: z
			.int()
			.positive()
			.max(LIMITS.timestampMs)
			.optional()
			.describe("End of a fixed time range, in ms since 1970. Without it, the view is live."),
		time: z.enum(TIME_MODES).optional().describe("What the time axis of recordings shows."),
		lanes: z.array(viewLaneSchema).min(1).max(VIEW_LIMITS.lanes),
	})
	.refine(({ at, window_ms }) => at === undefined || window_ms !== null, {
		path: ["window_ms"],
		message: "a fixed range needs a length",
	})
	.refine(
		({ lanes }) =>
			lanes.reduce((sum, { overlays = [] }) => sum + 1 + overlays.length, 0) <= VIEW_LIMITS.signals,
		{ path: ["lanes"], message: `at most ${VIEW_LIMITS.signals} signals, including overlays` },
	);
