import type { IncomingMessage, Server, ServerResponse } from "node:http";
import type { FastifyBaseLogger, FastifyContextConfig, FastifyInstance } from "fastify";
import type { ZodTypeProvider } from "fastify-type-provider-zod";

/** The Fastify instance. It infers the types of each route's request and response from the route's Zod schemas. */
export type TypedApp = FastifyInstance<
	Server,
	IncomingMessage,
	ServerResponse,
	FastifyBaseLogger,
	ZodTypeProvider
>;

/** A route's permission and audit action. Check a constant with `satisfies`, because Fastify accepts unknown keys. */
export type RouteConfig = FastifyContextConfig;

/** JSON Schema of a file's content. */
export const FILE_SCHEMA = { type: "string", format: "binary" };

declare module "fastify" {
	interface FastifySchema {
		/**
		 * Describes a body that the handler reads itself, such as a file, with a JSON Schema for each media type. Generated
		 * clients use the first one. The server does not validate the body against it.
		 */
		rawBody?: Readonly<Record<string, { readonly schema: object }>>;
	}
}
