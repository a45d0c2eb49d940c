import type { BioPart } from "../bio/part.ts";
import type { ClusterPart } from "../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../infrastructure/database/part.ts";
import type { MailPart } from "../infrastructure/mail/part.ts";
import type { TelemetryPart } from "../infrastructure/telemetry/part.ts";
import type { AuditPart } from "../storage/audit/part.ts";
import type { BlobsPart } from "../storage/blobs/part.ts";
import type { DocumentsPart } from "../storage/documents/part.ts";
import type { HistoryPart } from "../storage/history/part.ts";
import type { IrohPart } from "../storage/iroh/part.ts";
import type { AttentionPart } from "./attention/part.ts";
import type { CallsPart } from "./calls/part.ts";
import type { ConnectorsPart } from "./connectors/part.ts";
import type { DeliveryPart } from "./delivery/part.ts";
import type { LoadPart } from "./load/part.ts";
import type { MirrorsPart } from "./mirrors/part.ts";
import type { QuotasPart } from "./quotas/part.ts";
import type { RecordingsPart } from "./recordings/part.ts";
import type { RoomsPart } from "./rooms/part.ts";
import type { SensorIndexPart } from "./sensor-index/part.ts";
import type { SensorsPart } from "./sensors/part.ts";
import type { SessionsPart } from "./sessions/part.ts";

/** Parts of the domain layer and earlier layers. A part selects its dependencies with `Pick`. */
export interface DomainParts {
	readonly attention: AttentionPart;
	readonly audit: AuditPart;
	readonly bio: BioPart;
	readonly blobs: BlobsPart;
	readonly calls: CallsPart;
	readonly cluster: ClusterPart;
	readonly connectors: ConnectorsPart;
	readonly database: DatabasePart;
	readonly delivery: DeliveryPart;
	readonly documents: DocumentsPart;
	readonly history: HistoryPart;
	readonly iroh: IrohPart;
	readonly load: LoadPart;
	readonly mail: MailPart;
	readonly mirrors: MirrorsPart;
	readonly quotas: QuotasPart;
	readonly recordings: RecordingsPart;
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly sessions: SessionsPart;
	readonly telemetry: TelemetryPart;
}
