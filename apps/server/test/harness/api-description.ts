import { isRecord } from "@sensocto/protocol";
import { inlineSchemas } from "@sensocto/testkit";
import type { TestServer } from "../launch-server.ts";
import type { JsonSchema } from "./schema-samples.ts";

/** A parameter of an operation, as OpenAPI describes it. */
export interface ApiParameter {
	readonly name: string;
	readonly in: "path" | "query";
	readonly required?: boolean;
	readonly schema: JsonSchema;
}

interface Content {
	readonly content?: Readonly<Record<string, { readonly schema: JsonSchema }>>;
}

/** One HTTP method of one path. */
export interface ApiOperation {
	readonly method: string;
	readonly path: string;
	readonly operationId?: string;
	readonly summary?: string;
	readonly parameters?: readonly ApiParameter[];
	readonly requestBody?: Content & { readonly required?: boolean };
	readonly responses: Readonly<Record<string, Content>>;
}

/** Returns all operations in the server's OpenAPI document, with their schemas inlined. */
export async function operationsOf(server: TestServer): Promise<readonly ApiOperation[]> {
	const { body } = await server.request("/api/openapi.json");
	const paths = inlineSchemas<Omit<ApiOperation, "method" | "path">>(body);
	return Object.entries(paths).flatMap(([path, methods]) =>
		Object.entries(methods).map(([method, operation]) => ({
			...operation,
			method: method.toUpperCase(),
			path,
		})),
	);
}

/** Returns an operation's documented response for a status, by media type. Empty if it has no body. */
export function responseContent(
	{ responses }: ApiOperation,
	status: number,
): NonNullable<Content["content"]> | null {
	const found = responses[status] ?? responses[`${Math.floor(status / 100)}XX`];
	return found === undefined ? null : (found.content ?? {});
}

/** Returns a copy of the schema that forbids additional properties. */
export function closed(schema: JsonSchema): JsonSchema {
	return JSON.parse(JSON.stringify(schema), (_key, value: unknown) =>
		isRecord(value) &&
		isRecord(value.properties) &&
		value.type === "object" &&
		!("additionalProperties" in value)
			? { ...value, additionalProperties: false }
			: value,
	);
}
