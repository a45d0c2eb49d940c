import type { bioPart } from "../bio/part.ts";
import type { clusterPart } from "../infrastructure/cluster/part.ts";
import type { databasePart } from "../infrastructure/database/part.ts";
import type { mailPart } from "../infrastructure/mail/part.ts";
import type { telemetryPart } from "../infrastructure/telemetry/part.ts";
import type { auditPart } from "../storage/audit/part.ts";
import type { blobsPart } from "../storage/blobs/part.ts";
import type { documentsPart } from "../storage/documents/part.ts";
import type { historyPart } from "../storage/history/part.ts";
import type { irohPart } from "../storage/iroh/part.ts";
import type { attentionPart } from "./attention/part.ts";
import type { callsPart } from "./calls/part.ts";
import type { connectorsPart } from "./connectors/part.ts";
import type { deliveryPart } from "./delivery/part.ts";
import type { loadPart } from "./load/part.ts";
import type { mirrorsPart } from "./mirrors/part.ts";
import type { quotasPart } from "./quotas/part.ts";
import type { recordingsPart } from "./recordings/part.ts";
import type { sessionsPart } from "./recordings/sessions/part.ts";
import type { roomsPart } from "./rooms/part.ts";
import type { sensorIndexPart } from "./sensor-index/part.ts";
import type { sensorsPart } from "./sensors/part.ts";

/** Parts of the domain layer and earlier layers. A part selects its dependencies with `Pick`. */
export interface DomainParts {
	readonly attention: ReturnType<typeof attentionPart>;
	readonly audit: ReturnType<typeof auditPart>;
	readonly bio: ReturnType<typeof bioPart>;
	readonly blobs: ReturnType<typeof blobsPart>;
	readonly calls: ReturnType<typeof callsPart>;
	readonly cluster: ReturnType<typeof clusterPart>;
	readonly connectors: ReturnType<typeof connectorsPart>;
	readonly database: ReturnType<typeof databasePart>;
	readonly delivery: ReturnType<typeof deliveryPart>;
	readonly documents: ReturnType<typeof documentsPart>;
	readonly history: ReturnType<typeof historyPart>;
	readonly iroh: ReturnType<typeof irohPart>;
	readonly load: ReturnType<typeof loadPart>;
	readonly mail: ReturnType<typeof mailPart>;
	readonly mirrors: ReturnType<typeof mirrorsPart>;
	readonly quotas: ReturnType<typeof quotasPart>;
	readonly recordings: ReturnType<typeof recordingsPart>;
	readonly rooms: ReturnType<typeof roomsPart>;
	readonly sensorIndex: ReturnType<typeof sensorIndexPart>;
	readonly sensors: ReturnType<typeof sensorsPart>;
	readonly sessions: ReturnType<typeof sessionsPart>;
	readonly telemetry: ReturnType<typeof telemetryPart>;
}
