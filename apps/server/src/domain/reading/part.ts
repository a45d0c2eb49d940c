import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { processQueue } from "../../infrastructure/heavy-work.ts";
import type { Base } from "../../part.ts";
import type { AuditPart } from "../../storage/audit/part.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import { READER } from "../../storage/history/read/reader-key.ts";
import type { MirrorsPart } from "../mirrors/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { SensorsPart } from "../sensors/part.ts";
import { SignalOpener } from "./signal-opener.ts";
import { StoredTimes } from "./stored-times.ts";

interface Dependencies {
	readonly audit: AuditPart;
	readonly database: DatabasePart;
	readonly history: HistoryPart;
	readonly mirrors: MirrorsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
}

/** The one way to read a signal's history. */
export function readingPart(
	{ clock, parts }: Base,
	{ audit, database, history, mirrors, sensorIndex, sensors }: Dependencies,
) {
	const { given, idResolver, ownership, registry } = sensorIndex;
	const reader = history[READER];
	const opener = new SignalOpener({
		clock,
		given,
		idResolver,
		ownership,
		reader,
		registry,
		audit: audit.log,
		database: database.ref,
		flushForRead: mirrors.flushForRead,
		reads: database.reads,
		settled: mirrors.flushHistory,
		stored: { find: (ids) => sensors.removals.stored(ids) },
		summaryOf: (id) => sensors.directory.peek()?.get(id),
	});
	return parts.make(
		{
			metrics: (telemetry) =>
				telemetry.gauge(
					"sensocto_heavy_jobs",
					"Jobs of heavy work that run, wait or are paused",
					() => processQueue.jobs,
				),
		},
		{ opener, storedTimes: new StoredTimes(reader) },
	);
}

export type ReadingPart = ReturnType<typeof readingPart>;
