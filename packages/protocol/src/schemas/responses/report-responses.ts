import { z } from "zod";
import { feedbackSchema } from "../feedback-schema.ts";
import { feelingSchema } from "./finished-practice.ts";
import { goalsSchema, storedPlanSchema } from "./plan-responses.ts";
import { annotationSchema } from "./room-responses.ts";
import { sessionPhaseSchema } from "./session-responses.ts";

const problemSchema = z.enum([
	"no_data",
	"too_short",
	"too_noisy",
	"too_many_gaps",
	"no_beats",
	"no_rhythm",
	"low_sampling_rate",
	"too_few_people",
	"too_large",
	"no_events",
	"too_many_events",
	"implausible_intervals",
]);

/** Why a report has no value. */
export type ReportProblem = z.infer<typeof problemSchema>;

const measurementSchema = z.object({
	value: z.number().nullable(),
	problem: problemSchema.nullable().describe("Why the value is null. See [the manual](/help/api-rooms)."),
});

/** A value, or the reason why there is none. */
export type Measurement = z.infer<typeof measurementSchema>;

const measuresSchema = z.object({
	heart_rate: measurementSchema.describe("Mean, in beats per minute."),
	rmssd: measurementSchema.describe("In ms."),
	sdnn: measurementSchema.describe("In ms."),
	breathing_rate: measurementSchema.describe("Median, in breaths per minute."),
	heart_quality: measurementSchema.describe("Percentage of the time with a usable heart signal."),
	breathing_quality: measurementSchema.describe("Percentage of the time with a usable breathing signal."),
});

/** One person's results for one time range. */
export type Measures = z.infer<typeof measuresSchema>;

/** How slow trends are removed before heart rate variability is measured. See docs/analysis.md. */
export const detrendSchema = z.enum(["none", "smoothness_priors"]);
const beatSource = z.enum(["ecg", "rr", "ppg"]).nullable().describe("`ppg` gives pulse rate variability.");

const range = { from: z.iso.datetime(), to: z.iso.datetime() };

const pacedSchema = z.object({
	coherence: measurementSchema.describe("In percent."),
	heart_swing: measurementSchema.describe("In beats per minute."),
	...measuresSchema.pick({ heart_rate: true, rmssd: true, breathing_rate: true }).shape,
});

/** One person's results over all paced phases of a session. */
export type PacedResults = z.infer<typeof pacedSchema>;

const feedbackResultsSchema = z.object({
	feedback_mean: measurementSchema.describe("Mean level after the baseline, without artifacts."),
	feedback_baseline: measurementSchema.describe("Mean level during the baseline."),
	feedback_target: measurementSchema.describe("Mean target."),
	feedback_on_target: measurementSchema.describe("Percentage of the time after the baseline with a reward."),
});

/** One person's results in a feedback. Levels are in the unit of its expression. */
export type FeedbackResults = z.infer<typeof feedbackResultsSchema>;

const trainedSchema = feedbackSchema.pick({ signal_type: true, expression: true, direction: true }).extend({
	channel: z.string().nullable().describe("The attribute id of the trained signal. Null if it is unknown."),
	unit: z.string().nullable().describe("The unit of the trained signal."),
});

/** A feedback, and the signal with which a person has trained it. */
export type Trained = z.infer<typeof trainedSchema>;

const sessionResultsSchema = pacedSchema.extend(feedbackResultsSchema.partial().shape);

const followingSchema = z.object({
	verdict: z.enum(["followed", "partly", "not_followed", "unclear"]),
	basis: z.enum(["breathing", "heart"]).describe("The measured breaths, or the rhythm of the heartbeat."),
	percent: z.number().describe("Percentage of the measured time at the pacer's rate."),
	rate: z
		.number()
		.nullable()
		.describe("Median breaths per minute while following, or for `not_followed`, while not following."),
});

/** Whether a person followed the pacer. */
export type Following = z.infer<typeof followingSchema>;

