import { ERRORS, LIMITS } from "@sensocto/protocol";
import { chosenSeed } from "@sensocto/testkit";
import * as fc from "fast-check";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import {
	type ApiOperation,
	type ApiParameter,
	closed,
	operationsOf,
	responseContent,
} from "../harness/api-description.ts";
import { restStory } from "../harness/rest-story.ts";
import { fits, invalid, type JsonSchema, valid } from "../harness/schema-samples.ts";
import { TestServer } from "../launch-server.ts";

/** Number of requests of each kind per operation. Set `FUZZ_REQUESTS=1000` for a long run. */
const REQUESTS = Number(process.env.FUZZ_REQUESTS ?? 5);

/** Routes that need an OpenID provider, a session cookie or a server without an admin. Other tests cover them. */
const NEEDS_MORE = [
	"POST /api/auth/sign-in/social",
	"POST /api/auth/link-social",
	"DELETE /api/me/providers/{id}",
	"POST /api/auth/set-password",
	"POST /api/auth/first-admin",
	"POST /api/me/merge-guest",
	...["enable", "verify-totp", "verify-backup-code", "disable"].map(
		(path) => `POST /api/auth/two-factor/${path}`,
	),
];

/** Number of concurrent requests. */
const LANES = 8;

const ACTIVITY = "one-person";
const LIMIT_MS = 120_000 + REQUESTS * 10_000;
const seed = chosenSeed(undefined);

interface Request {
	readonly url: string;
	readonly body?: unknown;
}

let server: TestServer;
let operations: readonly ApiOperation[];
/** Ids of existing resources, by the path that precedes them. */
const there: Record<string, string> = {};
beforeAll(async () => {
	server = await TestServer.launch({ SIMULATOR_ENABLED: "true" });
	operations = await operationsOf(server);
	await send("POST", { url: "/api/sensors/there/data", body: { temp: 20 } });
	const { room } = (await send("POST", { url: "/api/rooms", body: { name: "There", is_public: true } })).body;
	Object.assign(there, {
		"/api/sensors/": "there",
		"/attributes/": "temp",
		"/api/me/favorites/": "there",
		"/api/rooms/": room.id,
		"/api/rooms/by-code/": room.join_code,
		"/sensors/": "there",
		"/api/admin/resources/": "sensors",
		"/api/simulator/scenarios/": ACTIVITY,
	});
});
afterAll(() => server?.stop());

async function send(method: string, { body, url }: Request, token?: string) {
	const isText = typeof body === "string";
	const response = await fetch(server.url + url, {
		method,
		signal: AbortSignal.timeout(30_000),
		headers: {
			...(body !== undefined && { "content-type": isText ? "application/octet-stream" : "application/json" }),
			...(token !== undefined && { authorization: `Bearer ${token}` }),
		},
		...(body !== undefined && { body: isText ? body : JSON.stringify(body) }),
	});
	const text = await response.text();
	const type = response.headers.get("content-type")?.split(";")[0] ?? null;
	return { status: response.status, type, body: type === "application/json" ? JSON.parse(text) : text };
}

/** Generates a parameter as text: an existing id, or another value that its schema allows. */
function parameter({ name, schema }: ApiParameter, path: string): fc.Arbitrary<string> {
	const known = there[/[^}]*$/.exec(path.split(`{${name}}`)[0]!)![0]];
	const other = valid(schema)
		.map(String)
		.filter((text) => !/^\.{0,2}$/.test(text));
	return known === undefined ? other : fc.oneof({ weight: 3, arbitrary: fc.constant(known) }, other);
}

/** Generates requests for an operation. */
function requests(
	{ parameters = [], path }: ApiOperation,
	body: fc.Arbitrary<unknown>,
	wrong?: { parameter: ApiParameter; value: fc.Arbitrary<string> },
): fc.Arbitrary<Request> {
	const values = parameters.map((each) => {
		if (each.name === wrong?.parameter.name) return wrong.value;
		const present = parameter(each, path);
		return each.required ? present : fc.option(present, { nil: undefined });
	});
	return fc.tuple(fc.tuple(...values), body).map(([given, sent]) => {
		let url = path;
		const query = new URLSearchParams();
		for (const [index, { in: place, name }] of parameters.entries()) {
			const value = given[index];
			if (place === "path") url = url.replace(`{${name}}`, encodeURIComponent(value!));
			else if (value !== undefined) query.set(name, value);
		}
		return { url: query.size === 0 ? url : `${url}?${query}`, ...(sent !== undefined && { body: sent }) };
	});
}

