import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import type { Base } from "../../part.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import type { QuotasPart } from "../quotas/part.ts";
import type { RecordingsPart } from "../recordings/part.ts";
import type { SessionsPart } from "../recordings/sessions/part.ts";
import type { ReportsPart } from "../reports/part.ts";
import type { RoomsPart } from "../rooms/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { SensorsPart } from "../sensors/part.ts";
import { PracticeInbox } from "./inbox/practice-inbox.ts";
import { PracticeReceipts } from "./inbox/practice-receipts.ts";
import { PracticeSensors, type PracticeSensorsContext } from "./inbox/practice-sensors.ts";
import { PracticePlans } from "./practice-plans.ts";
import { PracticeRooms } from "./practice-rooms.ts";
import { HostedPeople } from "./progress/hosted-people.ts";
import { PersonProgress } from "./progress/person-progress.ts";
import { ProgressSummaries } from "./progress/progress-summaries.ts";
import { RestrictedPractice } from "./restricted-practice.ts";

interface Dependencies {
	readonly accounts: Pick<PracticeSensorsContext, "renamed">;
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly history: HistoryPart;
	readonly quotas: QuotasPart;
	readonly recordings: RecordingsPart;
	readonly reports: ReportsPart;
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly sessions: SessionsPart;
}

/** Practice at home: its rooms, uploads and plans, and each person's progress. */
export function practicePart({ clock, log, parts }: Base, dependencies: Dependencies) {
	const { accounts, cluster, database, history, quotas, reports, rooms, sensorIndex, sensors } = dependencies;
	const { ownership } = sensorIndex;
	const { store } = rooms;
	const { recordings } = dependencies.recordings;
	const { attendees, participants, sessions } = dependencies.sessions;
	const { access, context, results } = reports;
	const practiceRooms = new PracticeRooms({ rows: rooms.rows, sharing: rooms.practiceSharing, store });
	const restricted = new RestrictedPractice({ clock, database: database.ref, practice: practiceRooms });
	const plans = new PracticePlans({
		database: database.ref,
		isSimulated: (id) => sensors.directory.peek()?.get(id)?.provenance === "simulated",
		store,
	});
	const receipts = new PracticeReceipts(database.ref);
	const inbox = new PracticeInbox({
		clock,
		database: database.ref,
		phones: rooms.phones,
		practice: practiceRooms,
		receipts,
		recordings,
		sessions,
		sensors: new PracticeSensors({
			idResolver: sensorIndex.idResolver,
			listed: sensors.removals,
			log,
			newId: () => uuidV7(clock.now()),
			ownership,
			quotas: quotas.quotas,
			removals: history.removals,
			renamed: accounts.renamed,
			stage: (id) => history.stage(cluster.peers.stamp(id)),
		}),
		sharing: rooms.sharing,
		store,
	});
	const progress = new PersonProgress({ ...context, access, results });
	const summaries = new ProgressSummaries({ clock, opener: context.opener, progress });
	const people = new HostedPeople({
		access,
		attendees,
		clock,
		participants,
		plans,
		store,
		summaryOf: (id) => sensors.directory.peek()?.get(id),
	});
	return parts.make(
		{
			caches: {
				received_practice: async (ids) => {
					for (const id of ids)
						await sensors.removals.reload((await recordings.rows.find(id))?.sensors ?? []);
				},
			},
		},
		{ inbox, people, plans, progress, receipts, restricted, rooms: practiceRooms, summaries },
	);
}

export type PracticePart = ReturnType<typeof practicePart>;
