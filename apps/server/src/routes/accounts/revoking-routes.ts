import type { TypedApp } from "../../infrastructure/typed-app.ts";

/** The routes whose writes can invalidate a session or an access token. None of them succeeds without the database. */
const REVOKING_ROUTES = [
	/^DELETE \/api\/me(?:$|\/sessions|\/tokens)/,
	/^(?:PATCH|DELETE) \/api\/admin\/resources\//,
	/^POST \/api\/auth\/(?:revoke-|two-factor\/|change-password|reset-password|confirm-email|magic-link\/confirm)/,
];

/** Delays the response to a successful revocation until `apply` has finished, so that an outage cannot undo it. */
export function afterRevocations(app: TypedApp, apply: () => Promise<void>): void {
	app.addHook("onRoute", (route) => {
		if (!REVOKING_ROUTES.some((pattern) => pattern.test(`${route.method} ${route.url}`))) return;
		const earlier = [route.onSend ?? []].flat();
		route.onSend = [
			...earlier,
			async (_, { statusCode }) => {
				if (statusCode < 300) await apply();
			},
		];
	});
}
