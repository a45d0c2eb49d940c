import type { TreeNode } from "@sensocto/supervision";
import type { alertsPart } from "../domain/alerts/part.ts";
import type { analysisPart } from "../domain/analysis/part.ts";
import type { exportsPart } from "../domain/exports/part.ts";
import type { importsPart } from "../domain/imports/part.ts";
import type { practicePart } from "../domain/practice/part.ts";
import type { privacyPart } from "../domain/privacy/part.ts";
import type { repairsPart } from "../domain/repairs/part.ts";
import type { reportsPart } from "../domain/reports/part.ts";
import type { roomSensorTypesPart } from "../domain/rooms/sensor-types/part.ts";
import type { searchPart } from "../domain/search/part.ts";
import type { sensorLinksPart } from "../domain/sensors/links/part.ts";
import type { thresholdsPart } from "../domain/thresholds/part.ts";
import type { replaysPart } from "../replays/part.ts";
import type { simulatorPart } from "../simulator/part.ts";
import type { backupPart } from "../storage/backup/part.ts";
import type { adminPart } from "../web/admin/part.ts";
import type { httpDataPart } from "../web/http-data/part.ts";
import type { CodeGuard } from "../web/rooms/code-guard.ts";
import type { roomEndpointsPart } from "../web/rooms/part.ts";
import type { WebParts } from "../web/web-parts.ts";

/** The parts that routes call. Routes are the last layer, so they may use any of them. */
export interface ServerParts extends WebParts {
	readonly admin: ReturnType<typeof adminPart>;
	readonly alerts: ReturnType<typeof alertsPart>;
	readonly analysis: ReturnType<typeof analysisPart>;
	readonly backup: ReturnType<typeof backupPart>;
	readonly exports: ReturnType<typeof exportsPart>;
	readonly httpData: ReturnType<typeof httpDataPart>;
	readonly imports: ReturnType<typeof importsPart>;
	readonly practice: ReturnType<typeof practicePart>;
	readonly privacy: ReturnType<typeof privacyPart>;
	readonly repairs: ReturnType<typeof repairsPart>;
	readonly replays: ReturnType<typeof replaysPart>;
	readonly reports: ReturnType<typeof reportsPart>;
	readonly roomEndpoints: ReturnType<typeof roomEndpointsPart>;
	readonly roomSensorTypes: ReturnType<typeof roomSensorTypesPart>;
	readonly search: ReturnType<typeof searchPart>;
	readonly sensorLinks: ReturnType<typeof sensorLinksPart>;
	readonly simulator: ReturnType<typeof simulatorPart>;
	readonly thresholds: ReturnType<typeof thresholdsPart>;
	/** Limits the guessing of room codes, across all routes that accept one. */
	readonly codeGuard: CodeGuard;
	/** Returns whether the server is shutting down. */
	readonly isDraining: () => boolean;
	/** Returns the live supervision tree. */
	readonly tree: () => TreeNode;
	readonly crashWorker: (id: string) => void;
}
