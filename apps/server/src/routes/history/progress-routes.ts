import { MAX_SUMMARIES } from "@sensocto/protocol";
import {
	hostedPersonSchema,
	progressSchema,
	progressSummarySchema,
	resonanceSchema,
} from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { HostedPeople } from "../../domain/practice/progress/hosted-people.ts";
import type { PersonProgress } from "../../domain/practice/progress/person-progress.ts";
import type { ProgressSummaries } from "../../domain/practice/progress/progress-summaries.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { workOf } from "../request-work.ts";

/** Dependencies of {@link progressRoutes}. */
export interface ProgressRoutesContext {
	readonly me: { view(who: Identity): Promise<{ readonly id: string }> };
	readonly people: Pick<HostedPeople, "list" | "ownRecentSessions">;
	readonly progress: Pick<PersonProgress, "page" | "resonance">;
	readonly summaries: Pick<ProgressSummaries, "list">;
}

/** Maximum number of sessions per page. Each may need an analysis. */
const MAX_PAGE = 30;

const config = { permission: "platform:see", audit: { inHandler: "read history" } } satisfies RouteConfig;
const tags = ["sessions"];

const querystring = z.object({
	person: z.string().min(1).max(1_000).optional().describe("The `id` of a person in a report. Default: me."),
	before: z.iso
		.datetime({ offset: true })
		.optional()
		.describe("Only sessions that started before this time."),
	kind: z
		.enum(["paced", "resting", "feedback"])
		.default("paced")
		.describe(
			"Selects the sessions with a paced phase, the resting readings, or the sessions with a feedback.",
		),
	limit: z.coerce.number().int().min(1).max(MAX_PAGE).default(12),
	trends: z
		.enum(["wait", "if_ready"])
		.optional()
		.describe(
			"Adds `trends`. With `if_ready`, they are left out while many sessions still need an analysis.",
		),
});

const summariesQuery = z.object({
	people: z
		.string()
		.transform((ids) => ids.split(","))
		.pipe(z.array(z.string().min(1).max(1_000)).max(MAX_SUMMARIES))
		.describe(`The comma-separated ids of up to ${MAX_SUMMARIES} people.`),
	trends: z
		.enum(["wait", "if_ready"])
		.default("if_ready")
		.describe(
			"With `if_ready`, a person's `trends` are left out while many of their sessions need an analysis.",
		),
	only: z
		.literal("concerns")
		.optional()
		.describe("Leaves out the people without `concerns`. The audit log records no read of these."),
});

/** Registers the routes for a person's results over many sessions. */
export function progressRoutes(
	app: TypedApp,
	{ me, people, progress, summaries }: ProgressRoutesContext,
): void {
	app.get(
		"/api/progress",
		{
			config,
			schema: {
				summary: "List a person's results in sessions, alone and in groups, newest first",
				description: "Contains only the sessions in whose reports you get this person's results.",
				tags,
				querystring,
				response: { 200: progressSchema },
			},
		},
		async ({ identity, query }, reply) =>
			progress.page(identity, query.person ?? (await me.view(identity)).id, query, workOf(identity, reply)),
	);

	app.get(
		"/api/progress/summaries",
		{
			config,
			schema: {
				summary: "Summarise the progress of several people",
				description: "Uses only the sessions in whose reports you get each person's results.",
				tags,
				querystring: summariesQuery,
				response: {
					200: z.object({
						summaries: z.array(progressSummarySchema),
						pending: z
							.array(z.string())
							.describe("The people whose `trends` were left out, and who may have further `concerns`."),
					}),
				},
			},
		},
		({ identity, query }, reply) => summaries.list(identity, query, workOf(identity, reply)),
	);

	app.get(
		"/api/me/people",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List the people in the rooms that I host",
				description: "Contains only the sessions in whose reports you get a person's results.",
				tags,
				response: { 200: z.object({ people: z.array(hostedPersonSchema) }) },
			},
		},
		async ({ identity }) => ({ people: await people.list(identity, (await me.view(identity)).id) }),
	);

	app.get(
		"/api/me/recent-sessions",
		{
			config: { permission: "platform:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List the sessions of the last 7 days in which I was measured",
				tags,
				response: { 200: hostedPersonSchema.pick({ recent_sessions: true }) },
			},
		},
		async ({ identity }) => ({
			recent_sessions: await people.ownRecentSessions(identity, (await me.view(identity)).id),
		}),
	);

	app.get(
		"/api/me/resonance",
		{
			config,
			schema: {
				summary: "Get the resonance rate that my reports have named last",
				tags,
				response: { 200: resonanceSchema },
			},
		},
		async ({ identity }, reply) =>
			progress.resonance(identity, (await me.view(identity)).id, workOf(identity, reply)),
	);
}
