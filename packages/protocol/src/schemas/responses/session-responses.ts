import { z } from "zod";
import { PACER_LIMITS } from "../../pacer.ts";
import { SESSION_LIMITS } from "../../session-limits.ts";
import { feedbackSchema } from "../feedback-schema.ts";
import { recordingChangeSchema, recordingSchema } from "./recording-responses.ts";
import { assignmentsSchema, type Wearer } from "./wearer-responses.ts";

const within = ([min, max]: readonly [number, number]) => z.number().min(min).max(max);

/** The rhythm of a pacer. */
export const rhythmSchema = z.object({
	rate: within(PACER_LIMITS.rate).describe("Breaths per minute."),
	ratio: z.object({
		inhale: within(PACER_LIMITS.inhale),
		hold: within(PACER_LIMITS.hold),
		exhale: within(PACER_LIMITS.exhale),
		hold_out: within(PACER_LIMITS.hold_out).optional(),
	}),
});

/** The rate of a pacer, and the relative lengths of the stages of its breath. */
export type Rhythm = z.infer<typeof rhythmSchema>;

/** A person's resonance rate. */
export const resonanceSchema = z.object({
	rate: z.number().nullable().describe("Breaths per minute."),
	ratio: rhythmSchema.shape.ratio
		.optional()
		.describe("The stages of the tested breath, if the test's plan set them."),
});

export type Resonance = z.infer<typeof resonanceSchema>;

/** A phase of a session's plan. */
export const plannedPhaseSchema = z.object({
	name: z.string().trim().min(1).max(SESSION_LIMITS.phaseName),
	duration_s: z
		.int()
		.min(1)
		.max(SESSION_LIMITS.durationS)
		.nullable()
		.default(null)
		.describe("Null if the phase lasts until a host starts the next one."),
	paced: z.boolean().default(false).describe("Whether the room's pacer runs during the phase."),
	rhythm: rhythmSchema.optional().describe("Set on the pacer when the phase starts. Default: unchanged."),
	feedback: feedbackSchema.optional().describe("Each person's browser runs it on their own signal."),
});

export type PlannedPhase = z.infer<typeof plannedPhaseSchema>;

const planSchema = z.array(plannedPhaseSchema).min(1).max(SESSION_LIMITS.phases);

/** A phase that has started. */
export const sessionPhaseSchema = z.object({
	name: z.string(),
	from: z.iso.datetime(),
	to: z.iso.datetime().nullable().describe("Null while the phase is running."),
	paced: z.boolean(),
	feedback: feedbackSchema.optional(),
	pacer_rate: z
		.object({
			min: z.number(),
			max: z.number(),
			ramp_until: z.iso.datetime().optional().describe("The end of the last gradual change of the rate."),
		})
		.optional()
		.describe("The rates to which the running pacer was set during a paced phase, per minute."),
	paused: z
		.array(z.object({ from: z.iso.datetime(), to: z.iso.datetime() }))
		.optional()
		.describe("The pauses that have ended. They do not count towards the phase's duration."),
});

const sessionProgressSchema = recordingSchema.pick({ id: true, name: true, from: true, to: true }).extend({
	room_id: z.string(),
	paused_at: z.iso.datetime().nullable().describe("The start of the current pause, if there is one."),
	plan: planSchema.describe("All phases as planned, including those that have not started."),
	phases: z.array(sessionPhaseSchema).describe("The phases that have started, in the order of `plan`."),
});

/** A session without its participants. */
export type SessionProgress = z.infer<typeof sessionProgressSchema>;

/** A session: a recording in a room, with named phases. (`sessionSchema` describes a sign-in.) */
export const guidedSessionSchema = sessionProgressSchema.extend({
	is_practice: z.literal(true).optional().describe("Set if one person practised alone."),
	participants: z
		.array(
			z.object({
				user_id: z
					.string()
					.nullable()
					.describe("A user or guest id. Null if the sensor is not attributed to a person."),
				name: z.string(),
				name_id: z
					.string()
					.optional()
					.describe(
						"Set if the sensors are assigned to a name. Reports and progress use it as the person's id.",
					),
				sensors: z.array(z.string()),
			}),
		)
		.describe("Only the sensors whose history of the session the caller may read."),
	attendees: z
		.array(z.string())
		.optional()
		.describe("In a room's list: the ids of the members who joined. Only hosts get those of other people."),
});

export type GuidedSession = z.infer<typeof guidedSessionSchema>;

/** The room's running session, as sent in the room channel's event `session`. */
export interface RunningSession extends SessionProgress {
	/** People who asked for a pause. Hosts get all of them; other people get only themselves. */
	readonly pauses: readonly { readonly user_id: string; readonly name: string }[];
	/** The assigned sensors whose wearers this person may know. Absent if there are none. */
	readonly wearers?: readonly Wearer[];
	/** The last target that a host has set for the recipient. */
	readonly target?: MovedTarget;
}

/** A target that a host has set for one person's feedback. */
export interface MovedTarget {
	/** Index of the phase whose feedback it belongs to. */
	readonly phase: number;
	readonly value: number;
	/** Counts the person's targets in the session, so that a browser applies each of them once. */
	readonly number: number;
}

/** Request to start a session. */
export const newSessionSchema = z.object({
	name: recordingSchema.shape.name,
	plan: planSchema.refine(
		(plan) => plan.reduce((sum, { duration_s }) => sum + (duration_s ?? 0), 0) <= SESSION_LIMITS.durationS,
		{ message: `expected phases of at most ${SESSION_LIMITS.durationS / 3_600} hours in total` },
	),
	wearers: assignmentsSchema,
});

/** Request to change a session. */
export const sessionChangeSchema = recordingChangeSchema.extend({
	paused: z.boolean().optional().describe("Stops or restarts the clock of the phase, and the pacer."),
});

/** Request to end the running phase. */
export const nextPhaseSchema = z.object({
	current: z
		.int()
		.min(0)
		.describe("Index of the running phase. A repeated or late request therefore cannot skip a phase."),
	phase: plannedPhaseSchema.optional().describe("A new phase to start. Default: the next one of the plan."),
});

/** Request to move a person's target. */
export const targetChangeSchema = z.object({
	current: z.int().min(0).describe("Index of the running phase, which must have a feedback."),
	target: z.number().describe("In the unit of the feedback's level."),
});