/** Selects operations by path. */
const addresses = ({ path }: ApiOperation) => new RegExp(`^${path.replaceAll(/\{\w+\}/g, "[^/?]+")}(\\?|$)`);

const bodyOf = ({ requestBody }: ApiOperation) => requestBody?.content?.["application/json"]?.schema;

/** Describes what is wrong with a response. */
type Judge = (answer: {
	readonly status: number;
	readonly type: string | null;
	readonly body: { readonly error?: string };
}) => string | undefined;

/** Sends sample requests and returns the problems that `judge` finds, truncated. */
async function trouble(
	{ method }: ApiOperation,
	samples: fc.Arbitrary<Request>,
	judge: Judge,
): Promise<string[]> {
	const waiting = await fc.sample(samples, { seed, numRuns: REQUESTS });
	const found = new Set<string>();
	const lane = async (): Promise<void> => {
		for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
			const answer = await send(method, next);
			const complaint = judge(answer);
			if (complaint === undefined) continue;
			const sent = next.body === undefined ? "" : ` ${JSON.stringify(next.body).slice(0, 200)}`;
			found.add(`${method} ${next.url.slice(0, 120)}${sent}: ${answer.status} ${complaint}`);
		}
	};
	await Promise.all(Array.from({ length: LANES }, lane));
	return [...found].slice(0, 3);
}

/** Describes what is wrong with an operation's response. An error must have a catalogue code and that code's status. */
function judgement(operation: ApiOperation): Judge {
	return ({ body, status, type }) => {
		const content = responseContent(operation, status);
		if (content === null) return "is no documented status";
		const schema = (content[type ?? ""] ?? content["*/*"])?.schema;
		if (schema === undefined)
			return type === null && Object.keys(content).length === 0 ? undefined : `is of type ${type}`;
		if (!fits(closed(schema), body)) return `is not as documented: ${JSON.stringify(body).slice(0, 300)}`;
		if (status < 400) return undefined;
		const entry = (ERRORS as Record<string, { status: number }>)[body.error ?? ""];
		// The InfluxDB routes reject bad data as InfluxDB does.
		const expected = entry?.status === 422 && operation.path.endsWith("/write") ? 400 : entry?.status;
		if (expected !== status) return `is not in the catalogue: ${JSON.stringify(body).slice(0, 300)}`;
		return status === 500 ? "is a failure" : undefined;
	};
}

