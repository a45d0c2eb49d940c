import { ListenerSet } from "@sensocto/protocol";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import { workerFolder } from "../../infrastructure/cluster/worker-slot.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { type Base, worker } from "../../part.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import type { QuotasPart } from "../quotas/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { SensorsPart } from "../sensors/part.ts";
import { notesCopier } from "./copy-notes.ts";
import { ImportStore } from "./import-store.ts";
import { ImportTargets } from "./import-target.ts";
import { Imports } from "./imports.ts";
import { ReplacedImports } from "./replaced-imports.ts";
import { UploadedFiles } from "./uploaded-files.ts";

interface Dependencies {
	readonly accounts: { readonly onGone: (listener: (personId: string) => void) => void };
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly history: HistoryPart;
	readonly sensorIndex: SensorIndexPart;
	readonly quotas: QuotasPart;
	readonly sensors: SensorsPart;
}

/** Import of recordings from files. */
export function importsPart(
	{ clock, config, log, parts }: Base,
	{ accounts, cluster, database, history, sensorIndex, quotas, sensors }: Dependencies,
) {
	const newId = () => uuidV7(clock.now());
	const store = new ImportStore(database.ref);
	/** Called on every node when a sensor has got imported samples, once its last values are up to date. */
	const sampleListeners = new ListenerSet<[sensorId: string]>();
	const imports = new Imports({
		clock,
		log,
		newId: () => cluster.peers.stamp(newId()),
		stage: history.stage,
		removals: history.removals,
		quotas: quotas.quotas,
		admission: quotas.uploads,
		store,
		replaced: new ReplacedImports({
			...sensorIndex,
			copyNotes: notesCopier(database.ref, newId),
			removals: sensors.removals,
			store,
		}),
		targets: new ImportTargets({
			...sensorIndex,
			newId,
			revealed: (sensorId) => sampleListeners.emit(sensorId),
			sensors: sensors.ref,
			unownedVisibility: config.settings.SENSOR_UNOWNED_VISIBILITY,
		}),
		uploads: new UploadedFiles(
			workerFolder(config.dataDir, "imports", config.worker),
			config.settings.IMPORT_LIMIT_MB * 1_048_576,
		),
	});
	accounts.onGone((personId) => imports.release(personId));
	return parts.make(
		{
			workers: [worker("Imports", () => imports)],
			caches: {
				imports: async (ids) => {
					for (const id of ids) {
						const sensorIds = (await store.find(id))?.sensors.map(({ sensor_id }) => sensor_id) ?? [];
						await sensors.removals.reload(sensorIds);
						for (const sensorId of sensorIds) sampleListeners.emit(sensorId);
					}
				},
			},
			resources: {
				imports: { title: "Imports", about: "Files imported into the history", label: "id" },
				imported_recordings: {
					title: "Imported files",
					about: "Fingerprints used to detect duplicate imports",
					label: "fingerprint",
				},
			},
			metrics: (telemetry) =>
				telemetry.gauge("sensocto_imports_running", "Imports in progress", () => imports.running),
		},
		{ imports, sampleListeners, store },
	);
}
