import type { Readable } from "node:stream";
import { TIME_UNITS } from "@sensocto/formats";
import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { importAnswerSchema } from "@sensocto/protocol/schemas";
import type { FastifyInstance } from "fastify";
import type { ZodTypeProvider } from "fastify-type-provider-zod";
import { z } from "zod";
import { instant } from "../sensors/instant.ts";
import type { ImportOptions } from "./import-run.ts";
import type { Imports, ImportView } from "./imports.ts";

/** Longest time that a request waits for the end of its import, in s. */
const MAX_WAIT_S = 60;

const text = z.string().max(LIMITS.nameLength);

const corrections = z.record(
	text,
	z.object({
		name: text.min(1).optional(),
		unit: z.string().max(LIMITS.unitLength).optional(),
		skip: z.boolean().optional(),
	}),
);

/** What may be said about the files, as parameters or as fields of the form. */
const options = z.object({
	sensor: z
		.string()
		.min(1)
		.max(LIMITS.idBytes)
		.optional()
		.describe("Id of the sensor that gets everything. Default: a new one for each device or file."),
	zone: z
		.string()
		.max(64)
		.optional()
		.describe("Time zone of times that name none, e.g. Europe/Berlin. Default: UTC."),
	start: instant.optional().describe("Begin of a recording that does not tell when it was made."),
	rate: z.coerce
		.number()
		.positive()
		.max(LIMITS.samplingRateHz)
		.optional()
		.describe("Samples a second of a table without times."),
	date_order: z.enum(["day", "month"]).optional().describe("What comes first in dates such as 01/02/2024."),
	time_unit: z
		.enum(TIME_UNITS)
		.optional()
		.describe("What the times of a table count, where its title does not say."),
	decimal: z.enum(["point", "comma"]).optional().describe("The decimal sign of a table's numbers."),
	signals: z
		.string()
		.max(100_000)
		.optional()
		.describe(
			'Corrections as JSON, by the names of signals: {"ECG": {"unit": "mV"}, "Marker": {"skip": true}}.',
		),
});

const querystring = options.extend({
	name: text.min(1).default("recording").describe("Name of the file, where the body is the file itself."),
	wait: z.coerce
		.number()
		.min(0)
		.max(MAX_WAIT_S)
		.default(20)
		.describe("How many seconds the answer may wait for the end of the import."),
});

const params = z.object({ id: z.uuid() });
const tags = ["files"];
const response = { 200: importAnswerSchema };

/** One's own account is what imports belong to: guests have none that could keep them. */
const config = { about: "self" } as const;

const DESCRIPTION =
	"The body is a form (multipart/form-data) with one or more files, which may have the parameters as fields, or one file as " +
	"it is. docs/files.md lists the formats. All of it is stored, or nothing; the same file twice is one import.";

/** Bringing recordings into the history. */
export async function importRoutes(plain: FastifyInstance, imports: Imports): Promise<void> {
	// Files pass through as they come.
	plain.removeAllContentTypeParsers();
	plain.addContentTypeParser("*", (_request, body, done) => done(null, body));
	const app = plain.withTypeProvider<ZodTypeProvider>();

	app.post(
		"/api/imports",
		{ config, schema: { summary: "Import files", description: DESCRIPTION, tags, querystring, response } },
		async ({ body, headers, identity, query }) => {
			const { name, wait, ...given } = query;
			if (body === undefined || body === null)
				throw new SensoctoError("bad_request", { received: "a request without a file" });
			const id = await imports.receive(identity, {
				body: body as Readable,
				headers,
				name,
				options: (fields) => readOptions({ ...given, ...readFields(fields) }),
			});
			await imports.settled(id, wait * 1_000);
			return { import: view(await imports.view(identity, id)) };
		},
	);

	app.get(
		"/api/imports/:id",
		{ config, schema: { summary: "Show how an import goes", tags, params, response } },
		async ({ identity, params: { id } }) => ({ import: view(await imports.view(identity, id)) }),
	);

	app.delete(
		"/api/imports/:id",
		{
			config,
			schema: {
				summary: "Cancel an import",
				description: "Nothing of it is stored then. One that is done stays: its sensors can be removed.",
				tags,
				params,
				response,
			},
		},
		async ({ identity, params: { id } }) => ({ import: view(await imports.cancel(identity, id)) }),
	);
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
	sensor,
	signals,
	start,
	zone,
}: z.infer<typeof options>): ImportOptions {
	return {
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

function readCorrections(json: string): z.infer<typeof corrections> {
	try {
		return corrections.parse(JSON.parse(json));
	} catch {
		throw new SensoctoError("validation_failed", {
			received: 'signals, which must be JSON such as {"ECG": {"unit": "mV"}}',
		});
	}
}

const view = ({ createdAt, files, id, problems, progress, samples, sensors, state }: ImportView) => ({
	id,
	state,
	files: [...files],
	sensors: sensors.map((sensor) => ({ ...sensor, attributes: [...sensor.attributes] })),
	samples,
	progress,
	problems: [...problems],
	created_at: createdAt.toISOString(),
});
