import type { Control } from "@sensocto/protocol";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import type { LogRead } from "../../storage/audit/audit-log.ts";
import type { AuditPart } from "../../storage/audit/part.ts";
import { SensorStore } from "../../storage/history/sensor-store.ts";
import { STAGING } from "../../storage/history/staging/staged-samples.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import { DisplaySettingsStore } from "./display-settings.ts";
import { loadKnownSensors } from "./known-sensors.ts";
import { OwnerRows } from "./owner-rows.ts";
import { Ownership } from "./ownership.ts";
import { Registry } from "./registry.ts";
import { RegistryWorker } from "./registry-worker.ts";
import { SensorClocks } from "./sensor-clocks.ts";
import { SensorHardware } from "./sensor-hardware.ts";
import type { SensorRecord } from "./sensor-record.ts";
import { sensorResources } from "./sensor-resources.ts";
import { Sources } from "./sources.ts";

/** The registry of live and stored sensors, with their display settings and owners. */
export function sensorIndexPart(
	{ clock, config, log, parts }: Base,
	{ audit, cluster, database }: { audit: AuditPart; cluster: ClusterPart; database: DatabasePart },
) {
	/** The controls of the sensors that have any, by attribute id. The controls part keeps it up to date. */
	const controls = new Map<string, ReadonlyMap<string, Control>>();
	const registry: Registry<SensorRecord> = new Registry((record) => {
		clocks.apply(record);
		record.controls = controls.get(record.id);
	});
	const clocks: SensorClocks = new SensorClocks(database.ref, (id) => registry.lookup(id));
	const stored = new SensorStore(database.ref);
	const given = new DisplaySettingsStore(database.ref);
	const ownership = new Ownership({
		log,
		rows: new OwnerRows(database.ref, clock),
		isKnown: (id) => registry.lookup(id) !== undefined,
		unownedVisibility: config.settings.SENSOR_UNOWNED_VISIBILITY,
		areIdsSecret: config.settings.SENSOR_IDS_SECRET,
		isShared: cluster.node !== undefined,
	});
	const { audience, idResolver } = ownership;
	const hardware = new SensorHardware(database.ref, ownership, clock);
	const sources = new Sources({ audience, clock, ownership, peers: cluster.peers });
	ownership.onPurged((id) => given.forget(id));
	ownership.onPurged((id) => clocks.forget(id));
	const load = async (target: typeof registry): Promise<void> => {
		await given.load();
		await clocks.load();
		await hardware.load();
		await ownership.load();
		if (cluster.isAlone()) await stored.closeOpenConnections();
		await loadKnownSensors(stored, target, given);
	};
	const logRead: LogRead = (who, sensorId) => audit.log.recordRead(who, ownership.resource(sensorId));
	return parts.make(
		{
			workers: [
				worker("SensorRegistry", () => new RegistryWorker(registry, load)),
				worker("SensorOwnership", () => ownership.unsaved),
			],
			pendingWrites: [ownership.unsaved],
			caches: {
				sensor_types: () => hardware.load(),
				sensors: async (ids) => {
					for (const id of await ownership.reload(ids.filter((each) => !each.startsWith(STAGING)))) {
						given.forget(id);
						ownership.forget(id);
					}
				},
			},
			resources: sensorResources(ownership, hardware),
			resourceLookups: { sensor: (id) => ownership.resource(id) },
			metrics: (telemetry) =>
				telemetry.gauge("sensocto_sensors", "Number of known sensors", () => registry.size),
		},
		{
			registry,
			stored,
			given,
			clocks,
			controls,
			hardware,
			ownership,
			audience,
			idResolver,
			sources,
			logRead,
			watchers: new Map<string, readonly SensorWatcher[]>(),
		},
	);
}

export type SensorIndexPart = ReturnType<typeof sensorIndexPart>;