const interruptionSchema = z.object({
	cause: z.enum(["slow", "hidden", "interrupted"]).describe("See [the manual](/help/phone)."),
	seconds: z.number().describe("Without the session's pauses."),
});

/** How long a person's phone was in a state that costs results. */
export type Interruption = z.infer<typeof interruptionSchema>;

const pacingSchema = z.object({
	is_resting: z
		.literal(true)
		.optional()
		.describe(
			"Set for a resting reading. The fields then describe all phases, and the time with a heart rate.",
		),
	feedback: trainedSchema
		.optional()
		.describe("Set for a feedback. The fields then describe its phases, and the time with a usable level."),
	pacer_rate: z
		.object({ min: z.number(), max: z.number() })
		.nullable()
		.describe("Null if it was not stored."),
	duration_s: z.number().describe("Length of the paced phases, without pauses."),
	source: z
		.enum(["heart", "pulse", "breathing", "feedback"])
		.nullable()
		.describe(
			"`pulse` is a pulse wave, `heart` any other heart sensor, `breathing` no heart sensor, and `feedback` the trained signal.",
		),
	measured_percent: z
		.number()
		.describe("Share of the paced time with coherence, or else a breathing rate, or else a heart rate."),
	following: followingSchema.nullable().describe("Null without breaths, coherence or the pacer's rate."),
	interruptions: z.array(interruptionSchema).optional().describe("Those within the paced phases."),
});

/** The conditions of a person's paced phases, and how much of them was measured. */
export type Pacing = z.infer<typeof pacingSchema>;

const courseSchema = z.object({
	step_ms: z.number(),
	coherence: z.array(z.number().nullable()).describe("In percent, one value per `step_ms` from the start."),
	breathing_rate: z.array(z.number().nullable()).describe("In breaths per minute, likewise."),
	is_estimated: z.boolean().describe("If true, the breathing rate comes from the rhythm of the heartbeat."),
});

/** One person's coherence and breathing rate over the time of a session. */
export type Course = z.infer<typeof courseSchema>;

const outlineSchema = z.object({
	id: z.string(),
	name: z.string(),
	is_practice: z.literal(true).optional().describe("Set if one person practised alone."),
	...range,
	is_running: z.boolean().describe("If true, `to` is the time of the request."),
	phases: z.array(sessionPhaseSchema.extend(range)),
});

const personSchema = z.object({
	id: z.string().describe("A user id, or `sensor:` and the id of a sensor that belongs to no participant."),
	name: z.string(),
	is_simulated: z.literal(true).optional().describe("Set if the signals come from the simulator."),
	sources: z.array(z.string()).describe("Names of the sensors that the results come from."),
	beat_source: beatSource,
	clock_shift_ms: z.number().describe("The largest estimated clock offset by which a signal was shifted."),
	phases: z
		.array(
			measuresSchema.extend({
				coherence: measurementSchema.describe("Mean, in percent. See [the manual](/help/session-results)."),
				heart_swing: measurementSchema.describe("Height of the heart rate's main wave, in beats per minute."),
				estimated_breathing_rate: measurementSchema
					.exactOptional()
					.describe(
						"Breaths per minute, estimated from the beats. Present if it fills a gap in the measured rates.",
					),
				own_rate: measurementSchema
					.exactOptional()
					.describe(
						"In a tested phase of a resonance test, the person's breaths per minute: measured, or else from the beats.",
					),
				lf: measurementSchema.describe("In ms². It includes the breathing below 9 breaths per minute."),
				hf: measurementSchema.describe("In ms²."),
				corrected_beats: measurementSchema.describe("Percentage of the beats that were left out."),
				following: followingSchema.nullable().describe("Null without breaths, coherence or a pacer."),
				...feedbackResultsSchema.partial().shape,
			}),
		)
		.describe("One entry per phase. Only a phase with a feedback has its results."),
	trained: z
		.array(trainedSchema.nullable())
		.optional()
		.describe("In a session with a feedback, one entry per phase. Null for a phase without one."),
	interruptions: z
		.array(interruptionSchema)
		.optional()
		.describe("States of the person's phone that cost results, longest first."),
	feeling: feelingSchema
		.optional()
		.describe("From 1 (very bad) to 5 (very good), before and after a practice."),
	paced: pacedSchema.optional().describe("The means of the paced phases, weighted by their lengths."),
	pacing: pacingSchema.optional().describe("Present with `paced`. See [the manual](/help/session-results)."),
	course: courseSchema.optional().describe("Present with `paced`."),
	resting: z
		.object({ results: pacedSchema, pacing: pacingSchema })
		.optional()
		.describe("In a practice without a pacer or feedback, the means of all phases and their conditions."),
	feedback: z
		.object({ results: sessionResultsSchema, pacing: pacingSchema })
		.optional()
		.describe("The means over the phases of the feedback that ran longest, and their conditions."),
	resonance: z
		.object({
			rate: z.number().nullable(),
			problem: problemSchema.nullable(),
			edge: z
				.enum(["slowest", "fastest"])
				.optional()
				.describe("Set if the peak may lie beyond the tested rates."),
			ignored_steps: z
				.literal(true)
				.optional()
				.describe("Set if the person's own rate did not follow the pacer's steps."),
		})
		.optional()
		.describe(
			"In a resonance test, the pacer rate with the largest swing. `rate` and `problem` are null if none stood out.",
		),
	timeline: z.array(measuresSchema).describe("One entry per `step_ms` from the start."),
});

