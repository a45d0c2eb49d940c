import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, worker } from "../../part.ts";
import type { Identity } from "../../policy/identity.ts";
import type { AnalysisPart } from "../analysis/part.ts";
import type { ReadingPart } from "../reading/part.ts";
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
	readonly reading: ReadingPart;
	readonly sensorIndex: SensorIndexPart;
	readonly recordings: RecordingsPart;
	readonly rooms: RoomsPart;
	readonly sessions: SessionsPart;
}

/** Reports: the results of a session or recording, per person and phase. */
export function reportsPart(
	{ clock, log, parts }: Base,
	{ accounts, analysis, cluster, database, reading, sensorIndex, recordings, rooms, sessions }: Dependencies,
) {
	const access = new ReportAccess({
		clock,
		accountOf: (who) => accounts.me.accountOf(who),
		identityOf: (id) => accounts.roles.identityOf(id),
		annotations: rooms.annotations,
		ownership: sensorIndex.ownership,
		recordings: recordings.recordings,
		participants: sessions.participants,
		sessions: sessions.sessions,
		store: rooms.store,
	});
	const { synchrony } = analysis;
	const context = { synchrony, annotations: rooms.annotations, opener: reading.opener };
	const { rows } = recordings.recordings;
	const results = new SessionResults({
		...context,
		database: database.ref,
		log,
		rows,
	});
	const reports = new Reports({ ...context, access, results });
	const filler = new ResultsFiller({
		clock,
		opener: reading.opener,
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
