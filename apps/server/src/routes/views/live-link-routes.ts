import { LINK_LIMITS, LIVE_LINK_PATH } from "@sensocto/protocol";
import { doneSchema, linkLaneSchema, liveLinkSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { ViewsPart } from "../../domain/views/part.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import type { LiveLinks } from "../../web/live-links/live-links.ts";

interface LiveLinkRoutesContext {
	readonly links: LiveLinks;
	readonly me: Pick<Me, "account">;
	/** The server's public origin, if the operator has set one. */
	readonly publicOrigin: string | undefined;
	readonly views: Pick<ViewsPart, "find">;
}

const READ = { permission: "self:see", audit: { exempt: "own data" } } satisfies RouteConfig;

const tags = ["views"];
const ofView = z.object({ id: z.uuid().describe("The view's id.") });
const ofLink = ofView.extend({ link: z.uuid().describe("The link's id.") });

const newLink = z.strictObject({
	expires_in_s: z
		.int()
		.min(1)
		.max(LINK_LIMITS.maxLifetimeS)
		.nullable()
		.optional()
		.describe("Default: 7 days. With null, the link never expires."),
});

/** Registers the routes with which users manage their live links. A link's key is a credential for none of them. */
export function liveLinkRoutes(
	app: TypedApp,
	{ links, me, publicOrigin, views }: LiveLinkRoutesContext,
): void {
	app.get(
		"/api/live-links",
		{
			config: READ,
			schema: {
				summary: "List my live links",
				tags,
				response: { 200: z.object({ links: z.array(liveLinkSchema) }) },
			},
		},
		async ({ identity }) => ({ links: await links.of(await me.account(identity)) }),
	);

	app.get(
		"/api/views/:id/links",
		{
			config: READ,
			schema: {
				summary: "List a view's live links, and what a new one would show",
				tags,
				params: ofView,
				response: { 200: z.object({ links: z.array(liveLinkSchema), lanes: z.array(linkLaneSchema) }) },
			},
		},
		async ({ identity, params }) => {
			const { definition, id, owner_id } = await views.find(identity, "change", params.id);
			return { links: await links.of(owner_id, id), lanes: await links.lanesOf({ definition, owner_id }) };
		},
	);

	app.post(
		"/api/views/:id/links",
		{
			config: { permission: "self:change", audit: "create a live link" },
			schema: {
				summary: "Create a live link",
				description:
					"Anyone who has the URL sees the view without signing in. Only this response contains it.",
				tags,
				params: ofView,
				body: newLink.nullish(),
				response: { 200: z.object({ link: liveLinkSchema.extend({ url: z.string() }) }) },
			},
		},
		async ({ body, host, identity, params, protocol }) => {
			const { expires_in_s: lifetimeS = LINK_LIMITS.defaultLifetimeS } = body ?? {};
			const { key, ...link } = await links.create(await views.find(identity, "change", params.id), lifetimeS);
			return { link: { ...link, url: `${publicOrigin ?? `${protocol}://${host}`}${LIVE_LINK_PATH}#${key}` } };
		},
	);

	app.post(
		"/api/views/:id/links/:link/resume",
		{
			config: { permission: "self:change", audit: "resume a live link" },
			schema: {
				summary: "Show a live link's suspended and unconfirmed lanes again",
				tags,
				params: ofLink,
				response: { 200: z.object({ link: liveLinkSchema }) },
			},
		},
		async ({ identity, params }) => ({
			link: await links.resume(await views.find(identity, "change", params.id), params.link),
		}),
	);

	app.delete(
		"/api/views/:id/links/:link",
		{
			config: { permission: "self:change", audit: "revoke a live link" },
			schema: { summary: "Revoke a live link", tags, params: ofLink, response: { 200: doneSchema } },
		},
		async ({ identity, params }) => {
			await links.revoke((await views.find(identity, "change", params.id)).id, params.link);
			return { ok: true };
		},
	);
}
