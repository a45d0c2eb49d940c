import { doneSchema, newViewSchema, savedViewSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { ViewsPart } from "../../domain/views/part.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import type { LiveLinks } from "../../web/live-links/live-links.ts";

interface ViewRoutesContext {
	readonly links: Pick<LiveLinks, "replaceView">;
	readonly me: Pick<Me, "account">;
	readonly views: ViewsPart;
}

const READ = { permission: "self:see", audit: { exempt: "own data" } } satisfies RouteConfig;
const CHANGE = { ...READ, permission: "self:change" } satisfies RouteConfig;

const tags = ["views"];
const params = z.object({ id: z.uuid().describe("The view's id.") });
const querystring = z.object({
	show_more: z.stringbool().optional().describe("Confirms that the view's live links show more afterwards."),
});
const response = { 200: z.object({ view: savedViewSchema }) };

/** Registers the routes for the caller's saved views. */
export function viewRoutes(app: TypedApp, { links, me, views }: ViewRoutesContext): void {
	const { find, resolve, show, store } = views;

	app.get(
		"/api/views",
		{
			config: READ,
			schema: {
				summary: "List my saved views",
				tags,
				response: { 200: z.object({ views: z.array(savedViewSchema) }) },
			},
		},
		async ({ identity }) => ({
			views: await views.list(identity, await me.account(identity)),
		}),
	);

	app.post(
		"/api/views",
		{ config: CHANGE, schema: { summary: "Save a view", tags, body: newViewSchema, response } },
		async ({ body, identity }) => ({
			view: show(identity, await store.add(await me.account(identity), resolve(identity, body))),
		}),
	);

	app.get(
		"/api/views/:id",
		{ config: READ, schema: { summary: "Get a saved view", tags, params, response } },
		async ({ identity, params: { id } }) => ({ view: show(identity, await find(identity, "see", id)) }),
	);

	app.put(
		"/api/views/:id",
		{
			config: CHANGE,
			schema: { summary: "Replace a saved view", tags, params, querystring, body: newViewSchema, response },
		},
		async ({ body, identity, params, query }) => {
			const before = await find(identity, "change", params.id);
			const row = await links.replaceView(before, resolve(identity, body), query.show_more === true);
			return { view: show(identity, row) };
		},
	);

	app.delete(
		"/api/views/:id",
		{
			config: CHANGE,
			schema: { summary: "Delete a saved view", tags, params, response: { 200: doneSchema } },
		},
		async ({ identity, params }) => {
			const { id } = await find(identity, "change", params.id);
			await store.remove(id);
			return { ok: true };
		},
	);
}
