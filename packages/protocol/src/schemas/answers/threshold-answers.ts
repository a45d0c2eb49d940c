import { z } from "zod";

const bound = z.number().nullable();

/** Longest time for which a threshold can be muted, in minutes: a day. */
const MOST_MUTED_MIN = 1_440;

const clock = z.string().regex(/^([01]\d|2[0-3]):[0-5]\d$/, "expected a time of day such as 22:00");

/** Hours of each day in which alarms are shown and tell nobody. */
const quietHours = z.object({
	from: clock,
	to: clock,
	time_zone: z.string().max(64).describe("As Europe/Berlin."),
});

export type QuietHours = z.infer<typeof quietHours>;

/** A bound that somebody set for a signal, and what is beyond it. */
export const thresholdSchema = z.object({
	id: z.string(),
	sensor_id: z.string(),
	sensor_name: z.string(),
	attribute_id: z.string(),
	above: bound.describe("Values above it raise an alarm; null for no such bound."),
	below: bound.describe("Values below it raise an alarm; null for no such bound."),
	margin: z
		.number()
		.describe(
			"An alarm ends once the value is back inside by this much: noise at the bound raises one, not many.",
		),
	sound: z.boolean().describe("Whether pages sound."),
	mail: z.boolean().describe("Whether its owner gets a mail."),
	webhook: z.string().nullable().describe("Where alarms are posted as JSON."),
	quiet: quietHours.nullable().describe("When it is shown and tells nobody, each day."),
	muted_until: z.iso.datetime().nullable().describe("Until then it is shown and tells nobody."),
	alarm: z
		.object({
			at: z.iso.datetime(),
			value: z.number(),
			ended_at: z.iso.datetime().nullable().describe("Since when the signal is inside again."),
			acknowledged: z.boolean().describe("Whether its owner has seen it."),
			silent: z.boolean().describe("Whether it began while muted or in quiet hours."),
		})
		.nullable()
		.describe("The last time the signal was beyond, until that is over and its owner has seen it."),
});

export type Threshold = z.infer<typeof thresholdSchema>;

const settable = z
	.object({
		above: bound,
		below: bound,
		margin: z.number().min(0).describe("When left out, 2 % of the bound and at most 10 % of the range."),
		sound: z.boolean(),
		mail: z.boolean(),
		quiet: quietHours.nullable(),
		webhook: z
			.url({ protocol: /^https?$/ })
			.max(2_000)
			.nullable(),
	})
	.partial();

/** Sets a threshold for a signal. */
export const newThresholdSchema = settable
	.extend({ sensor_id: z.string().min(1), attribute_id: z.string().min(1) })
	.refine(({ above, below }) => (above ?? below ?? null) !== null, {
		message: "expected a bound: `above`, `below` or both",
	});

/** Changes one. */
export const thresholdChangeSchema = settable.extend({
	muted_for_min: z
		.number()
		.min(0)
		.max(MOST_MUTED_MIN)
		.optional()
		.describe("It tells nobody for so many minutes; 0 ends that."),
	acknowledged: z.literal(true).optional().describe("Its owner has seen the present alarm."),
});
