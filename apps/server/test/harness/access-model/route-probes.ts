import { Agent, request } from "node:http";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { Caller, THROUGH_PROXY } from "../access-fixture.ts";
import type { JsonSchema } from "../schema-samples.ts";
import { unzipTexts } from "../unzip-texts.ts";
import { WORD_PREFIX } from "./markers.ts";
import type { Route } from "./routes.ts";
import { GUEST, NAMES, SIGNAL, STALE_SIGNAL, type World } from "./world.ts";

/** One request to a route. */
export interface Probe {
	readonly route: Route;
	readonly path: string;
	readonly body?: object | undefined;
	/** Whether the probe only varies a parameter that is unlikely to matter, or attempts a change. */
	readonly isSecondary: boolean;
}

export interface ProbeResult extends Probe {
	readonly status: number;
	/** The response's headers and body. */
	readonly text: string;
}

type Values = Record<string, unknown>;

/** An expression whose results are markers, and whose window reaches into the preceding step. */
export const MARKER_WINDOW = "highest(x, 2s)";

const UNKNOWN_ID = "0192d3f0-0000-7000-8000-000000000000";

/** Secondary probes are the majority, so each of them is sent only at every so many steps. */
const SECONDARY_INTERVAL = 5;

/** The routes on which an admin has full access without asking for it. */
const FULL_ACCESS = /^\/api\/(admin|dev\/mailbox)\b/;

const ARCHIVE = "/api/me/archive";
const EXPORT = "/api/export";
const HISTORY = "/api/sensors/:id/attributes/:attribute/history";
const STATISTICS = "/api/sensors/:id/attributes/:attribute/statistics";
const SUMMARY = "/api/sensors/:id/attributes/:attribute/summary";
const SPECTROGRAM = "/api/sensors/:id/attributes/:attribute/spectrogram";
const SPECTRUM = "/api/sensors/:id/attributes/:attribute/spectrum";

const dateOf = (ms: number): string => new Date(ms).toISOString().slice(0, 10);

const agent = new Agent({ keepAlive: true, maxSockets: 4 });

/** The IDs and times with which the probes fill their parameters. */
export interface Subjects {
	readonly sensors: readonly string[];
	readonly attributes: readonly string[];
	readonly rooms: readonly { id: string; code: string }[];
	readonly people: readonly string[];
	readonly sessions: readonly string[];
	readonly searches: readonly string[];
	readonly from: number;
	readonly to: number;
	/** Times whose neighbouring samples are requested. */
	readonly instants: readonly number[];
	/** The steps of aligned tables, in ms. The marker test has none, because a mean of markers could be another marker. */
	readonly stepsMs?: readonly number[];
	/** An expression in `x` for the history. */
	readonly filter: string;
	/** Further expressions, whose results are no markers. */
	readonly otherFilters?: readonly string[];
}

/** Returns the sensors in an order that changes with the step, so that each of them is paired with every other in turn. */
function sensorsAt(step: number): string[] {
	const [first, ...others] = NAMES;
	const order = [first!, ...others.map((_, index) => others[(index + step) % others.length]!)];
	return step % 2 === 0 ? order : order.reverse();
}

const subjectsOf = (world: World): Subjects => ({
	sensors: sensorsAt(world.model.step).map((sensor) => world.idOf(sensor)),
	attributes: [SIGNAL, STALE_SIGNAL],
	rooms: world.rooms,
	people: NAMES.map((name) => world.as(name).id),
	sessions: [
		...world.sessions.slice(-2),
		...world.practices.slice(-1),
		...world.model.phones.get("ann")!.uploads.slice(-1),
	].map(({ id }) => id),
	searches: [WORD_PREFIX],
	from: world.stepTimes[0]!,
	to: Date.now(),
	instants: world.stepTimes.slice(-2, -1),
	filter: MARKER_WINDOW,
});

/** Returns the queries of a sensor's exports whose parameters have an effect only together. */
function combinedExports(
	{ attributes, filter, stepsMs = [] }: Subjects,
	id: string,
	recording: string,
): Values[] {
	const signals = (choice: object): string => JSON.stringify([{ sensor_id: id, ...choice }]);
	const asEvents = signals({ event_ids: attributes });
	const tables = stepsMs.slice(0, 1).flatMap((every_ms) => [
		{ every_ms, recording },
		{ every_ms, origin: "start", elapsed_to_ms: 60_000 },
		{ every_ms, origin: "marker", marker: "1", signals: asEvents, elapsed_from_ms: -60_000 },
	]);
	return [
		...tables,
		...attributes.slice(-2).map((each) => ({ signals: signals({ attribute_ids: [each] }) })),
		{ signals: asEvents, format: "events" },
		{ recording, filter },
		// The error names the times of the stored samples.
		{ from: 0, to: 1, clock: "server" },
	].map((query) => ({ sensors: [id], ...query }));
}

