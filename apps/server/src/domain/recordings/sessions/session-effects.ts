import {
	pacerDuring,
	pausedAt,
	planPacer,
	SensoctoError,
	type SessionTimeline,
	timelineOf,
} from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { Identity } from "../../../policy/identity.ts";
import { may } from "../../../policy/may.ts";
import type { Annotations } from "../../rooms/annotations/annotations.ts";
import type { LiveRooms } from "../../rooms/live/live-rooms.ts";
import type { Room } from "../../rooms/room.ts";
import type { RoomStore } from "../../rooms/room-store.ts";
import type { RecordingRows } from "../recording-rows.ts";
import type { Recordings } from "../recordings.ts";
import type { SessionRow, StoredPhase } from "../tables.ts";
import { extendRates } from "./pacer-rates.ts";
import type { Participants } from "./participants.ts";
import type { SessionsContext } from "./sessions.ts";

/** Dependencies of {@link SessionEffects}. */
export interface SessionEffectsContext extends Pick<SessionsContext, "recordable"> {
	readonly annotations: Pick<Annotations, "add">;
	readonly clock: Clock;
	readonly identityOf: (userId: string) => Identity;
	readonly live: { get(): Pick<LiveRooms, "pace" | "pacer"> };
	readonly log: Logger;
	readonly participants: Pick<Participants, "names">;
	readonly recordings: Pick<Recordings, "recorderOf">;
	readonly rows: Pick<RecordingRows, "changeIfCurrent">;
	readonly store: Pick<RoomStore, "find">;
}

/** Stores what follows from the time and from the room's state. Every step can be repeated, also by another node. */
export class SessionEffects {
	readonly #context: SessionEffectsContext;

	constructor(context: SessionEffectsContext) {
		this.#context = context;
	}

	/** Adds new sensors to a running session, updates the pacer, annotates new phases, and stores the end. */
	async apply(row: SessionRow): Promise<void> {
		const { clock, identityOf, recordable, recordings, rows, store } = this.#context;
		const now = clock.now();
		const { end, phases } = timelineOf(row, now);
		const room = store.find(row.room_id);
		const owner = recordings.recorderOf(row);
		// The session records with its host's permissions, so it cannot continue without them. Practice ends with its room.
		const isAllowed =
			room !== undefined && (row.kind === "practice" || may(identityOf(row.owner_id), "guide", room));
		if (!isAllowed || owner === undefined) return rows.changeIfCurrent(row, { end: end ?? clock.now() });
		const added = end === null ? recordable(room, owner).filter((id) => !row.sensors.includes(id)) : [];
		if (added.length > 0) await rows.changeIfCurrent(row, { addedSensors: added });
		const isNewPhase = phases.length > row.announced_phases;
		const pauseChanges = phases
			.flatMap(({ paused = [] }) => paused)
			.reduce((sum, { to }) => sum + (to === null ? 1 : 2), 0);
		if (isNewPhase || pauseChanges > row.announced_pauses) {
			const rated = isNewPhase ? await this.#followPlan(row, room, row.announced_phases, now) : row.phases;
			if (!isNewPhase && end === null) await this.#followPause(room, { end, phases });
			await this.#annotate(row, phases.slice(row.announced_phases));
			await rows.changeIfCurrent(row, {
				phases: rated,
				announced: { phases: phases.length, pauses: pauseChanges },
				end,
			});
		} else if (end !== null) await rows.changeIfCurrent(row, { end });
		else if (pausedAt({ end, phases }) === undefined) await this.#recordRate(row, room, phases.length - 1);
	}

	/** Stops the pacer if a session was ended or deleted during a paced phase. */
	async ended(row: SessionRow): Promise<void> {
		const { clock, store } = this.#context;
		const room = store.find(row.room_id);
		const { end, phases } = timelineOf(row, clock.now());
		if (room === undefined || !phases.at(-1)!.paced) return;
		if (end === null) await this.#context.live.get().pace(room, { do: "stop" });
		else await this.#followPlan(row, room, phases.length, clock.now());
	}

	/**
	 * Applies the phases after the first `knownPhases` to the pacer. They include those that ran while the server was down,
	 * because the browsers have shown them. Returns the phases with the rates at which they started.
	 */
	async #followPlan(row: SessionRow, room: Room, knownPhases: number, now: number): Promise<StoredPhase[]> {
		const live = this.#context.live.get();
		const { rates, requests } = planPacer(await live.pacer(room), row, knownPhases, now);
		for (const request of requests) await live.pace(room, request);
		return row.phases.map((phase, index) => {
			const rate = rates.get(index);
			return rate === undefined ? phase : { pacer_rate: { min: rate, max: rate }, ...phase };
		});
	}

	/** Stops or resumes the pacer with its phase. Resuming keeps a rhythm that a host has set during the phase. */
	async #followPause(room: Room, timeline: SessionTimeline): Promise<void> {
		const live = this.#context.live.get();
		const phase = timeline.phases.at(-1)!;
		if (pausedAt(timeline) !== undefined) await live.pace(room, { do: "stop" });
		else if (phase.paced) await live.pace(room, pacerDuring(phase, this.#context.clock.now()));
	}

	/** Stores the pacer's rate for the report. A host can change it at any time. */
	async #recordRate(row: SessionRow, room: Room, current: number): Promise<void> {
		const phase = row.phases[current]!;
		if (!phase.paced) return;
		const pacer_rate = extendRates(phase.pacer_rate, await this.#context.live.get().pacer(room));
		if (pacer_rate === undefined) return;
		const phases = row.phases.with(current, { ...phase, pacer_rate });
		await this.#context.rows.changeIfCurrent(row, { phases });
	}

	async #annotate(
		{ id, kind, owner_id, room_id }: SessionRow,
		phases: SessionTimeline<StoredPhase>["phases"],
	): Promise<void> {
		const { annotations, log, participants } = this.#context;
		// Practice has no audience for annotations.
		if (kind === "practice") return;
		const author = { id: owner_id, name: (await participants.names([owner_id])).get(owner_id) ?? "" };
		try {
			for (const { from, id, name } of phases)
				await annotations.add(
					room_id,
					author,
					{ type: "marker", at: from, sensor_id: null, data: { text: name } },
					id,
				);
		} catch (error) {
			if (!(error instanceof SensoctoError && error.code === "room_full")) throw error;
			log.warn({ id }, "a session's phase was not annotated, because the room has too many annotations");
		}
	}
}
