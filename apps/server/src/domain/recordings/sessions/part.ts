import { usesPhones } from "@sensocto/protocol";
import type { ClusterPart } from "../../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../../infrastructure/database/part.ts";
import { type Base, worker } from "../../../part.ts";
import type { Identity } from "../../../policy/identity.ts";
import { isHostRole } from "../../../policy/rooms.ts";
import type { RoomsPart } from "../../rooms/part.ts";
import type { Room } from "../../rooms/room.ts";
import type { SensorIndexPart } from "../../sensor-index/part.ts";
import type { SensorsPart } from "../../sensors/part.ts";
import type { RecordingsPart } from "../part.ts";
import { Attendees } from "./attendees.ts";
import { feedbackChecker } from "./check-feedbacks.ts";
import { Participants, type ParticipantsContext } from "./participants.ts";
import { RunningSessions } from "./running-sessions.ts";
import { SessionEffects } from "./session-effects.ts";
import { Sessions, type SessionsContext } from "./sessions.ts";

interface Dependencies {
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly recordings: RecordingsPart;
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly accounts: Pick<ParticipantsContext, "guests" | "users"> & {
		readonly roles: { identityOf(id: string): Identity };
	};
	readonly closeReceipt: SessionsContext["closeReceipt"];
}

/** Guided sessions: recordings in a room, with named phases. */
export function sessionsPart({ clock, log, parts, retries }: Base, dependencies: Dependencies) {
	const { accounts, closeReceipt, cluster, database, sensorIndex, rooms, sensors } = dependencies;
	const { guests, roles, users } = accounts;
	const { ownership, registry } = sensorIndex;
	const { annotations, live, store } = rooms;
	const { recordings } = dependencies.recordings;
	const identityOf = (id: string): Identity => roles.identityOf(id);
	const recordable = (room: Room, hostId: string): string[] => recordings.recordable(room, hostId);
	const signalsOf = (id: string) => sensors.directory.peek()?.get(id)?.attributes;
	const participants = new Participants({ guests, ownership, registry, signalsOf, store, users });
	const shared = { clock, participants, recordable, recordings, rows: recordings.rows, store };
	const attendees = new Attendees(database.ref);
	const sessions = new Sessions({ ...shared, attendees, closeReceipt, ownership, phones: rooms.phones });
	const effects = new SessionEffects({ ...shared, annotations, identityOf, live, log });
	const running = new RunningSessions({
		clock,
		effects,
		isLeader: cluster.isLeader,
		recordings,
		retries,
		wearers: recordings.wearers,
	});
	const hostTypesIn = ({ members, sensors }: Room): string[] =>
		[...sensors.keys()].flatMap((id) => {
			const { owner } = ownership.resource(id);
			if (owner !== null && !isHostRole(members.get(owner))) return [];
			return signalsOf(id)?.map(({ attribute_type }) => attribute_type) ?? [];
		});
	return parts.make(
		{ workers: [worker("RunningSessions", () => running)] },
		{
			attendees,
			checkFeedbacks: feedbackChecker(database.gate),
			participants,
			running,
			sessions,
			usesPhones: (room: Room): boolean => usesPhones(running.planOf(room.id), hostTypesIn(room)),
		},
	);
}

export type SessionsPart = ReturnType<typeof sessionsPart>;