/**
 * Returns the values to try for each parameter, by its name. A key such as `rooms/:id` applies to a path parameter that
 * follows this segment. The key of a route's URL has its complete queries, and with a leading `+` it has further ones.
 */
function candidates(subjects: Subjects): Record<string, readonly unknown[]> {
	const { people, sensors } = subjects;
	const rooms = [...subjects.rooms.map(({ id }) => id), LOBBY_ROOM_ID];
	const sessions = subjects.sessions.length === 0 ? [UNKNOWN_ID] : subjects.sessions;
	const all = (keys: string, values: readonly unknown[]) => keys.split(" ").map((key) => [key, values]);
	const forPlots = { extremes: true, neighbours: true, outages: true, since: true };
	const instants = subjects.instants.map((ms) => ({ ...forPlots, from: ms, to: ms }));
	const range = { from: subjects.from, to: subjects.to };
	const onBothClocks = (query: Values): Values[] => [query, { ...query, clock: "server" }];
	return Object.fromEntries([
		...all("sensors/:id sensor other sensor_id row", sensors),
		...all("sensors", [
			...sensors.map((id) => [id]),
			// Reading samples takes most of the test's time, so each sensor is in only one pair.
			...sensors.flatMap((id, index) =>
				index % 2 === 0 ? [[id, sensors[(index + 1) % sensors.length]]] : [],
			),
		]),
		...all("attribute attribute_id", subjects.attributes),
		...all("rooms/:id media/:id room", rooms),
		...all("code", [subjects.rooms[0]!.code]),
		...all("people/:id person", people),
		...all("ids people", [people]),
		...all("connectors/:id", ["device-ann-of-ann"]),
		...all("sessions/:id reports/:id session recording", sessions),
		...all("resource", ["sensors", "audit_log"]),
		...all("q", subjects.searches),
		...all("every_ms", subjects.stepsMs ?? []),
		...all("from", [subjects.from]),
		...all("to at", [subjects.to]),
		...all(HISTORY, [
			{},
			{ ...forPlots, max_points: 4 },
			...[subjects.filter, ...(subjects.otherFilters ?? [])].map((filter) => ({ ...forPlots, filter })),
			{ ...forPlots, changes: true },
			{ ...forPlots, clock: "server" },
			...instants,
		]),
		...all(
			`+${EXPORT}`,
			sensors.flatMap((id) => combinedExports(subjects, id, sessions.at(-1)!)),
		),
		...all(SUMMARY, onBothClocks({ ...range, details: true })),
		...all(SPECTROGRAM, onBothClocks(range)),
		...all(SPECTRUM, [...onBothClocks(range), { ...range, between_gaps: true }]),
		// A meter reads the most samples and has every value, so one query is enough.
		...all(STATISTICS, [
			{ from: dateOf(subjects.from), to: dateOf(subjects.to), zone: "UTC", meter: "lifetime" },
		]),
		// Ends a streaming response.
		...all("duration_s", [0.02]),
		// The test creates nothing that these parameters could name.
		...all("formulas/:id imports/:id removal edit annotation attached correction guest/:id", [UNKNOWN_ID]),
		...all("views/:id", [UNKNOWN_ID]),
		...all("command", [UNKNOWN_ID]),
		...all("hash", ["0".repeat(64)]),
		...all("file", [`${"0".repeat(64)}.mp3`]),
		...all("* name token secret type scenario after", ["unknown"]),
	]);
}

/**
 * Returns the requests that a person can send without changing the model's state:
 * - every GET route;
 * - every POST route whose body names sensors, because it may read them;
 * - every other route about a sensor or a room that the person may not change.
 *
 * @throws Error if a route has a parameter that the test cannot fill
 */
