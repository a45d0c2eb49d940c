import { Readable } from "node:stream";
import {
	EXPORT_FORMATS,
	FILTERED_FORMATS,
	SERVER_CLOCK_FORMATS,
	TABLE_FORMATS,
	WRITERS,
} from "@sensocto/formats";
import { type ClockName, DAY_MS, LIMITS, SensoctoError } from "@sensocto/protocol";
import { z } from "zod";
import type { Exports, RecordedClocks } from "../../domain/exports/exports.ts";
import type { OriginRequest } from "../../domain/exports/table-origins.ts";
import type { TimeRange } from "../../domain/reading/signal.ts";
import type { ReportAccess } from "../../domain/reports/report-access.ts";
import { idList } from "../../infrastructure/id-list.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { workOf } from "../request-work.ts";
import { filterParameter, filtersParameter, signalsParameter } from "./filter-parameters.ts";
import { clockParameter, rangeParameters, readRange, sharedOnly } from "./requested-range.ts";

/** Maximum number of sensors per file. */
const MAX_SENSORS = 500;

const querystring = z.object({
	sensors: idList(MAX_SENSORS).describe("Sensor ids, comma separated or as a repeated parameter."),
	attributes: idList(LIMITS.attributesPerSensor).optional().describe("Attribute ids. Default: all."),
	signals: signalsParameter,
	participants: z
		.string()
		.regex(/^[a-zA-Z0-9]{1,40}(?:,[a-zA-Z0-9]{1,40})*$/, "must be letters and digits, comma separated")
		.optional()
		.describe("For `bids`: one participant label per sensor. Default: the sensors are numbered."),
	details: z
		.enum(["remove", "keep"])
		.default("remove")
		.describe(
			"For `bids`: whether to keep free texts, signal names, positions and JSON values, which may identify people.",
		),
	...rangeParameters,
	clock: clockParameter.describe(
		"The clock of the range, the samples and the notes. Default: the device's for one sensor's samples, and the server's for several sensors, an aligned table, EDF+, BDF+ and BIDS.",
	),
	recording: z
		.uuid()
		.optional()
		.describe(
			"Limits the export to a recording or session, and applies the clock offsets that it has stored.",
		),
	shared_only: sharedOnly,
	empty: z
		.enum(["allow", "reject"])
		.default("allow")
		.describe(
			"Whether a table may have only its header. With `reject`, the error names the times of the stored samples.",
		),
	beats: z
		.enum(["corrected", "stored"])
		.default("corrected")
		.describe("Whether RR intervals include the owner's manual corrections."),
	every_ms: z.coerce
		.number()
		.min(0.01)
		.max(366 * DAY_MS)
		.optional()
		.describe(
			"Aligns the signals in steps of this length, in ms. See [the manual](/help/files#aligned-tables).",
		),
	origin: z
		.enum(["start", "marker"])
		.optional()
		.describe(
			"With `every_ms`: counts each sensor's time from its first sample in the range, or from `marker`.",
		),
	marker: z.string().min(1).optional().describe("The text of a marker, trigger code or note."),
	elapsed_from_ms: z.coerce
		.number()
		.optional()
		.describe("With `origin`: the first time to export. It may be negative."),
	elapsed_to_ms: z.coerce.number().optional().describe("With `origin`: the last time to export."),
	filter: filterParameter,
	filters: filtersParameter,
	format: z.enum(EXPORT_FORMATS).default("csv").describe("File format. See [the manual](/help/files)."),
});

type Query = z.infer<typeof querystring>;
type RecordingAccess = Pick<ReportAccess, "clockOffsets" | "open">;

const file = {
	description: "The file, streamed from the history.",
	content: { "*/*": { schema: z.unknown() } },
};

