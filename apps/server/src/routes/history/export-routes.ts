import { Readable } from "node:stream";
import { EXPORT_FORMATS, FILTERED_FORMATS, TABLE_FORMATS, WRITERS } from "@sensocto/formats";
import { DAY_MS, LIMITS, SensoctoError } from "@sensocto/protocol";
import { z } from "zod";
import type { Exports } from "../../domain/exports/exports.ts";
import { idList } from "../../infrastructure/id-list.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { untilClosed } from "../../infrastructure/until-closed.ts";
import { filterParameter, filtersParameter } from "./filter-parameters.ts";
import { rangeParameters, readRange, sharedOnly } from "./requested-range.ts";

/** Maximum number of sensors per file. */
const MAX_SENSORS = 500;

const querystring = z.object({
	sensors: idList(MAX_SENSORS).describe("Sensor ids, comma separated or as a repeated parameter."),
	attributes: idList(LIMITS.attributesPerSensor).optional().describe("Attribute ids. Default: all."),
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
	shared_only: sharedOnly,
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
	filter: filterParameter,
	filters: filtersParameter,
	format: z.enum(EXPORT_FORMATS).default("csv").describe("File format. See [the manual](/help/files)."),
});

const file = {
	description: "The file, streamed from the history.",
	content: { "*/*": { schema: z.unknown() } },
};

/** Registers the route for exporting signals as files. */
export async function exportRoutes(app: TypedApp, exports: Exports): Promise<void> {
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
			const range = readRange(query);
			if (sensors.length === 0) throw new SensoctoError("validation_failed", { received: "no sensors" });
			const labels = query.participants?.split(",");
			if (labels !== undefined && labels.length !== sensors.length)
				throw new SensoctoError("validation_failed", { received: "participants needs one label per sensor" });
			if (query.every_ms !== undefined && !TABLE_FORMATS.includes(format))
				throw new SensoctoError("validation_failed", {
					received: `every_ms needs one of the formats ${TABLE_FORMATS.join(", ")}`,
				});
			if ((filter ?? filters) !== undefined && !FILTERED_FORMATS.includes(format))
				throw new SensoctoError("validation_failed", {
					received: `a filter needs one of the formats ${FILTERED_FORMATS.join(", ")}`,
				});
			const content = await exports.write(identity, {
				sensorIds: [...new Set(sensors)],
				participants: new Map(sensors.map((id, index) => [id, labels?.[index]])),
				attributeIds: attributes,
				filter,
				filters,
				format,
				range,
				everyMs: query.every_ms,
				isCorrected: query.beats === "corrected",
				keepsDetails: query.details === "keep",
				isCheck: method === "HEAD",
				abort: untilClosed(reply),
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
