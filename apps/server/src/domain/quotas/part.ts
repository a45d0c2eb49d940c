import { getHeapStatistics } from "node:v8";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import type { Identity } from "../../policy/identity.ts";
import { heapLimit } from "../load/signals/heap-use.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import { ConnectionQuota } from "./connection-quota.ts";
import { Quotas } from "./quotas.ts";
import { storedBytes } from "./stored-bytes.ts";
import { Uploads } from "./uploads.ts";

interface Dependencies {
	readonly database: DatabasePart;
	readonly sensorIndex: SensorIndexPart;
	readonly accounts: { readonly roles: { identityOf(personId: string): Identity } };
}

/** Keeps one person from using up the memory, disk space and connections that all share. */
export function quotasPart(
	{ clock, config: { dataDir, settings }, parts, retries }: Base,
	{ accounts, database, sensorIndex }: Dependencies,
) {
	const maxHeapBytes = (heapLimit() * settings.HEAP_LIMIT_PERCENT) / 100;
	const quotas = new Quotas({
		clock,
		retries,
		limits: {
			user: {
				sensors: settings.QUOTA_SENSORS,
				signals: settings.QUOTA_SIGNALS,
				bytes: settings.QUOTA_STORAGE_MB * 1e6,
				uploads: settings.QUOTA_UPLOADS,
				imports: settings.QUOTA_IMPORTS,
				connections: settings.QUOTA_CONNECTIONS,
			},
			guest: {
				sensors: settings.GUEST_QUOTA_SENSORS,
				signals: settings.GUEST_QUOTA_SIGNALS,
				bytes: settings.GUEST_QUOTA_STORAGE_MB * 1e6,
				uploads: settings.GUEST_QUOTA_UPLOADS,
				imports: 0,
				connections: settings.GUEST_QUOTA_CONNECTIONS,
			},
		},
		isHeapFull: () => getHeapStatistics().used_heap_size > maxHeapBytes,
		identityOf: (id) => accounts.roles.identityOf(id),
		ownership: sensorIndex.ownership,
		registry: sensorIndex.registry,
		storedBytes: (ids) => storedBytes(database.ref.get(), ids),
	});
	const uploads = new Uploads({
		clock,
		quotas,
		directory: dataDir,
		reserveBytes: settings.DISK_RESERVE_MB * 1e6,
		timeoutMs: settings.UPLOAD_TIMEOUT_S * 1_000,
	});
	const connectionQuota = new ConnectionQuota(quotas, settings.ANONYMOUS_CONNECTIONS);
	return parts.make({ workers: [worker("Quotas", () => quotas)] }, { connectionQuota, quotas, uploads });
}

export type QuotasPart = ReturnType<typeof quotasPart>;
