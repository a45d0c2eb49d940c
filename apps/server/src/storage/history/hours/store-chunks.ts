import { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type pg from "pg";
import { from as copyFrom } from "pg-copy-streams";
import { COPY_HEADER, COPY_TRAILER, columnsOf, fieldsOf } from "../write/copy-encoder.ts";

/** Stores encoded rows. They must already contain their series id and, as the last column, `seq`. */
export async function storeChunks(client: pg.ClientBase, rows: readonly Buffer[]): Promise<void> {
	for (const [fields, group] of Map.groupBy(rows, fieldsOf)) {
		const stream = client.query(
			copyFrom(`copy sensor_attribute_chunks (${columnsOf(fields - 1)}, seq) from stdin (format binary)`),
		);
		await pipeline(Readable.from([COPY_HEADER, ...group, COPY_TRAILER]), stream);
	}
}
