import { isRecord } from "@sensocto/protocol";
import { inlineSchemas } from "@sensocto/testkit";
import type { ComparedServer } from "../compared-server.ts";

interface Operation {
	readonly parameters?: readonly { name: string; required?: boolean; schema: unknown }[];
	readonly requestBody?: unknown;
	readonly responses: unknown;
}

const PROSE = new Set(["description", "examples", "title"]);

/** Records the parameters, bodies and responses that the OpenAPI document specifies for each route. */
export async function apiDescription(server: ComparedServer): Promise<void> {
	const client = server.client("OpenAPI");
	const routes: Record<string, object> = {};
	const paths = inlineSchemas<Operation>(await client.read("/api/openapi.json"));
	for (const [path, operations] of Object.entries(paths))
		for (const [method, { parameters = [], requestBody, responses }] of Object.entries(operations))
			routes[`${method.toUpperCase()} ${path}`] = {
				parameters: Object.fromEntries(
					parameters.map(({ name, schema }) => [name, contract(schema, ["enum"])]),
				),
				required: parameters.filter(({ required }) => required).map(({ name }) => name),
				body: contract(requestBody, ["enum"]),
				responses: contract(responses, ["enum", "required"]),
			};
	client.record("routes", routes);
}

/**
 * Returns a schema without its prose.
 *
 * @param mayGrow The lists in which a new item breaks no program. They become objects, so that it counts as a new field.
 */
function contract(schema: unknown, mayGrow: readonly string[]): unknown {
	if (Array.isArray(schema)) return schema.map((item) => contract(item, mayGrow));
	if (!isRecord(schema)) return schema;
	const result: Record<string, unknown> =
		schema.type === "object" && !mayGrow.includes("required") ? { required: [] } : {};
	for (const [key, value] of Object.entries(schema)) {
		if (PROSE.has(key) && !isRecord(value)) continue;
		const isSet = mayGrow.includes(key) && Array.isArray(value);
		result[key] = isSet ? Object.fromEntries(value.map((item) => [item, true])) : contract(value, mayGrow);
	}
	return result;
}
