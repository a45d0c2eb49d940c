import { Readable } from "node:stream";
import { personExportSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { UserStore } from "../../accounts/users/user-store.ts";
import type { PersonalArchive } from "../../domain/exports/personal-archive.ts";
import type { FormulasPart } from "../../domain/formulas/part.ts";
import type { PracticePlans } from "../../domain/practice/practice-plans.ts";
import type { Attendees } from "../../domain/recordings/sessions/attendees.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { ViewsPart } from "../../domain/views/part.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { LiveLinks } from "../../web/live-links/live-links.ts";
import { workOf } from "../request-work.ts";

interface PersonalExportContext {
	readonly archive: PersonalArchive;
	readonly attendees: Pick<Attendees, "exportOf">;
	readonly formulas: Pick<FormulasPart, "store" | "view">;
	readonly me: Me;
	readonly ownership: Pick<Ownership, "resource">;
	readonly plans: Pick<PracticePlans, "exportOf" | "pastOf">;
	readonly users: Pick<UserStore, "exportOf">;
	readonly links: Pick<LiveLinks, "of">;
	readonly views: Pick<ViewsPart, "list">;
}

const config = { permission: "self:see", audit: "export personal data" } satisfies RouteConfig;
const tags = ["accounts"];

const archiveFile = {
	description: "A ZIP file with `account.json`, and a CSV file for each of the caller's sensors.",
	content: { "application/zip": { schema: z.unknown() } },
};

/** Registers the routes with which people download their own data. */
export function personalExportRoutes(app: TypedApp, context: PersonalExportContext): void {
	const { archive, me, ownership, plans, users } = context;

	async function accountOf(identity: Identity) {
		const account = await me.account(identity);
		const data = {
			...(await users.exportOf(account)),
			practice_plans: await plans.exportOf(account),
			past_practice_plans: await plans.pastOf(account),
			attended_sessions: await context.attendees.exportOf(account),
			formulas: context.formulas.store.of(account).map((each) => context.formulas.view(identity, each)),
			views: await context.views.list(identity, account),
			live_links: await context.links.of(account),
		};
		const isShown = (id: string): boolean => may(identity, "see past", ownership.resource(id));
		const recordings = data.recordings.map((each) => ({ ...each, sensors: each.sensors.filter(isShown) }));
		// The ID of another person's sensor can contain their name.
		const annotations = data.annotations.map((each) =>
			each.sensor_id === null || isShown(each.sensor_id) ? each : { ...each, sensor_id: null },
		);
		const thresholds = data.thresholds.map((each) =>
			isShown(each.sensor_id) ? each : { ...each, sensor_id: "" },
		);
		return { ...data, annotations, favorites: data.favorites.filter(isShown), recordings, thresholds };
	}

	app.get(
		"/api/me/export",
		{
			config,
			schema: { summary: "Export my account's details", tags, response: { 200: personExportSchema } },
		},
		({ identity }) => accountOf(identity),
	);

	app.get(
		"/api/me/archive",
		{
			config,
			schema: { summary: "Download my account's details and samples", tags, response: { 200: archiveFile } },
		},
		async ({ identity, method }, reply) => {
			const account =
				identity.kind === "guest"
					? { profile: { id: identity.id, name: identity.name } }
					: await accountOf(identity);
			// The local user gets the same sensors after a sign-in on another machine.
			const isLocal = "is_local" in account.profile && account.profile.is_local;
			const reader: Identity = isLocal ? { kind: "open", localUserId: account.profile.id } : identity;
			// A HEAD request only checks for errors, but Fastify would read its whole body.
			const content = method === "HEAD" ? [] : await archive.write(reader, account, workOf(identity, reply));
			return reply
				.type("application/zip")
				.header("content-disposition", 'attachment; filename="sensocto-data.zip"')
				.send(Readable.from(content, { objectMode: false }));
		},
	);
}
