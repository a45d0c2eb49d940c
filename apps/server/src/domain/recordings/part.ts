import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import type { Identity } from "../../policy/identity.ts";
import type { BlobsPart } from "../../storage/blobs/part.ts";
import type { AttentionPart } from "../attention/part.ts";
import type { ExportsPart } from "../exports/part.ts";
import type { QuotasPart } from "../quotas/part.ts";
import type { RoomsPart } from "../rooms/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import { RecordingAttacher } from "./recording-attacher.ts";
import { Recordings } from "./recordings.ts";

interface Dependencies {
	readonly attention: AttentionPart;
	readonly blobs: BlobsPart;
	readonly database: DatabasePart;
	readonly quotas: QuotasPart;
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly exports: ExportsPart;
	readonly accounts: {
		readonly roles: { identityOf(id: string): Identity };
		readonly onGone: (listener: (personId: string) => void) => void;
	};
}

/** Recordings: named time ranges of sensors. */
export function recordingsPart(
	{ clock, parts, retries }: Base,
	{
		accounts: { onGone, roles },
		attention,
		blobs,
		database,
		exports,
		quotas,
		sensorIndex: { idResolver, ownership, registry },
		rooms: { attached, attachedRows, files, grants, store },
	}: Dependencies,
) {
	const recordings = new Recordings({
		clock,
		database: database.ref,
		gate: database.gate,
		grants,
		idResolver,
		attention: attention.table,
		ownership,
		registry,
		retries,
		store,
		identityOf: (id) => roles.identityOf(id),
	});
	const attacher = new RecordingAttacher({
		attached,
		attachedRows,
		blobs: blobs.blobs,
		clock,
		exports: exports.signals,
		files,
		ownership,
		recordings,
		uploads: quotas.uploads,
	});
	onGone((personId) => recordings.release(personId));
	ownership.onPurged(() => void retries.run("reload recordings", () => recordings.load()));
	return parts.make(
		{
			workers: [worker("Recordings", () => recordings)],
			caches: { recordings: () => recordings.load() },
			resources: {
				recordings: {
					title: "Recordings",
					about: "Named time ranges",
					label: "name",
					canRemove: true,
					remove: ({ id }) => recordings.rows.remove(id),
				},
			},
		},
		{ attacher, recordings },
	);
}

export type RecordingsPart = ReturnType<typeof recordingsPart>;