/** Registers the route for exporting signals as files. */
export async function exportRoutes(app: TypedApp, exports: Exports, access: RecordingAccess): Promise<void> {
	app.get(
		"/api/export",
		{
			config: { permission: "platform:see", audit: { inHandler: "export" } },
			schema: {
				summary: "Export stored signals as a file",
				description:
					"The caller can export only data that it is allowed to see. A HEAD request checks for errors without exporting.",
				tags: ["files"],
				querystring,
				response: { 200: file },
			},
		},
		async ({ identity, method, query }, reply) => {
			const { attributes, filter, filters, format, sensors } = query;
			const labels = query.participants?.split(",");
			checkCombination(query, labels);
			const clock = query.clock ?? defaultClock(query);
			const recording =
				query.recording === undefined ? undefined : await recordedClocks(access, identity, query.recording);
			const content = await exports.write(identity, {
				sensorIds: [...new Set(sensors)],
				participants: new Map(sensors.map((id, index) => [id, labels?.[index]])),
				attributeIds: attributes,
				choices: query.signals,
				filter,
				filters,
				format,
				clock,
				recording,
				range: rangeOf(query, recording),
				everyMs: query.every_ms,
				origin: originOf(query),
				isCorrected: query.beats === "corrected",
				keepsDetails: query.details === "keep",
				rejectsEmpty: query.empty === "reject",
				isCheck: method === "HEAD",
				work: workOf(identity, reply),
			});
			const { contentType, extension } = WRITERS[format];
			const subject = sensors.length === 1 ? sensors[0]! : `${sensors.length}-sensors`;
			// A sensor's id may contain a person's name.
			const name = format === "bids" ? "bids-dataset" : subject;
			reply
				.type(contentType)
				.header(
					"content-disposition",
					`attachment; filename="${name.replace(/[^\w.-]+/g, "-")}.${extension}"`,
				);
			return reply.send(Readable.from(content, { objectMode: false }));
		},
	);
}

/** @throws SensoctoError `validation_failed` for parameters that do not fit together */
function checkCombination(query: Query, labels: readonly string[] | undefined): void {
	const { every_ms, filter, filters, format, marker, origin, sensors, signals = [] } = query;
	const faults: readonly (readonly [boolean, string])[] = [
		[sensors.length === 0, "no sensors"],
		[labels !== undefined && labels.length !== sensors.length, "participants needs one label per sensor"],
		[
			signals.some(({ sensor_id }) => !sensors.includes(sensor_id)),
			"signals names a sensor that is not in sensors",
		],
		[
			every_ms !== undefined && !TABLE_FORMATS.includes(format),
			`every_ms needs one of the formats ${TABLE_FORMATS.join(", ")}`,
		],
		[
			(filter ?? filters) !== undefined && !FILTERED_FORMATS.includes(format),
			`a filter needs one of the formats ${FILTERED_FORMATS.join(", ")}`,
		],
		[origin !== undefined && every_ms === undefined, "origin needs every_ms"],
		[(origin === "marker") !== (marker !== undefined), "origin=marker and marker need each other"],
		[
			(query.elapsed_from_ms ?? query.elapsed_to_ms) !== undefined && origin === undefined,
			"elapsed_from_ms and elapsed_to_ms need an origin",
		],
		[query.elapsed_from_ms! > query.elapsed_to_ms!, "elapsed_from_ms is after elapsed_to_ms"],
		[query.recording !== undefined && query.clock === "device", "a recording is on the server's clock"],
	];
	const received = faults.find(([isFault]) => isFault)?.[1];
	if (received !== undefined) throw new SensoctoError("validation_failed", { received });
}

/** A program that reads one sensor's samples gets the times that it has written. */
function defaultClock({ every_ms, format, recording, sensors }: Query): ClockName {
	const isPlain = (every_ms ?? recording) === undefined && !SERVER_CLOCK_FORMATS.includes(format);
	return isPlain && new Set(sensors).size === 1 ? "device" : "server";
}

async function recordedClocks(access: RecordingAccess, who: Identity, id: string): Promise<RecordedClocks> {
	const subject = await access.open(who, id);
	const { from, to } = subject.outline;
	return {
		range: { from: Date.parse(from), to: Date.parse(to) },
		clockOffsets: await access.clockOffsets(subject),
	};
}

/** Returns the requested range, within the recording's times. */
function rangeOf(query: Query, recording: RecordedClocks | undefined): TimeRange {
	const range = readRange(query);
	if (recording === undefined) return range;
	return readRange({
		from: Math.max(range.from, recording.range.from),
		to: Math.min(range.to, recording.range.to),
	});
}

function originOf({ elapsed_from_ms, elapsed_to_ms, marker, origin }: Query): OriginRequest | undefined {
	const elapsed = {
		from: elapsed_from_ms ?? Number.NEGATIVE_INFINITY,
		to: elapsed_to_ms ?? Number.POSITIVE_INFINITY,
	};
	return origin && { marker, elapsed };
}