const synchronySchema = z.object({
	kind: z.enum(["respiration", "heart rate"]),
	people: z.number().describe("Number of people with a clear rhythm."),
	points: z.array(
		z.object({
			at_ms: z.number().describe("Time since the start."),
			index: z.number().nullable(),
			in_sync: z.boolean(),
		}),
	),
	phases: z
		.array(z.object({ index: measurementSchema, minutes_in_sync: measurementSchema }))
		.describe("One entry per phase. `index` is the mean."),
});

/** The results of a session or recording, as far as the reader may see them. */
export const reportSchema = outlineSchema.extend({
	room_id: z.string().nullable(),
	detrend: detrendSchema,
	step_ms: z.number(),
	sensors: z.array(z.string()).describe("Ids of these people's sensors whose history you may read."),
	people: z.array(personSchema),
	synchrony: z.array(synchronySchema),
	notes: z.array(annotationSchema),
});

export type Report = z.infer<typeof reportSchema>;

/** One person's results in several sessions, oldest first. */
export const comparisonSchema = z.object({
	step_ms: z.number(),
	sessions: z.array(outlineSchema.extend({ results: personSchema })),
});

export type Comparison = z.infer<typeof comparisonSchema>;

const trendSchema = z.object({
	verdict: z
		.enum(["higher", "lower", "no_clear_change", "too_few_weeks"])
		.describe("Compared with the start."),
	weeks: z.number().describe("Number of weeks with a value."),
	start: z
		.number()
		.nullable()
		.describe(
			"Mean of the first 5 sessions, or of the first half if that is fewer. Null if there are too few weeks.",
		),
	recent: z
		.number()
		.nullable()
		.describe(
			"Mean of the last 15 sessions, or of the last half if that is fewer. Null if there are too few weeks.",
		),
	weekly_means: z.array(z.number()).describe("Oldest first."),
});

/** How one measure has changed over the weeks. */
export type Trend = z.infer<typeof trendSchema>;

const trendsSchema = z.object({
	session_id: z.string().describe("The newest session of this kind."),
	conditions: pacingSchema.pick({
		is_resting: true,
		feedback: true,
		pacer_rate: true,
		source: true,
		duration_s: true,
	}),
	from: z.iso.datetime().describe("The start of the first session."),
	to: z.iso.datetime().describe("The start of the last session."),
	measures: z.object({
		coherence: trendSchema,
		heart_swing: trendSchema,
		heart_rate: trendSchema,
		rmssd: trendSchema,
		breathing_rate: trendSchema,
		feedback_mean: trendSchema.optional().describe("Present for a feedback."),
	}),
});

