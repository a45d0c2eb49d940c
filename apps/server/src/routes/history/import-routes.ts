import { parse } from "node:querystring";
import type { Readable } from "node:stream";
import { type ReadNote, TIME_UNITS } from "@sensocto/formats";
import { LIMITS, phrase, phraseText, SensoctoError } from "@sensocto/protocol";
import {
	importListResponseSchema,
	importResponseSchema,
	type Recipe,
	recipeSchema,
} from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { ImportOptions } from "../../domain/imports/import-run.ts";
import { MAX_LISTED } from "../../domain/imports/import-store.ts";
import type { Imports, ImportView } from "../../domain/imports/imports.ts";
import { jsonTextError } from "../../infrastructure/database/storable-json.ts";
import { FILE_SCHEMA, type TypedApp } from "../../infrastructure/typed-app.ts";
import { scalarType } from "../sensors/scalar-type.ts";
import { instant } from "./instant.ts";

/** Maximum time that a request waits for its import to finish, in s. */
const MAX_WAIT_S = 60;

const text = z.string().max(LIMITS.nameLength);

const correction = z.object({
	name: text.min(1).optional(),
	unit: z.string().max(LIMITS.unitLength).optional(),
	type: scalarType.optional(),
	skip: z.boolean().optional(),
});

const corrections = z.record(text, correction);

const ONLY_MESSAGES = "applies only to messages";

const fileRecipe = recipeSchema
	.refine(({ sensor }) => !sensor?.topic_level, { path: ["sensor", "topic_level"], error: ONLY_MESSAGES })
	.refine(({ time }) => (time?.rate_hz ?? 0) <= LIMITS.samplingRateHz, {
		path: ["time", "rate_hz"],
		error: `expected at most ${LIMITS.samplingRateHz}`,
	});

/** Import options, given as query parameters or form fields. */
const options = z.object({
	sensor: z
		.string()
		.min(1)
		.max(LIMITS.idBytes)
		.optional()
		.describe("Id of the sensor to import into. Default: a new sensor for each device or file."),
	zone: z
		.string()
		.max(64)
		.optional()
		.describe("Time zone for timestamps without one, e.g. Europe/Berlin. Default: UTC."),
	start: instant.optional().describe("Start time. Overrides the file's own."),
	rate: z.coerce
		.number()
		.positive()
		.max(LIMITS.samplingRateHz)
		.optional()
		.describe("Sampling rate in Hz. Overrides the file's own rate or timestamps."),
	date_order: z
		.enum(["day", "month"])
		.optional()
		.describe("Whether the day or the month comes first in dates such as 01/02/2024."),
	time_unit: z
		.enum(TIME_UNITS)
		.optional()
		.describe("Unit of a table's timestamps. Overrides the unit in its header."),
	decimal: z.enum(["point", "comma"]).optional().describe("Decimal separator of a table's numbers."),
	signals: z
		.string()
		.max(100_000)
		.optional()
		.describe(
			'Corrections as JSON, keyed by signal name: {"CH1": {"type": "ecg", "unit": "mV"}, "Marker": {"skip": true}}.',
		),
	recipe: z
		.string()
		.max(100_000)
		.optional()
		.describe("A recipe as JSON; see [the manual](/help/recipes). The other options override its parts."),
	recipe_key: text
		.optional()
		.describe("A key for this kind of file, by which the recipe can be found again."),
	replace: z
		.uuid()
		.optional()
		.describe(
			"Id of an earlier import of the same files. Its sensors are deleted once this import is stored.",
		),
});

const filter = z.object({
	sensor: z.string().max(LIMITS.idBytes).optional().describe("Id of a sensor that the import filled."),
	recipe_key: options.shape.recipe_key,
});

const querystring = options.extend({
	name: text.min(1).default("recording").describe("File name, if the request body is the file itself."),
	wait: z.coerce
		.number()
		.min(0)
		.max(MAX_WAIT_S)
		.default(20)
		.describe("Maximum time to wait for the import to finish before responding, in seconds."),
});

const rawBody = {
	"application/octet-stream": { schema: FILE_SCHEMA },
	"multipart/form-data": {
		schema: {
			type: "object",
			properties: { file: { type: "array", items: FILE_SCHEMA } },
			required: ["file"],
		},
	},
};

const params = z.object({ id: z.uuid() });
const tags = ["files"];
const response = { 200: importResponseSchema };

/** Imports belong to an account, so guests cannot use these routes. */

const DESCRIPTION =
	"The body is either a single file or a form (multipart/form-data) with one or more files. A form can carry the parameters as fields. " +
	"[The manual](/help/files) lists the formats. An import is atomic. Importing the same file again returns the earlier import.";

