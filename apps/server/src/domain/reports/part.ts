import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import type { Identity } from "../../policy/identity.ts";
import type { AnalysisPart } from "../analysis/part.ts";
import type { ExportsPart } from "../exports/part.ts";
import type { RecordingsPart } from "../recordings/part.ts";
import type { SessionsPart } from "../recordings/sessions/part.ts";
import type { RoomsPart } from "../rooms/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import { ReportAccess } from "./report-access.ts";
import { Reports } from "./reports.ts";
import { ResultsFiller } from "./results-filler.ts";
import { SessionResults } from "./session-results.ts";

interface Dependencies {
	readonly accounts: {
		readonly me: { accountOf(who: Identity): Promise<string | null> };
		readonly roles: { identityOf(id: string): Identity };
	};
	readonly analysis: AnalysisPart;
	readonly cluster: Pick<ClusterPart, "isLeader">;
	readonly database: DatabasePart;
	readonly exports: ExportsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly recordings: RecordingsPart;
	readonly rooms: RoomsPart;
	readonly sessions: SessionsPart;
}

/** Reports: the results of a session or recording, per person and phase. */
export function reportsPart(
	{ clock, log, parts }: Base,
	{ accounts, analysis, cluster, database, exports, sensorIndex, recordings, rooms, sessions }: Dependencies,
) {
	const access = new ReportAccess({
		clock,
		accountOf: (who) => accounts.me.accountOf(who),
		identityOf: (id) => accounts.roles.identityOf(id),
		annotations: rooms.annotations,
		ownership: sensorIndex.ownership,
		recordings: recordings.recordings,
		registry: sensorIndex.registry,
		sessions: sessions.sessions,
		store: rooms.store,
	});
	const { synchrony } = analysis;
	const context = { synchrony, annotations: rooms.annotations, exports: exports.signals };
	const { rows } = recordings.recordings;
	const results = new SessionResults({
		...context,
		database: database.ref,
		log,
		reads: database.reads,
		rows,
	});
	const reports = new Reports({ ...context, access, results });
	const filler = new ResultsFiller({
		clock,
		exports: exports.signals,
		isLeader: cluster.isLeader,
		log,
		results,
		rows,
		sessions: sessions.sessions,
	});
	return parts.make(
		{ workers: [worker("ResultsFiller", () => filler)], jobs: [filler.job] },
		{ access, context, reports, results },
	);
}

export type ReportsPart = ReturnType<typeof reportsPart>;
