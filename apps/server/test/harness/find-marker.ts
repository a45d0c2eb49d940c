import { readdirSync, readFileSync } from "node:fs";
import path from "node:path";
import { setImmediate } from "node:timers/promises";
import { constants, inflateRawSync } from "node:zlib";
import type { Caller } from "./access-fixture.ts";

/** Runs statements on the server's database, and returns the rows of all of them. */
export type Query = (text: string) => Promise<Record<string, unknown>[]>;

/** The results of {@link inflateEverywhere}, by the bytes as text. Most values are the same in every search. */
const inflatedTexts = new Map<string, string[]>();

/** Automerge compresses parts of a document, so this tries to inflate at every offset. */
async function inflateEverywhere(bytes: Buffer): Promise<string[]> {
	const texts: string[] = [];
	for (let offset = 0; offset < bytes.length; offset++) {
		// While the event loop is blocked, `fetch` does not notice that a server closes an idle connection.
		if (offset % 1_000 === 0) await setImmediate();
		try {
			const inflated = inflateRawSync(bytes.subarray(offset), { finishFlush: constants.Z_SYNC_FLUSH });
			if (inflated.length > 32) texts.push(inflated.toString("latin1"));
		} catch {
			// No compressed data starts here.
		}
	}
	return texts;
}

/** Whether a value contains the marker, also in compressed form. */
async function contains(value: unknown, marker: RegExp): Promise<boolean> {
	if (!Buffer.isBuffer(value)) return marker.test(JSON.stringify(value) ?? "");
	const text = value.toString("latin1");
	if (marker.test(text)) return true;
	const inflated = inflatedTexts.get(text) ?? (await inflateEverywhere(value));
	inflatedTexts.set(text, inflated);
	return inflated.some((each) => marker.test(each));
}

/** Returns the columns, as `table.column`, in which any row contains the marker. */
export async function columnsWith(query: Query, marker: RegExp): Promise<string[]> {
	const found = new Set<string>();
	const tables = await query(
		"select relname from pg_class where relnamespace = current_schema()::regnamespace and relkind in ('r', 'p') and not relispartition",
	);
	// One query, because each may need a new connection.
	const statements = tables.map(({ relname }) => `select '${relname}' as "table name", * from ${relname}`);
	for (const { "table name": table, ...row } of await query(statements.join(";")))
		for (const [column, value] of Object.entries(row))
			if (await contains(value, marker)) found.add(`${table}.${column}`);
	return [...found].sort();
}

/**
 * Returns the files in a data directory whose name or content contains the marker, except PostgreSQL's own and the disk
 * reserve, which is random bytes.
 */
export async function filesWith(dataDir: string, marker: RegExp): Promise<string[]> {
	const files = readdirSync(dataDir, { recursive: true, withFileTypes: true })
		.filter((entry) => entry.isFile())
		.map(({ name, parentPath }) => path.relative(dataDir, path.join(parentPath, name)))
		.filter((file) => !file.startsWith("pg18") && !file.startsWith("disk-reserve"))
		.map((file) => ({ file, content: readFileSync(path.join(dataDir, file)) }));
	const found: string[] = [];
	for (const { content, file } of files)
		if (marker.test(file) || (await contains(content, marker))) found.push(file);
	return found;
}

/** Streams, sign-in routes, and the description of the API. */
const SKIPPED = /^\/api\/(stream|auth\/|openapi|docs)/;

/**
 * Requests every GET route of the API as each caller, and returns those whose response contains the marker.
 *
 * @param values The values to try for each path parameter. Routes with other parameters are skipped.
 */
export async function responsesWith(
	operator: Caller,
	callers: readonly Caller[],
	values: Readonly<Record<string, readonly string[]>>,
	marker: RegExp,
): Promise<string[]> {
	const { paths } = await operator.ok("GET", "/api/openapi.json");
	const { resources } = await operator.ok("GET", "/api/admin/resources");
	const known: typeof values = { ...values, resource: resources.map(({ name }: { name: string }) => name) };
	const expand = (url: string): string[] => {
		const [placeholder, name] = /\{(\w+)\}/.exec(url) ?? [];
		if (placeholder === undefined) return [url];
		return (known[name!] ?? []).flatMap((value) => expand(url.replace(placeholder, value)));
	};
	const routes = Object.keys(paths).filter((url) => paths[url].get && !SKIPPED.test(url));
	const found = new Set<string>();
	for (const url of [...routes.flatMap(expand), "/api/search?q=zq", "/metrics"])
		for (const caller of [operator, ...callers]) {
			const { body, status } = await caller.send("GET", url);
			// An error may repeat the id in the request.
			if (status < 400 && (await contains(body, marker))) found.add(url);
		}
	return [...found];
}