/** Registers the routes for importing recordings into the history. */
export async function importRoutes(app: TypedApp, imports: Imports): Promise<void> {
	// Pass request bodies through as streams.
	app.removeAllContentTypeParsers();
	app.addContentTypeParser("*", (_request, body, done) => done(null, body));
	app.post(
		"/api/imports",
		{
			config: { permission: "self:change", audit: "import files" },
			schema: { summary: "Import files", description: DESCRIPTION, tags, querystring, rawBody, response },
		},
		async ({ body, headers, identity, query, url }) => {
			const { name, wait, ...given } = query;
			if (body === undefined || body === null)
				throw new SensoctoError("bad_request", { received: "a request without a file" });
			const id = await imports.receive(identity, {
				body: body as Readable,
				headers,
				name,
				options: (fields) => {
					const all = { ...given, ...readFields(fields) };
					return { ...readOptions(all), ignored: unknownOptions(url, fields, all.signals) };
				},
			});
			await imports.settled(id, wait * 1_000);
			return { import: importView(await imports.view(identity, id)) };
		},
	);

	app.get(
		"/api/imports",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List your latest imports with their recipes",
				description: `Returns up to ${MAX_LISTED} completed imports, newest first.`,
				tags,
				querystring: filter,
				response: { 200: importListResponseSchema },
			},
		},
		async ({ identity, query }) => ({ imports: (await imports.list(identity, query)).map(importView) }),
	);

	app.get(
		"/api/imports/:id",
		{
			config: { permission: "self:see", audit: { exempt: "own data" }, node: "of id" },
			schema: { summary: "Get the status of an import", tags, params, response },
		},
		async ({ identity, params: { id } }) => ({ import: importView(await imports.view(identity, id)) }),
	);

	app.delete(
		"/api/imports/:id",
		{
			config: { permission: "self:change", audit: "cancel an import", node: "of id" },
			schema: {
				summary: "Cancel an import",
				description:
					"A cancelled import stores nothing. A finished import cannot be cancelled; delete its sensors instead.",
				tags,
				params,
				response,
			},
		},
		async ({ identity, params: { id } }) => ({ import: importView(await imports.cancel(identity, id)) }),
	);
}

/** Reports the query parameters, form fields and corrections that do not exist. `signals` must be valid. */
function unknownOptions(url: string, fields: object, signals = "{}"): ReadNote | undefined {
	const outside = ({ shape }: z.ZodObject, given: object): string[] =>
		Object.keys(given).filter((name) => !Object.hasOwn(shape, name));
	const names = Object.values<object>(JSON.parse(signals)).flatMap((each) => outside(correction, each ?? {}));
	names.push(...outside(querystring, parse(url.replace(/^[^?]*\??/, ""))), ...outside(options, fields));
	const note = phrase`These options are unknown and were ignored: ${names.join(", ").slice(0, 500)}.`;
	return names.length === 0
		? undefined
		: { reason: "option_unused", message: phraseText(note), phrase: note };
}

function readFields(fields: Readonly<Record<string, string>>): z.infer<typeof options> {
	const filled = Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== ""));
	const read = options.safeParse(filled);
	if (read.success) return read.data;
	const [issue] = read.error.issues;
	throw new SensoctoError("validation_failed", { received: `${issue!.path.join(".")}: ${issue!.message}` });
}

function readOptions({
	date_order,
	decimal,
	time_unit,
	rate,
	recipe: json,
	recipe_key,
	replace,
	sensor: named,
	signals,
	start,
	zone,
}: z.infer<typeof options>): ImportOptions {
	const recipe = json === undefined ? undefined : readRecipe(json);
	const sensor = named ?? recipe?.sensor?.id;
	return {
		replace,
		recipeKey: recipe_key,
		...(recipe !== undefined && { recipe }),
		...(sensor !== undefined && { sensor }),
		...(zone !== undefined && { zone }),
		...(start !== undefined && { startMs: start }),
		...(rate !== undefined && { rateHz: rate }),
		...(date_order !== undefined && { dateOrder: date_order }),
		...(time_unit !== undefined && { timeUnit: time_unit }),
		...(decimal !== undefined && { decimal }),
		...(signals !== undefined && { signals: readCorrections(signals) }),
	};
}

function readRecipe(json: string): Recipe {
	const error = jsonTextError(json);
	if (error !== null) throw error;
	try {
		return fileRecipe.parse(JSON.parse(json));
	} catch (cause) {
		const issue = cause instanceof z.ZodError ? cause.issues[0] : undefined;
		const received = issue
			? `${["recipe", ...issue.path].join(".")}: ${issue.message}`
			: "recipe, which must be JSON of at most 100 000 bytes";
		throw new SensoctoError("validation_failed", { received });
	}
}

function readCorrections(json: string): z.infer<typeof corrections> {
	const error = jsonTextError(json);
	if (error !== null) throw error;
	try {
		return corrections.parse(JSON.parse(json));
	} catch (cause) {
		const issue =
			cause instanceof z.ZodError ? cause.issues.find(({ code }) => code === "custom") : undefined;
		throw new SensoctoError("validation_failed", {
			received: issue?.message ?? 'signals, which must be JSON such as {"ECG": {"unit": "mV"}}',
		});
	}
}

/** Returns an import as the API describes it. */
export const importView = ({
	createdAt,
	files,
	id,
	problems,
	progress,
	recipe,
	replaced,
	samples,
	sensors,
	state,
}: ImportView) => ({
	id,
	state,
	files: [...files],
	sensors: sensors.map((sensor) => ({ ...sensor, attributes: [...sensor.attributes] })),
	samples,
	replaced,
	progress,
	problems: [...problems],
	recipe,
	created_at: createdAt.toISOString(),
});
