import type { Scope } from "@sensocto/supervision";
import type { MirrorsPart } from "../../domain/mirrors/part.ts";
import type { RecordingsPart } from "../../domain/recordings/part.ts";
import type { RoomsPart } from "../../domain/rooms/part.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { SensorsPart } from "../../domain/sensors/part.ts";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { Job } from "../../infrastructure/job.ts";
import type { MailPart } from "../../infrastructure/mail/part.ts";
import { type Base, type Part, worker } from "../../part.ts";
import type { AuditPart } from "../../storage/audit/part.ts";
import type { BlobsPart } from "../../storage/blobs/part.ts";
import type { DocumentsPart } from "../../storage/documents/part.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import type { AccountsPart } from "../part.ts";
import { Erasure } from "./erasure.ts";
import { FileErasure } from "./file-erasure.ts";

interface Dependencies {
	readonly audit: AuditPart;
	readonly blobs: BlobsPart;
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly documents: DocumentsPart;
	readonly history: HistoryPart;
	readonly mail: MailPart;
	readonly mirrors: MirrorsPart;
	readonly recordings: RecordingsPart;
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly accounts: AccountsPart;
}

const ERASE_EVERY_MS = 30_000;

/** Erases the personal data of deleted users and guests. */
export function erasurePart({ clock, log, parts }: Base, dependencies: Dependencies): Part {
	const { accounts, audit, blobs, cluster, database, documents, history } = dependencies;
	const { mail, mirrors, sensorIndex, recordings, rooms, sensors } = dependencies;
	const { ownership } = sensorIndex;
	const files = new FileErasure({
		blobs: blobs.blobs,
		database: database.ref,
		documents: documents.registry,
	});
	const erasure = new Erasure({
		files,
		documents: documents.registry,
		ownership,
		annotations: rooms.annotations,
		clock,
		database: database.ref,
		flushHistory: mirrors.flushHistory,
		mailbox: mail.mailbox,
		removals: sensors.removals,
		wearers: recordings.recordings.wearers,
		reload: async (sensorIds) => {
			await sensorIndex.given.load(sensorIds);
			await sensors.removals.reload(sensorIds);
			await recordings.recordings.load();
		},
	});
	const job = new Job({ name: "Erase deleted users and guests", everyMs: ERASE_EVERY_MS, clock, log });
	const eraseQueued = async (): Promise<void> => {
		if (!cluster.isLeader()) return;
		const errors = await erasure.run();
		if (errors.length > 0) throw errors[0];
	};
	/** After a failure, the job repeats the erasure. */
	const eraseSoon = (): void => {
		accounts.guestStore
			.save()
			.then(() => job.run(eraseQueued))
			.catch(() => {});
	};
	const start = (scope: Scope): void => {
		job.start(scope, eraseQueued);
		scope.defer(ownership.onPurged(eraseSoon));
		eraseSoon();
	};
	accounts.beforeDeletion((personId) => erasure.erasePerson(personId));
	accounts.onGone(eraseSoon);
	history.removals.beforePurge = async (sensorId) => {
		await rooms.practiceSharing.inheritStops(sensorId);
		await erasure.beforePurge(sensorId);
	};
	ownership.onPurged(() => audit.log.clearCache());
	return parts.make({
		workers: [worker("Erasure", () => ({ start }))],
		jobs: [job],
		resources: files.resources,
	});
}
