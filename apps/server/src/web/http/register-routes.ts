import { Readable } from "node:stream";
import { SensoctoError } from "@sensocto/protocol";
import type { FastifyRequest } from "fastify";
import type { Authenticator } from "../../accounts/authenticator.ts";
import type { Exposure } from "../../accounts/exposure/exposure.ts";
import { proximityOf } from "../../infrastructure/at-this-machine.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Parts } from "../../part.ts";
import { hasFullAccess, isLimitedByStop } from "../../policy/admins.ts";
import { type Identity, ignoringStops, personOf, withListedIds } from "../../policy/identity.ts";
import { may, usesAdminAccess } from "../../policy/may.ts";
import { isOriginAllowed } from "../../policy/origin.ts";
import type { Resource } from "../../policy/resources.ts";
import { mayCallRoute, type RouteRequest } from "../../policy/restricted.ts";
import type { AuditLog } from "../../storage/audit/audit-log.ts";
import type { Forwarder } from "./forwarder.ts";
import type { RefusalLog } from "./refusal-log.ts";
import { type DeclaredRoute, type RouteResource, splitPermission } from "./route-declarations.ts";

/** Dependencies of the REST API. */
export interface HttpContext {
	readonly authenticator: Authenticator;
	readonly exposure: Pick<Exposure, "observe">;
	/** Calls `end` when the caller's credential becomes invalid. Returns a function that stops watching. */
	readonly whileValid: (who: Identity, end: () => void) => () => void;
	readonly parts: Parts;
	readonly forwarder: Forwarder;
	/** Resolves the sensor id that a caller supplied to the sensor's actual id. */
	readonly resolveSensorId: (who: Identity, sensorId: string) => string;
	readonly audit: AuditLog;
	/** Additional origins that may send state-changing requests. */
	readonly allowedOrigins: readonly string[];
	readonly refusals: RefusalLog;
}

/** The entity under which the audit log stores an action on each resource. */
const ENTITIES: Readonly<Record<RouteResource, string>> = {
	sensor: "sensors",
	room: "rooms",
	self: "users",
	platform: "platform",
	operations: "platform",
};

/** Registers the routes of every part. Open routes are public; the others require permission (except in open mode). */
export async function registerRoutes(
	app: TypedApp,
	{ allowedOrigins, resolveSensorId, audit, authenticator, parts, refusals, whileValid }: HttpContext,
	listRoutes: () => DeclaredRoute[],
): Promise<void> {
	// CSRF protection: browsers also send our cookies with requests from other sites.
	app.addHook("onRequest", async ({ headers, method, raw }) => {
		if (method !== "GET" && method !== "HEAD" && !isOriginAllowed(raw, allowedOrigins))
			throw new SensoctoError("origin_not_allowed", { origin: headers.origin });
	});
	app.addHook("onError", async ({ headers }, _reply, error) => {
		if (error.code === "origin_not_allowed" && headers.origin !== undefined)
			refusals.record("origin", headers);
	});
	for (const { openRoutes } of parts.all) await openRoutes?.(app);
	await app.register(async (api) => {
		api.decorateRequest("identity");
		api.addHook("onRequest", async (request) => {
			const caller = await authenticator.request(request.headers, proximityOf(request));
			if (caller === null) throw new SensoctoError("unauthorized");
			// The web app's download links cannot send a header. They authenticate with a cookie.
			const isListed =
				request.headers["sensor-ids"] === "listed" || request.headers.authorization === undefined;
			const listed = isListed ? withListedIds(caller) : caller;
			const wantsAll = (request.query as { shared_only?: unknown }).shared_only === "false";
			const who = hasFullAccess(request.routeOptions.url!, wantsAll) ? ignoringStops(listed) : listed;
			if (!mayCallRoute(who, request.method, request.routeOptions.url!))
				throw new SensoctoError("restricted_sign_in");
			const [kind, action] = splitPermission(request.routeOptions.config.permission);
			const params = request.params as { id: string };
			if (kind === "sensor") params.id = resolveSensorId(who, params.id);
			const resource: Resource =
				kind === "sensor" || kind === "room" ? parts.resource(kind, params.id) : { kind };
			if (!may(who, action, resource)) throw refusalFor(who, resource);
			// A deletion reveals nothing.
			if (resource.kind === "sensor" && request.method !== "DELETE") {
				if (action === "change" && isLimitedByStop(who, resource)) throw refusalFor(who, resource);
				if (usesAdminAccess(who, resource)) audit.recordRead(who, resource);
			}
			request.identity = who;
		});
		api.addHook("preHandler", async (request) => {
			if (!mayCallRoute(request.identity, request.method, request.routeOptions.url!, request as RouteRequest))
				throw new SensoctoError("restricted_sign_in");
		});
		// A slow download, such as an export, must not outlive its session or token.
		api.addHook("onSend", async ({ identity }, { raw }, payload) => {
			if (payload instanceof Readable && identity && !raw.destroyed)
				raw.once(
					"close",
					whileValid(identity, () => raw.destroy()),
				);
		});
		// Not `onResponse`, which does not run if the client has disconnected.
		api.addHook("onSend", async (request, reply) => {
			if (reply.statusCode < 400 && request.method !== "HEAD" && !request.isForwardedAway)
				note(request, audit);
		});
		api.get(
			"/api/admin/routes",
			{
				config: { permission: "operations:see", audit: { exempt: "no personal data" } },
				schema: { hide: true },
			},
			() => ({ routes: listRoutes() }),
		);
		for (const { routes } of parts.all) await routes?.(api);
	});
}

/** The fields whose text the audit log stores. Any other text may be a secret, such as a webhook URL or a room code. */
const LOGGED_TEXTS = new Set([
	...["name", "sensor_name", "display_name", "color", "unit", "scenario", "mode", "level"],
	...["sensor_id", "attribute", "attribute_id", "from", "to", "clock"],
	...["role", "visibility", "history", "live_audience", "history_audience", "guest_retention"],
]);

function withoutSecrets(key: string, value: unknown): unknown {
	// A header can have the name of a logged field.
	if (key === "webhook_headers" && value !== null) return "(not logged)";
	return typeof value === "string" && !LOGGED_TEXTS.has(key) ? "(not logged)" : value;
}

/** Writes a request to the audit log, if its route declares an audit action. */
function note({ body, identity, params, query, routeOptions }: FastifyRequest, audit: AuditLog): void {
	const { audit: action, permission } = routeOptions.config;
	if (typeof action !== "string") return;
	const [kind] = splitPermission(permission);
	const { id = null, ...others } = params as { id?: string };
	const isSelf = kind === "self";
	const { schema = {} } = routeOptions;
	// Input without a schema is unchecked. The parameters of an upload name the file, which must be erasable.
	const input =
		body instanceof Readable
			? {}
			: { ...(schema.querystring ? (query as object) : {}), ...(schema.body ? (body as object) : {}) };
	const fields = JSON.parse(JSON.stringify(input, withoutSecrets));
	audit.record(identity, {
		action,
		entity: ENTITIES[kind],
		entityId: isSelf ? (personOf(identity)?.id ?? null) : id,
		changes: { ...(isSelf ? { id } : {}), ...others, ...fields },
	});
}

/** A resource that the caller may not see is reported as not found. */
function refusalFor(who: Identity, resource: Resource): SensoctoError {
	if (resource.kind === "sensor" && !may(who, "see", resource))
		return new SensoctoError("sensor_not_found", { sensor_id: resource.id });
	if (resource.kind === "room" && !may(who, "see", resource))
		return new SensoctoError("room_not_found", { room_id: resource.id });
	return new SensoctoError("forbidden");
}