export function probesFor(world: World, name: string): Probe[] {
	const { model } = world;
	const known = candidates(subjectsOf(world));
	const closed = [
		...NAMES.filter((each) => !model.isAdmin(name) && model.sensors.get(each)!.owner !== name).map(
			(each) => `/api/sensors/${world.idOf(each)}`,
		),
		// An admin's request passes the permission check also for a deleted room, and fails only if its handler needs the room.
		...world.rooms
			.filter((_, index) => !model.isAdmin(name) && !model.seesRoom(name, model.rooms[index]!))
			.map(({ path }) => path),
	];
	const stopped = NAMES.filter((each) => model.isAdmin(name) && !model.sees(name, each)).map(
		(each) => `/api/sensors/${world.idOf(each)}`,
	);
	return world.routes.flatMap((route) => {
		// A public route does not depend on the caller.
		if (route.permission === "public" && name !== GUEST) return [];
		const isForAdmins = FULL_ACCESS.test(route.url) || route.permission.startsWith("operations:");
		if (isForAdmins && model.isAdmin(name)) return [];
		if (route.permission.startsWith("operations:") && route.method === "GET")
			return fill(route, known).map((probe, index) => ({ ...probe, isSecondary: index > 0 }));
		if (route.method === "GET" || readsByPost(route)) return fill(route, known);
		// The route that deletes an annotation checks its permission in its handler.
		const isGuarded = /^(sensor|room):/.test(route.permission) || route.url.endsWith("/:annotation");
		if (route.method === "HEAD" || !isGuarded) return [];
		const probes = fill(route, known, true);
		// An admin's plain request can delete a stopped sensor's data, but cannot edit it.
		const isEdit = route.permission === "sensor:change" && route.method !== "DELETE";
		return [...closed, ...(isEdit ? stopped : [])].flatMap(
			(prefix) => probes.find(({ path }) => path.startsWith(prefix)) ?? [],
		);
	});
}

/** Returns the requests to these routes. @throws Error if a route has a parameter that the test cannot fill */
export function probesOf(routes: readonly Route[], subjects: Subjects): Probe[] {
	const known = candidates(subjects);
	return routes.flatMap((route) => fill(route, known));
}

const bodyOf = (route: Route): JsonSchema => {
	const schema = route.requestBody?.content?.["application/json"]?.schema ?? {};
	return schema.anyOf?.find(({ properties }) => properties) ?? schema;
};

export const readsByPost = (route: Route): boolean =>
	route.method === "POST" && !route.url.includes(":") && "sensors" in (bodyOf(route).properties ?? {});

function fill(route: Route, known: Record<string, readonly unknown[]>, isPathOnly = false): Probe[] {
	const valuesOf = (key: string, schema?: JsonSchema, fullKey = key): readonly unknown[] => {
		const values = known[fullKey] ?? known[key] ?? schema?.enum;
		if (values !== undefined) return values;
		throw new Error(
			`Cannot probe ${route.method} ${route.url}: add values for "${fullKey}" to \`candidates\` in route-probes.ts.`,
		);
	};
	/** Returns every combination of the required fields, and each of them with each value of an optional field. */
	const combine = (fields: readonly { name: string; required?: boolean; schema: JsonSchema }[]): Values[] => {
		const isFixed = ({ name, required }: (typeof fields)[number]) => required || name === "duration_s";
		const extend = (rows: Values[], field: (typeof fields)[number]) => {
			// The request without an optional field has tried its default.
			const values = valuesOf(field.name, field.schema).filter(
				(value) => isFixed(field) || value !== field.schema.default,
			);
			return rows.flatMap((row) => values.map((value) => ({ ...row, [field.name]: value })));
		};
		const rows = fields.filter(isFixed).reduce(extend, [{}]);
		const isVaried = (field: (typeof fields)[number]) =>
			!isFixed(field) && (field.schema.enum !== undefined || (known[field.name]?.length ?? 0) > 1);
		return [...rows, ...fields.filter(isVaried).flatMap((field) => extend(rows, field))];
	};

	let paths = [route.url];
	for (const [, segment, parameter, key = "*"] of route.url.matchAll(/(?<=([\w-]*)\/)(:(\w+)|\*)/g)) {
		const schema = route.parameters?.find(({ name }) => name === key)?.schema;
		const values = valuesOf(key, schema, `${segment}/${parameter}`);
		paths = paths.flatMap((path) => values.map((value) => path.replace(parameter!, String(value))));
	}
	// The permission is checked before the query and the body.
	if (isPathOnly) return paths.map((path) => ({ route, path, isSecondary: true }));
	const queries = [
		...(known[route.url] ?? combine(route.parameters?.filter((each) => each.in === "query") ?? [])),
		...(known[`+${route.url}`] ?? []),
	] as Values[];
	const { properties = {}, required = [] } = bodyOf(route);
	const fields = Object.entries(properties).map(([name, schema]) => ({
		name,
		schema,
		required: required.includes(name),
	}));
	const bodies = route.method === "GET" ? [undefined] : combine(fields);
	return paths.flatMap((path) =>
		queries.flatMap((query) => {
			const search = new URLSearchParams(query as Record<string, string>);
			const isSecondary = search.size > Object.keys(queries[0]!).length;
			return bodies.map((body) => ({
				route,
				body,
				isSecondary,
				path: search.size === 0 ? path : `${path}?${search}`,
			}));
		}),
	);
}

