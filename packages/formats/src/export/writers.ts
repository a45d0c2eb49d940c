import { writeBids } from "../bids/write-bids.ts";
import { writeEdf } from "../edf/write-edf.ts";
import { writeRr } from "../heart/write-rr.ts";
import { writeNdjson } from "../json/write-ndjson.ts";
import { writeLongTable, writeTable } from "../table/write-table.ts";
import { writeGpx } from "../xml/write-gpx.ts";
import { writeEvents } from "./events.ts";
import type { WriteFile } from "./exported-signals.ts";

/** The supported export formats. */
export const EXPORT_FORMATS = ["csv", "csv-long", "ndjson", "edf", "rr", "gpx", "events", "bids"] as const;

/** One of {@link EXPORT_FORMATS}. */
export type ExportFormat = (typeof EXPORT_FORMATS)[number];

/** A format's writer, content type and file extension. */
export interface FileWriter {
	readonly write: WriteFile;
	readonly contentType: string;
	readonly extension: string;
}

const CSV = { contentType: "text/csv; charset=utf-8", extension: "csv" } as const;

/** The writer of each format. */
export const WRITERS: Readonly<Record<ExportFormat, FileWriter>> = {
	csv: { write: writeTable, ...CSV },
	"csv-long": { write: writeLongTable, ...CSV },
	ndjson: { write: writeNdjson, contentType: "application/x-ndjson", extension: "ndjson" },
	edf: { write: writeEdf, contentType: "application/octet-stream", extension: "edf" },
	rr: { write: writeRr, contentType: "text/plain; charset=utf-8", extension: "txt" },
	gpx: { write: writeGpx, contentType: "application/gpx+xml", extension: "gpx" },
	events: { write: writeEvents, ...CSV, extension: "events.csv" },
	bids: { write: writeBids, contentType: "application/zip", extension: "zip" },
};
