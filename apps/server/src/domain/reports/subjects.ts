import { SensoctoError } from "@sensocto/protocol";
import type { GuidedSession, Report } from "@sensocto/protocol/schemas";

/** The start of the id of a {@link Member} that is a sensor. */
export const SENSOR_PREFIX = "sensor:";

/** A person, or a sensor that belongs to no participant. */
export interface Member {
	readonly id: string;
	readonly userId: string | null;
	readonly name: string;
	readonly sensors: readonly string[];
}

/** A session or recording, as far as one reader may see it. */
export interface Subject {
	readonly outline: Pick<Report, "from" | "id" | "is_practice" | "is_running" | "name" | "phases" | "to">;
	readonly roomId: string | null;
	/** The phases as planned. Empty for a plain recording. */
	readonly plan: GuidedSession["plan"];
	readonly members: readonly Member[];
}

/** One person in one session or recording. */
export interface Attendance {
	readonly subject: Subject;
	readonly member: Member;
}

/** The fields of a session that a report uses. A plain recording has no room and one phase. */
export type Source = Pick<
	GuidedSession,
	"from" | "id" | "is_practice" | "name" | "participants" | "phases" | "to"
> & {
	readonly room_id: string | null;
	readonly paused_at?: string | null;
	readonly plan?: GuidedSession["plan"];
};

/** Returns the subject of a report. A running session ends at `nowMs`. */
export function subjectOf(
	{ from, id, is_practice, name, participants, paused_at, phases, plan = [], room_id, to }: Source,
	nowMs: number,
): Subject {
	const end = to ?? new Date(Math.max(nowMs, Date.parse(paused_at ?? phases.at(-1)!.from))).toISOString();
	return {
		outline: {
			id,
			name,
			from,
			to: end,
			is_running: to === null,
			...(is_practice && { is_practice }),
			phases: phases.map((phase) => ({
				...phase,
				to: phase.to ?? end,
				...(phase.to === null &&
					paused_at && { paused: [...(phase.paused ?? []), { from: paused_at, to: end }] }),
			})),
		},
		roomId: room_id,
		plan,
		members: participants.map(({ name, name_id, sensors, user_id }) => ({
			id: user_id ?? name_id ?? `${SENSOR_PREFIX}${sensors[0]}`,
			userId: user_id,
			name,
			sensors,
		})),
	};
}

/** Whether a session counts for a person's progress: it has ended, and has a paced phase. */
export const isPacedSession = ({ outline }: Subject): boolean =>
	!outline.is_running && outline.phases.some(({ paced }) => paced);

/** Whether a session has ended, and has a phase with a feedback. */
export const isFeedbackSession = ({ outline }: Subject): boolean =>
	!outline.is_running && outline.phases.some(({ feedback }) => feedback);

/** Whether a session is a resting reading: a finished practice without a pacer or feedback. */
export const isRestingReading = ({ outline }: Pick<Subject, "outline">): boolean =>
	outline.is_practice === true &&
	!outline.is_running &&
	!outline.phases.some(({ feedback, paced }) => paced || feedback);

/** @throws SensoctoError `participant_not_found` */
export function findMember(members: readonly Member[], id: string): Member {
	const member = members.find((each) => each.id === id);
	if (member === undefined) throw new SensoctoError("participant_not_found", { id });
	return member;
}
