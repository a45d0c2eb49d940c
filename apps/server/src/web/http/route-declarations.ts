import type { FastifyContextConfig, RouteOptions } from "fastify";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Action } from "../../policy/may.ts";

/** The sensor or room that `:id` names, the caller's account (`self`), the platform, or its operational data. */
const RESOURCES = ["sensor", "room", "self", "platform", "operations"] as const;

/** The kind of resource on which a route checks a permission. */
export type RouteResource = (typeof RESOURCES)[number];

/** Reasons why a route writes no audit entry. */
type AuditExemption =
	| "no personal data"
	/** Reads the caller's own data, or changes data that affects only the caller, such as preferences. */
	| "own data"
	/** Reads only names, settings, files or latest values that the caller may see. */
	| "no past samples"
	/** Creates content that records who wrote it and when. */
	| "stored with its author"
	/** Signs in or out, or exchanges one credential for another. */
	| "authentication"
	/** Receives the caller's samples. */
	| "ingestion"
	/** Carries channel messages. Each channel checks permissions and writes its own entries. */
	| "transport";

/** A route and its declaration, as `GET /api/admin/routes` lists it. */
export interface DeclaredRoute extends Pick<FastifyContextConfig, "permission" | "audit"> {
	readonly method: string;
	readonly url: string;
	/** Whether the route is missing from the OpenAPI description. */
	readonly hidden: boolean;
}

const CONFIG_KEYS: readonly string[] = [
	"permission",
	"audit",
	"node",
	"gather",
	"listsSensors",
	"changesNoCache",
] satisfies (keyof FastifyContextConfig)[];

/** The only routes that libraries may mount: the files of the web UI and of Swagger UI. */
const LIBRARY_FILES = /^\/(\*|api\/docs(\/(json|yaml|static\/(\*|index\.html|swagger-initializer\.js))?)?)$/;

/**
 * Checks the declaration of every route that is registered afterwards. The server
 * does not start if a declaration is missing or invalid.
 *
 * @returns A function that lists the routes.
 */
export function checkDeclarations(app: TypedApp): () => DeclaredRoute[] {
	const routes: { route: RouteOptions; isAuthenticated: boolean }[] = [];
	app.addHook("onRoute", function (route) {
		const isRead = [route.method].flat().every((method) => method === "GET" || method === "HEAD");
		if (isRead && LIBRARY_FILES.test(route.url))
			route.config = { permission: "public", audit: { exempt: "no personal data" } };
		routes.push({ route, isAuthenticated: this.hasRequestDecorator("identity") });
	});
	// The check waits until all `onRoute` hooks have run, because they can change a route's `config`.
	app.addHook("onReady", async () => {
		const problems = routes.flatMap(({ isAuthenticated, route }) => {
			const problem = problemOf(route, isAuthenticated);
			return problem === undefined ? [] : `${route.method} ${route.url} ${problem}.`;
		});
		if (problems.length > 0) throw new Error(problems.join("\n"));
	});
	return () =>
		routes.flatMap(({ route: { config, method: methods, schema, url } }) => {
			const { audit, permission } = config!;
			return [methods]
				.flat()
				.map((method) => ({ method, url, permission, audit, hidden: schema?.hide === true }));
		});
}

function problemOf({ config, url }: RouteOptions, isAuthenticated: boolean): string | undefined {
	const unknown = Object.keys(config ?? {}).find((key) => !CONFIG_KEYS.includes(key));
	if (unknown !== undefined) return `has the unknown config key "${unknown}"`;
	if (!config?.permission) return "needs a permission in its config";
	if (!config.audit) return "needs an audit action or exemption in its config";
	const { audit, permission } = config;
	const [resource] = splitPermission(permission);
	if (isAuthenticated) {
		if (!RESOURCES.includes(resource)) return 'is authenticated, so its permission must be "RESOURCE:ACTION"';
		const needsId = resource === "sensor" || resource === "room";
		return needsId && !/\/:id(\/|$)/.test(url) ? `needs an :id that names the ${resource}` : undefined;
	}
	if (permission !== "public" && permission !== "in handler")
		return `is an open route, so nothing checks its permission "${permission}"`;
	return typeof audit === "string"
		? "is an open route, so its handler must write the audit entry"
		: undefined;
}

/** Splits the permission of an authenticated route into its resource and action. */
export function splitPermission(permission: string): [RouteResource, Action] {
	return permission.split(":") as [RouteResource, Action];
}

declare module "fastify" {
	interface FastifyContextConfig {
		/**
		 * The permission that the route checks.
		 * - `"RESOURCE:ACTION"`, in a part's `routes`: checked with `may` before the handler runs. A handler that returns
		 *   or changes further resources, such as a list, checks each of them too.
		 * - `"public"`, in `openRoutes`: anyone may call the route.
		 * - `"in handler"`, in `openRoutes`: the handler checks a credential, such as a token, a code or a link.
		 */
		permission: `${RouteResource}:${Action}` | "public" | "in handler";
		/** The action that is logged on success, the action that the handler logs itself, or the reason for no entry. */
		audit: string | { readonly inHandler: string } | { readonly exempt: AuditExemption };
	}
}
