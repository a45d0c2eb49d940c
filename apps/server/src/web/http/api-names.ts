import { isDeepStrictEqual } from "node:util";
import { isRecord } from "@sensocto/protocol";
import * as protocolSchemas from "@sensocto/protocol/schemas";
import { z } from "zod";

type JsonSchema = Record<string, unknown>;

interface Content {
	readonly content?: Record<string, { schema: JsonSchema }>;
}

interface Operation {
	readonly operationId: string;
	readonly requestBody?: Content;
	readonly responses: Readonly<Record<string, Content>>;
}

/** The part of an OpenAPI document that contains the schemas of bodies. */
export interface ApiDocument {
	readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
	readonly components?: object;
}

/** Keywords that describe one use of a schema. They stay next to the reference. */
const ANNOTATIONS = new Set(["description", "default", "examples", "readOnly", "deprecated"]);

/** Keywords whose value is a schema or a list of schemas. */
const SUBSCHEMAS = new Set(["items", "prefixItems", "additionalProperties", "anyOf", "oneOf", "allOf"]);

const capitalised = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/**
 * Returns the ID of an operation: `getRoomsByIdMembers` for `GET /api/rooms/:id/members`.
 *
 * Generated clients name their methods after it. It depends only on the method and the path, which never change.
 */
export function operationIdOf(method: string, url: string): string {
	const path = url.replace(/^\/api\//, "").replaceAll(":", "/by/");
	const words = path.split(/[^a-zA-Z0-9]+/);
	return method.toLowerCase() + words.map(capitalised).join("");
}

/** Gives each object and union that the protocol exports a title: `RoomMember` for `roomMemberSchema`. */
export function titleProtocolSchemas(): void {
	for (const [name, schema] of Object.entries<unknown>(protocolSchemas)) {
		if (!(schema instanceof z.ZodObject || schema instanceof z.ZodUnion)) continue;
		const title = capitalised(name.replace(/Schema$/, ""));
		z.globalRegistry.add(schema, { ...schema.meta(), title });
	}
}

/**
 * Moves the schemas of JSON bodies to `components`, so that generated clients have named types.
 *
 * A schema with a title is named after it. In a request the name ends in `Input`, because fields with a default are
 * optional there. Any other body is named after its operation, and ends in `Body` or `Result`.
 */
export function nameSchemas(original: ApiDocument): ApiDocument {
	// The original uses one object in several places.
	const document: ApiDocument = JSON.parse(JSON.stringify(original));
	const components = new Components();
	const operations = Object.values(document.paths).flatMap((methods) => Object.values(methods));
	for (const { operationId, requestBody, responses } of operations) {
		const name = capitalised(operationId);
		components.extractBody(requestBody, "Input", `${name}Body`);
		for (const [index, [status, response]] of Object.entries(responses).entries())
			components.extractBody(response, "", `${name}Result${index === 0 ? "" : status}`);
	}
	return { ...document, components: { ...document.components, schemas: components.sorted() } };
}

/** The named schemas of one document. */
class Components {
	readonly #schemas = new Map<string, JsonSchema>();

	/** Replaces the JSON schema of a request or response with a reference. */
	extractBody(body: Content | undefined, suffix: string, defaultName: string): void {
		const media = body?.content?.["application/json"];
		if (media === undefined) return;
		const schema = this.#extract(media.schema, suffix);
		const hasStructure = ["properties", ...SUBSCHEMAS].some((keyword) => keyword in schema);
		media.schema = hasStructure ? this.#reference(defaultName, schema) : schema;
	}

	sorted(): Record<string, JsonSchema> {
		return Object.fromEntries([...this.#schemas].sort(([a], [b]) => a.localeCompare(b, "en")));
	}

	/** Returns a schema in which every subschema with a title is a reference. */
	#extract(original: JsonSchema, suffix: string): JsonSchema {
		const visit = (value: unknown): unknown => {
			if (Array.isArray(value)) return value.map(visit);
			return isRecord(value) ? this.#extract(value, suffix) : value;
		};
		const schema = { ...original };
		for (const keyword of SUBSCHEMAS) if (keyword in schema) schema[keyword] = visit(schema[keyword]);
		if (isRecord(schema.properties)) {
			const properties = Object.entries(schema.properties);
			schema.properties = Object.fromEntries(properties.map(([key, value]) => [key, visit(value)]));
		}
		return typeof schema.title === "string" ? this.#reference(schema.title + suffix, schema) : schema;
	}

	/** Stores a schema and returns a reference to it. Returns the schema itself if a different one has the name. */
	#reference(name: string, schema: JsonSchema): JsonSchema {
		const entries = Object.entries(schema).filter(([keyword]) => keyword !== "title");
		const definition = Object.fromEntries(entries.filter(([keyword]) => !ANNOTATIONS.has(keyword)));
		const annotations = Object.fromEntries(entries.filter(([keyword]) => ANNOTATIONS.has(keyword)));
		if (!isDeepStrictEqual(this.#schemas.get(name) ?? definition, definition)) return schema;
		this.#schemas.set(name, definition);
		return { $ref: `#/components/schemas/${name}`, ...annotations };
	}
}