describe(`the API description (TEST_SEED=${seed})`, () => {
	it("documents every route's successful response, with valid examples", () => {
		const isWrong = ({ examples = [], ...schema }: JsonSchema) =>
			examples.some((each) => !fits(schema, each));
		const vague = operations.filter((operation) => {
			const status = Object.keys(operation.responses).find((each) => each.startsWith("2"));
			const schemas = Object.values(responseContent(operation, Number(status)) ?? {}).map(
				({ schema }) => schema,
			);
			return (schemas.length === 0 && status !== "204") || schemas.some(isWrong);
		});
		expect(vague.map(({ method, path }) => `${method} ${path}`)).toEqual([]);
	});

	it("has a unique ID for every operation, and a name for the schema of every JSON body", async () => {
		const ids = operations.map(({ operationId }) => operationId);
		expect(ids.filter((id) => !/^[a-z][a-zA-Z0-9]+$/.test(id ?? ""))).toEqual([]);
		expect(new Set(ids).size).toBe(operations.length);

		const { components, paths } = (await send("GET", { url: "/api/openapi.json" })).body;
		const unnamed: unknown[] = [];
		JSON.stringify({ components, paths }, (key, value) => {
			const isInlineBody = key === "application/json" && "properties" in value.schema;
			// A schema keeps its title only if a different schema has the same name.
			if (isInlineBody || typeof value?.title === "string") unnamed.push(value);
			return value;
		});
		expect(unnamed).toEqual([]);
		expect(Object.keys(components.schemas)).toEqual(
			expect.arrayContaining(["ErrorResponse", "Room", "NewThresholdInput", "PostRoomsBody"]),
		);
	});

	it(
		"matches the response of every route in normal use",
		async () => {
			const reached = new Set<ApiOperation>();
			await restStory(server, async (method, url, { body, error, token } = {}) => {
				const matching = operations.filter((each) => each.method === method && addresses(each).test(url));
				// As in the router, a fixed path wins over one with parameters.
				const operation = matching.find(({ path }) => !path.includes("{")) ?? matching[0];
				const answer = await send(method, { url, body }, token);
				const isExpected =
					error === undefined ? answer.status < 400 : JSON.stringify(answer.body).includes(error);
				const complaint = isExpected ? judgement(operation!)(answer) : JSON.stringify(answer.body);
				expect(complaint, `${method} ${url}: ${answer.status}`).toBeUndefined();
				// A generated client can send only a body that the description declares.
				const types = Object.keys(operation!.requestBody?.content ?? {});
				const isJson = typeof body !== "string";
				const isDeclared = types.some((type) => (type === "application/json") === isJson);
				expect(body === undefined || isDeclared, `${method} ${url} declares its body`).toBe(true);
				reached.add(operation!);
				return answer.body;
			});
			const missed = operations.filter((each) => !reached.has(each));
			expect(missed.map(({ method, path }) => `${method} ${path}`).sort()).toEqual(NEEDS_MORE.toSorted());
		},
		LIMIT_MS,
	);

	it(
		"matches every route's responses to valid input",
		async () => {
			const found: string[] = [];
			for (const operation of operations) {
				const schema = bodyOf(operation);
				const body = schema === undefined ? fc.constant(undefined) : valid(schema);
				found.push(...(await trouble(operation, requests(operation, body), judgement(operation))));
			}
			expect(found).toEqual([]);
		},
		LIMIT_MS,
	);

	it(
		"matches every route's responses to invalid input",
		async () => {
			const found: string[] = [];
			for (const operation of operations) {
				const judge = judgement(operation);
				const refused: Judge = (answer) => (answer.status < 400 ? "took it" : judge(answer));
				const schema = bodyOf(operation);
				const wrong = schema && invalid(schema);
				if (wrong !== undefined)
					found.push(...(await trouble(operation, requests(operation, wrong), refused)));
				for (const parameter of operation.parameters ?? []) {
					const values = ["", "x".repeat(10_000), "NaN", "-1", "1e999"].filter(
						(text) => !isTaken(parameter, text),
					);
					if (values.length === 0) continue;
					const body = schema === undefined ? fc.constant(undefined) : valid(schema);
					const value = fc.constantFrom(...values);
					found.push(...(await trouble(operation, requests(operation, body, { parameter, value }), refused)));
				}
			}
			expect(found).toEqual([]);
		},
		LIMIT_MS,
	);
});

it("rejects malformed or unstorable requests with a catalogue code", async () => {
	const post = (type: string, body: string) =>
		server.request("/api/rooms", { method: "POST", headers: { "content-type": type }, body });
	const answers = await Promise.all([
		server.request("/api/sensors/%zz"),
		server.request("/api/sensors/a%00b"),
		server.request(`/api/sensors/${"x".repeat(2_000)}`, { method: "PATCH" }),
		post("application/json", "{"),
		post("application/json", String.raw`{"name":"a\u0000b"}`),
		post("application/xml", "<name/>"),
		post("application/json", `{"name":"${"x".repeat(LIMITS.bodyBytes)}"}`),
		server.request("/api/nowhere"),
	]);
	expect(answers.map(({ body, status }) => [status, (body as { error: string }).error])).toEqual([
		...Array.from({ length: 5 }, () => [400, "bad_request"]),
		[415, "unsupported_media_type"],
		[413, "body_too_large"],
		[404, "not_found"],
	]);
	// A client that is still writing can read the rejection.
	const large = `"${"x".repeat(8 * LIMITS.bodyBytes)}"`;
	for (let turn = 0; turn < 10; turn += 1) expect((await post("application/json", large)).status).toBe(413);
	// An escaped backslash followed by `u0000` is harmless.
	expect((await post("application/json", String.raw`{"name":"a\\u0000b"}`)).status).toBe(201);
});

/** Whether a string can be used as a parameter. An empty path parameter would change the route. */
function isTaken({ in: place, schema }: ApiParameter, text: string): boolean {
	if (text === "" && place === "path") return true;
	return fits(schema, text) || fits(schema, Number(text));
}
