import { z } from "zod";
import { appliedFilter } from "./applied-filter.ts";

const value = z.number().nullable();

/** The statistics of one hour, day or month. A value is null if the period has no data for it. */
export const statisticsPeriodSchema = z.object({
	from: z.string().describe("Start of the period, as ISO 8601 with the zone's offset."),
	to: z.string().describe("Start of the next period."),
	count: z.int().describe("Number of samples with a known value."),
	min: value,
	max: value,
	mean: value.describe("Weighted by time. Null for an angle."),
	sum: value.describe("Sum of the samples."),
	integral: value.describe("In the signal's unit times hours: W gives Wh."),
	coverage: z.number().describe("Share of the period in which the value is known, from 0 to 1."),
	increase: value.optional().describe("For a meter: the sum of its steps."),
	resets: z.int().optional().describe("For a meter: the number of resets."),
	uncertain: z
		.boolean()
		.optional()
		.describe("For a meter: whether an outage or a fault may have changed the increase."),
});

/** The statistics of one signal in consecutive periods. */
export const signalStatisticsSchema = z.object({
	sensor_id: z.string(),
	attribute_id: z.string(),
	field: z.string(),
	unit: z.string().nullable(),
	zone: z.string(),
	every: z.enum(["hour", "day", "month"]),
	meter: z.enum(["lifetime", "resetting"]).nullable(),
	max_gap_s: z.number(),
	filter: appliedFilter,
	periods: z.array(statisticsPeriodSchema),
});

/** See {@link statisticsPeriodSchema}. */
export type StatisticsPeriod = z.infer<typeof statisticsPeriodSchema>;

/** See {@link signalStatisticsSchema}. */
export type SignalStatistics = z.infer<typeof signalStatisticsSchema>;

/** The samples of a time range, summarised. A value is null if it is unknown. */
export const rangeSummarySchema = z.object({
	count: statisticsPeriodSchema.shape.count,
	first: value,
	last: value,
	min: value,
	max: value,
	mean: value.describe("Each sample has the same weight."),
	exact: z.boolean().describe("False if samples have expired. Only their whole minutes are then included."),
	details: z
		.object({
			sd: value.describe("The sample standard deviation, as in pandas."),
			gaps: z.int().describe("Number of time ranges in which samples are missing or unknown."),
			gaps_ms: z.number().describe("Their total duration."),
			max_step_ms: z.number().describe("The longest interval that is not a gap."),
		})
		.nullable()
		.optional()
		.describe("On request. Null if samples have expired, or if they are more than 1 000 000."),
	filter: appliedFilter,
});

/** See {@link rangeSummarySchema}. */
export type RangeSummary = z.infer<typeof rangeSummarySchema>;

/** The power spectrum of a time range by Welch's method, or the reason why it has none. */
export const rangeSpectrumSchema = z.object({
	count: statisticsPeriodSchema.shape.count,
	problem: z
		.enum(["too_few_samples", "too_many_samples", "gaps", "irregular", "constant", "expired"])
		.nullable(),
	spectrum: z
		.object({
			rate_hz: z.number(),
			segment: z.int().describe("Samples per segment."),
			step_hz: z.number(),
			peak_hz: z.number().describe("The frequency above 0 Hz with the highest density."),
			density: z.array(z.number()).describe("From 0 Hz, in the signal's unit squared per Hz."),
			gaps: z.int().optional().describe("With `between_gaps`: the number of gaps."),
			used: z.int().optional().describe("With `between_gaps`: the samples in runs of at least one segment."),
		})
		.nullable()
		.describe("Equals `scipy.signal.welch(x, fs=rate_hz, nperseg=segment)`. Null if there is a problem."),
	filter: appliedFilter,
});

/** See {@link rangeSpectrumSchema}. */
export type RangeSpectrum = z.infer<typeof rangeSpectrumSchema>;

/** The spectra of a time range's half-overlapping segments, or the reason why it has none. */
export const rangeSpectrogramSchema = z.object({
	count: statisticsPeriodSchema.shape.count,
	problem: rangeSpectrumSchema.shape.problem,
	spectrogram: z
		.object({
			rate_hz: z.number(),
			segment: z.int().describe("Samples per segment."),
			step_hz: z.number(),
			averaged: z.int().describe("Number of consecutive segments whose mean is one column."),
			columns: z.array(
				z.object({
					from: z.number().describe("Start of the middle half of the first segment, in ms of device time."),
					to: z.number().describe("End of the middle half of the last segment."),
					density: z.array(z.number()).describe("From 0 Hz, in the signal's unit squared per Hz."),
				}),
			),
		})
		.nullable()
		.describe(
			'Between gaps, it equals `scipy.signal.spectrogram(x, rate_hz, "hann", segment, segment // 2)`. Null if there is a problem.',
		),
	filter: appliedFilter,
});

/** See {@link rangeSpectrogramSchema}. */
export type RangeSpectrogram = z.infer<typeof rangeSpectrogramSchema>;
