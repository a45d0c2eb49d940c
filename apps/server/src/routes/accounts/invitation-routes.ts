import { SensoctoError } from "@sensocto/protocol";
import { accountInvitationSchema, doneSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Invitations } from "../../accounts/invitations/invitations.ts";
import type { Auth } from "../../accounts/users/auth.ts";
import { newAccountSchema } from "../../accounts/users/confirmed-account.ts";
import { setTokenCookie } from "../../accounts/users/session.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";

interface InvitationRoutesContext {
	readonly audit: AuditLog;
	readonly auth: Auth;
	readonly invitations: Invitations;
	readonly publicUrl: () => string;
}

const tags = ["accounts"];

/** Registers the routes with which admins create, list and revoke invitations. */
export function invitationRoutes(app: TypedApp, context: InvitationRoutesContext): void {
	const { audit, invitations, publicUrl } = context;
	app.get(
		"/api/admin/invitations",
		{
			config: { permission: "operations:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List pending invitations",
				tags,
				response: { 200: z.object({ invitations: z.array(accountInvitationSchema) }) },
			},
		},
		async () => ({ invitations: await invitations.list() }),
	);

	app.post(
		"/api/admin/invitations",
		{
			config: { permission: "operations:change", audit: { inHandler: "create invitation" } },
			schema: {
				summary: "Create an invitation link",
				tags,
				body: newAccountSchema.pick({ email: true }),
				response: { 200: accountInvitationSchema.extend({ url: z.string().describe("Shown only once.") }) },
			},
		},
		async ({ body, identity }) => {
			const { secret, ...invitation } = await invitations.create(body.email, identity);
			audit.record(identity, {
				action: "create invitation",
				entity: "tokens",
				entityId: invitation.id,
				changes: {},
			});
			const url = new URL(`/invitation/${secret}`, publicUrl());
			// For display only: the server takes the address from the stored invitation.
			url.searchParams.set("email", invitation.email);
			return { ...invitation, url: url.href };
		},
	);

	app.delete(
		"/api/admin/invitations/:id",
		{
			config: { permission: "operations:change", audit: { inHandler: "revoke invitation" } },
			schema: {
				summary: "Revoke an invitation",
				tags,
				params: z.object({ id: z.uuid() }),
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params, url }) => {
			if (!(await invitations.revoke(params.id))) throw new SensoctoError("not_found", { path: url });
			audit.record(identity, {
				action: "revoke invitation",
				entity: "tokens",
				entityId: params.id,
				changes: {},
			});
			return { ok: true };
		},
	);
}

/** Registers the public route that creates the invited account and signs it in. */
export function acceptInvitationRoute(app: TypedApp, { auth, invitations }: InvitationRoutesContext): void {
	const token = z.string().min(1).max(200).describe("The last path segment of the invitation link.");
	app.post(
		"/api/auth/accept-invitation",
		{
			config: { permission: "in handler", audit: { exempt: "authentication" } },
			schema: {
				summary: "Accept an invitation",
				tags,
				body: newAccountSchema.omit({ email: true }).extend({ token }),
				response: { 200: doneSchema },
			},
		},
		async (request, reply) => {
			const { token: secret, ...account } = request.body;
			const userId = await invitations.accept(secret, account);
			setTokenCookie(request, reply, await auth.createSession(userId, request));
			return { ok: true };
		},
	);
}
