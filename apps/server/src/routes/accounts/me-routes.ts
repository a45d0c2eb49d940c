import { SensoctoError } from "@sensocto/protocol";
import { meSchema } from "@sensocto/protocol/schemas";
import type { FastifyReply, FastifyRequest } from "fastify";
import { z } from "zod";
import { type Authenticator, guestTokenOf } from "../../accounts/authenticator.ts";
import { dropExpiredCookies, renewCookie } from "../../accounts/cookie-renewal.ts";
import type { Me } from "../../accounts/me.ts";
import { proximityOf } from "../../infrastructure/at-this-machine.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";

const OWN = { permission: "in handler", audit: { exempt: "own data" } } satisfies RouteConfig;

interface MeRoutesContext {
	readonly authenticator: Authenticator;
	readonly me: Me;
}

/** Registers the routes that return the current user. The browser client uses them to check whether it must sign in. */
export async function meRoutes(app: TypedApp, { authenticator, me }: MeRoutesContext): Promise<void> {
	const handler = async (request: FastifyRequest, reply: FastifyReply) => {
		if (guestTokenOf(request.headers) !== null) await dropExpiredCookies(request, reply, authenticator);
		const identity = await authenticator.request(request.headers, proximityOf(request));
		if (identity === null)
			return reply.code(401).send({ ok: false, ...new SensoctoError("unauthorized").toJSON() });
		if (identity.kind === "user" || identity.kind === "guest") renewCookie(request, reply);
		return { ok: true, user: await me.view(identity) };
	};
	const described = {
		tags: ["accounts"],
		response: { 200: z.object({ ok: z.boolean(), user: meSchema }) },
	};
	app.get("/api/me", { config: OWN, schema: { summary: "Get the current user", ...described } }, handler);
	app.get("/api/auth/verify", { config: OWN, schema: { summary: "Verify a token", ...described } }, handler);
	app.post("/api/auth/verify", { config: OWN, schema: { summary: "Verify a token", ...described } }, handler);
}