/** The trends in one kind of session. */
export type Trends = z.infer<typeof trendsSchema>;

/** One person's results in their finished sessions, newest first. */
export const progressSchema = z.object({
	sessions: z.array(
		outlineSchema.pick({ id: true, name: true, from: true, is_practice: true }).extend({
			person_name: z.string(),
			results: sessionResultsSchema,
			pacing: pacingSchema,
			feeling: personSchema.shape.feeling,
		}),
	),
	has_more: z.boolean().describe("If true, pass the last session's `from` as `before` to continue."),
	trends: z
		.array(trendsSchema)
		.optional()
		.describe(
			"One entry per kind of session, over all pages. The first is the main kind. See [the manual](/help/session-results#trends).",
		),
});

export type Progress = z.infer<typeof progressSchema>;

/** One person's results in one session. */
export type ProgressEntry = Progress["sessions"][number];

/** A person's recent results, and what in them may need a host's attention. */
export const progressSummarySchema = z.object({
	id: z.string(),
	sessions: progressSchema.shape.sessions.describe(
		"Those of the last 7 days, and at least the last three. Newest first.",
	),
	trends: z.array(trendsSchema).optional().describe("Only the main kind of session."),
	bad_feelings: z
		.int()
		.describe("How many of the latest practices with a `feeling` ended with a bad one, in a row."),
	concerns: z
		.array(z.enum(["not_following", "lower_coherence", "feeling_bad"]))
		.describe("See [the manual](/help/practice#who-needs-attention)."),
});

export type ProgressSummary = z.infer<typeof progressSummarySchema>;

const attendedSchema = outlineSchema.pick({ id: true, name: true, from: true, is_practice: true });

/** A person in the rooms of a host, with the sessions in whose reports the host gets their results. */
export const hostedPersonSchema = z.object({
	id: z.string().describe("The `person` of reports and progress."),
	name: z.string(),
	is_simulated: z.literal(true).optional().describe("Set for a sensor of the simulator."),
	room_ids: z.array(z.string()).describe("Your rooms that the person is in."),
	shares_practice: z.boolean(),
	practice_pauses: z
		.array(z.object({ from: z.iso.datetime().nullable(), until: z.iso.datetime().nullable() }))
		.describe(
			"The periods in which a person who shares their practice may have practised unseen. Null is an open end.",
		),
	plan: storedPlanSchema
		.nullable()
		.describe("The newest plan that your rooms give the person. It does not show their own changes."),
	goals: goalsSchema,
	last_attended_at: z.iso
		.datetime()
		.optional()
		.describe("The start of the last meeting that the person joined, measured or not."),
	follow_up: z
		.object({
			is_absent: z.boolean(),
			days_due: z
				.int()
				.nullable()
				.describe("The plan's days per week. Null unless you could see a whole week of practice under it."),
		})
		.nullable()
		.describe("Null unless the person takes part in a [running course](/help/practice#who-needs-attention)."),
	last_session: attendedSchema.nullable().describe("In one of your rooms, or shared practice."),
	recent_sessions: z.array(attendedSchema).describe("Those of the last 7 days, newest first."),
});

export type HostedPerson = z.infer<typeof hostedPersonSchema>;

const text = z.string();
const place = z.object({ phase_number: z.number(), phase: text, ...range, measure: text, unit: text });
const method = z.object({ beat_source: beatSource, detrend: detrendSchema });
const row = { ...place.partial().shape, ...measurementSchema.shape, ...method.partial().shape };

/** One row per sensor, phase and measure, and the names of all events. A sensor without phases has one row with the `problem`. */
export const conditionReportSchema = z.object({
	events: z.array(text),
	rows: z.array(z.object({ sensor_id: text, sensor: text, ...row })),
});

export type ConditionReport = z.infer<typeof conditionReportSchema>;