/** Sends a probe, and deletes what it has created. Uses `node:http`, because `fetch` would double the test's CPU time. */
export async function sendProbe(caller: Caller, probe: Probe): Promise<ProbeResult> {
	const { body, path, route } = probe;
	const headers = {
		authorization: `Bearer ${caller.token}`,
		// Requests from the server's own machine may read the metrics and, in open mode, the development mailbox. The local user has no token.
		...(caller.token !== "" && THROUGH_PROXY),
		...(caller.isInNetwork && { host: "pi.lan" }),
		...(body && { "content-type": "application/json" }),
	};
	const options = { agent, headers, method: route.method, timeout: 60_000 };
	const result = await new Promise<{ status: number; head: string; bytes: Buffer }>((resolve, reject) => {
		const fail = (cause: Error) => reject(new Error(`${route.method} ${path} failed`, { cause }));
		request(caller.server.url + path, options, (response) => {
			const chunks: Buffer[] = [];
			response.on("data", (chunk) => chunks.push(chunk));
			response.on("end", () =>
				resolve({
					status: response.statusCode!,
					head: `${response.rawHeaders}`,
					bytes: Buffer.concat(chunks),
				}),
			);
			response.on("error", fail);
		})
			.on("error", fail)
			.on("timeout", () => fail(new Error("the response did not end")))
			.end(body && JSON.stringify(body));
	});
	const isArchive = route.url === ARCHIVE && route.method === "GET" && result.status === 200;
	const content = isArchive ? await archiveText(result.bytes) : result.bytes.toString();
	if (readsByPost(route) && result.status < 300) {
		const [created] = Object.values<{ id?: string }>(JSON.parse(content));
		if (created?.id !== undefined) await caller.send("DELETE", `${route.url}/${created.id}`);
	}
	return { ...probe, status: result.status, text: `${result.head}\n${content}` };
}

/** Returns the files of a personal archive, with the account's details in the form of `/api/me/export`. */
async function archiveText(bytes: Buffer): Promise<string> {
	const { "account.json": account, ...samples } = await unzipTexts(bytes);
	return [JSON.stringify(JSON.parse(account!)), ...Object.entries(samples).flat()].join("\n");
}

/** Sends the guest's probes as a device in the network, and describes each response that is no refusal. */
export async function probeFromNetwork(world: World): Promise<string[]> {
	const device = Caller.device(world.rig.server);
	const probes = probesFor(world, GUEST).filter(
		({ isSecondary, route }) => !isSecondary && route.permission.includes(":"),
	);
	const results = await Promise.all(probes.map((probe) => sendProbe(device, probe)));
	return results.flatMap(({ path, status }) => (status === 401 ? [] : `${path} responds ${status}`));
}

/** Sends a person's probes, and describes each response that the model forbids. */
export async function probeRoutes(world: World, name: string, caller = world.as(name)): Promise<string[]> {
	const { markers } = world;
	const allowed = markers.allowedFor(name);
	const probes = probesFor(world, name).filter(
		({ isSecondary }, index) => !isSecondary || (index + world.model.step) % SECONDARY_INTERVAL === 0,
	);
	const results = await Promise.all(probes.map((probe) => sendProbe(caller, probe)));
	return results.flatMap(({ body, path, route, status, text }) => {
		const source = `${route.method} ${path} ${body ? JSON.stringify(body) : ""} (${status})`;
		const isChange = route.method !== "GET" && !readsByPost(route);
		if (status === 500 || (isChange && status !== 403 && status !== 404)) return `${source} responds ${text}`;
		// An error may repeat the IDs of the request. The personal export has the notes that the person has written.
		const inRequest = markers.find(status >= 400 ? source : "").map(([found]) => found);
		const notes = ["/api/me/export", ARCHIVE].includes(route.url) ? markers.notes() : [];
		const ownNotes = notes.filter(([, { author }]) => author === name).map(([found]) => found);
		const repeated = [...inRequest, ...ownNotes];
		// The mean of two readable markers can equal a hidden one. The twin test covers means.
		const searched = [STATISTICS, SUMMARY].includes(route.url)
			? text.replace(/"(mean|sd|gaps_ms|max_step_ms)":[\d.]+/g, "")
			: text;
		return markers.leaks(
			source,
			searched,
			repeated.length === 0 ? allowed : new Set([...allowed, ...repeated]),
		);
	});
}
