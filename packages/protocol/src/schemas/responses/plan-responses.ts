import { z } from "zod";
import { overlongStage, PACER_LIMITS } from "../../pacer.ts";
import { feedbackSchema } from "../feedback-schema.ts";
import { rhythmSchema } from "./session-responses.ts";

/** The rhythm or feedback, the length and the weekly goal of practice at home. */
export const practicePlanSchema = z.object({
	rhythm: rhythmSchema
		.refine((rhythm) => overlongStage(rhythm) === undefined, {
			message: `expected stages of at most ${PACER_LIMITS.exhale[1]} s at this rate`,
		})
		.nullable()
		.describe("If null, each person breathes at their resonance rate."),
	feedback: feedbackSchema
		.optional()
		.describe("If set, the practice has this feedback instead of the pacer."),
	minutes: z.int().min(1).max(60).describe("The length of one practice."),
	days_per_week: z.int().min(1).max(7).nullable().describe("Null if there is no goal."),
});

export type PracticePlan = z.infer<typeof practicePlanSchema>;

/** A plan with its room and person. */
export const storedPlanSchema = practicePlanSchema.extend({
	room_id: z.string().nullable().describe("The room whose host has set it. Null for a person's own plan."),
	person_id: z.string().nullable().describe("Null for the plan of a whole room."),
	set_at: z.iso.datetime(),
});

export type StoredPlan = z.infer<typeof storedPlanSchema>;

/** The history of a person's goal. */
export const goalsSchema = z
	.array(z.object({ from: z.iso.datetime(), days_per_week: z.int().nullable() }))
	.optional()
	.describe(
		"The days per week that applied from each time on, oldest first. Absent if there never was a goal.",
	);

/** The plans of one person. */
export const myPlansSchema = z.object({
	plan: storedPlanSchema.nullable().describe("The one that applies: the newest of mine and `host_plans`."),
	host_plans: z
		.array(storedPlanSchema)
		.describe("For each of my rooms, my personal plan or else the room's. Newest first."),
	goals: goalsSchema,
});

export type MyPlans = z.infer<typeof myPlansSchema>;
