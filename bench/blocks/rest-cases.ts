import { LIMITS } from "@sensocto/protocol";
import { inlineSchemas } from "@sensocto/testkit";
import { outcomeOf, type Rig, slowJson, times } from "./rig.ts";

interface Schema {
	readonly type?: string | readonly string[];
	readonly properties?: Readonly<Record<string, Schema>>;
	readonly required?: readonly string[];
	readonly anyOf?: readonly Schema[];
	readonly items?: Schema;
	readonly enum?: readonly unknown[];
	readonly format?: string;
	readonly minimum?: number;
	readonly maxLength?: number;
	readonly maxItems?: number;
}

interface Operation {
	readonly parameters?: readonly { readonly in: string }[];
	readonly requestBody?: { readonly content: Readonly<Record<string, { readonly schema: Schema }>> };
}

const GROUP = "REST bodies";

/** Routes whose bodies are not JSON of a schema. They have cases of their own. */
const DATA = /\/data$|\/write$/;

/** Routes that take a body without declaring it in the OpenAPI document. */
const UPLOADS = ["POST /socket/longpoll", "POST /socket/events"];

const operationsOf = async (rig: Rig): Promise<[string, string, Operation][]> =>
	Object.entries(inlineSchemas<Operation>(await rig.ok("GET", "/api/openapi"))).flatMap(([path, methods]) =>
		Object.entries(methods).map(([method, each]): [string, string, Operation] => [
			method.toUpperCase(),
			path,
			each,
		]),
	);

/** Returns the largest value that a schema allows. Optional fields with a format, such as URLs, are left out. */
function largest(schema: Schema, sensorId: string, name = ""): unknown {
	const {
		anyOf,
		format,
		items,
		maxItems = 1,
		maxLength = 8,
		minimum = 1,
		properties = {},
		required = [],
	} = schema;
	if (anyOf !== undefined) return largest(anyOf[0]!, sensorId, name);
	if (schema.enum !== undefined) return schema.enum[0];
	const [type] = [schema.type].flat();
	if (type === "array") return times(maxItems, () => largest(items!, sensorId, name));
	if (type === "number" || type === "integer") return Math.max(1, minimum);
	if (type === "boolean") return false;
	if (type === "string")
		return /^sensor(s|_id)$/.test(name)
			? sensorId
			: format === "email"
				? "a@example.org"
				: "a".repeat(maxLength);
	const isSent = (key: string, each: Schema): boolean =>
		required.includes(key) || (each.format ?? each.anyOf) === undefined;
	return Object.fromEntries(
		Object.entries(properties).flatMap(([key, each]) =>
			isSent(key, each) ? [[key, largest(each, sensorId, key)]] : [],
		),
	);
}

/** Sends every JSON route its largest valid body, and slow JSON as the whole body and in each field that can be long. */
export async function restCases(rig: Rig): Promise<void> {
	if (!rig.selects(GROUP)) return;
	await rig.ok("POST", "/api/sensors/rest/data", { x: 1 });
	const { room } = await rig.ok("POST", "/api/rooms", { name: "REST" });
	// The server counts the values of a body before it parses them, so smaller bodies get further.
	const bodies = slowJson(LIMITS.bodyBytes - 400_000);
	const small = slowJson(19_000);
	const whole = [bodies["distinct keys"]!, slowJson(70_000)["distinct keys"]!];
	const inFields = [bodies["one string"]!, small.numbers!, small["distinct keys"]!];
	for (const [method, template, { requestBody }] of await operationsOf(rig)) {
		const schema = requestBody?.content["application/json"]?.schema;
		if (schema === undefined || DATA.test(template)) continue;
		const path = template
			.replace("/rooms/{id}", `/rooms/${room.id}`)
			.replace(/(?<=\/sensors\/)\{\w+\}/, "rest")
			.replace("{attribute}", "x")
			.replace("{resource}", "sensors")
			.replace(/\{\w+\}/g, room.id);
		const valid = largest(schema, "rest") as object;
		const fields = Object.entries((schema.anyOf?.[0] ?? schema).properties ?? {}).flatMap(
			([key, { type }]) => (type === "string" || type === "array" || type === "object" ? key : []),
		);
		const texts = [
			JSON.stringify(valid),
			...whole,
			...fields.flatMap((key) =>
				inFields.map((json) => JSON.stringify({ ...valid, [key]: "\0" }).replace('"\\u0000"', () => json)),
			),
		];
		const token = /^\/api\/(admin|simulator)|simulations/.test(path) ? "" : rig.token;
		await rig.measure(GROUP, `${method} ${template}`, async () => {
			const outcomes = new Set<string>();
			for (const text of texts) outcomes.add(outcomeOf(await rig.send(method, path, text, token)));
			return [...outcomes].join(", ");
		});
	}
}

/** Returns the routes with a body or a query that no case has requested. */
export async function uncoveredRoutes(rig: Rig): Promise<string[]> {
	const inputs = (await operationsOf(rig))
		.filter(
			([, , { parameters = [], requestBody }]) =>
				requestBody || parameters.some((each) => each.in === "query"),
		)
		.map(([method, path]) => `${method} ${path}`);
	return [...inputs, ...UPLOADS].filter((route) => {
		const pattern = new RegExp(`^${route.replace(/\{\w+\}/g, "[^/]+")}$`);
		return ![...rig.requested].some((request) => pattern.test(request));
	});
}
