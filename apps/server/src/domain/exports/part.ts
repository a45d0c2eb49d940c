import type { DatabasePart } from "../../infrastructure/database/part.ts";
import type { Base } from "../../part.ts";
import type { AuditPart } from "../../storage/audit/part.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import type { MirrorsPart } from "../mirrors/part.ts";
import type { RoomsPart } from "../rooms/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import { Exports } from "./exports.ts";

interface Dependencies {
	readonly mirrors: MirrorsPart;
	readonly audit: AuditPart;
	readonly database: DatabasePart;
	readonly history: HistoryPart;
	readonly sensorIndex: SensorIndexPart;
	readonly rooms: RoomsPart;
}

/** Export of stored signals as files. */
export function exportsPart(
	{ clock, parts }: Base,
	{ mirrors, audit, database, history, sensorIndex, rooms }: Dependencies,
) {
	const exports = new Exports({
		clock,
		audit: audit.log,
		database: database.ref,
		reader: history.reader,
		registry: sensorIndex.registry,
		ownership: sensorIndex.ownership,
		idResolver: sensorIndex.idResolver,
		stored: sensorIndex.stored,
		settled: mirrors.flushHistory,
		annotations: rooms.annotations,
	});
	return parts.make({}, { signals: exports });
}

export type ExportsPart = ReturnType<typeof exportsPart>;
