import { ListenerSet, progressOf, timelineOf } from "@sensocto/protocol";
import type { RunningSession } from "@sensocto/protocol/schemas";
import type { Clock, Release, Scope, Worker } from "@sensocto/supervision";
import { coalesce } from "../../../infrastructure/coalesce.ts";
import type { Retries } from "../../../infrastructure/retries.ts";
import type { Identity } from "../../../policy/identity.ts";
import { may } from "../../../policy/may.ts";
import type { Room } from "../../rooms/room.ts";
import { isSession } from "../recording-rows.ts";
import type { Recordings } from "../recordings.ts";
import type { SessionRow } from "../tables.ts";
import type { Wearers } from "../wearers.ts";
import type { SessionEffects } from "./session-effects.ts";

/** Interval for adding sensors that started late, in ms. */
const CHECK_MS = 1_000;

/** Dependencies of {@link RunningSessions}. */
export interface RunningSessionsContext {
	readonly clock: Clock;
	readonly effects: SessionEffects;
	readonly isLeader: () => boolean;
	readonly recordings: Pick<Recordings, "loaded" | "running">;
	readonly wearers: Pick<Wearers, "of">;
	readonly retries: Pick<Retries, "run">;
}

/** Follows the running sessions. Every node notifies its own clients; only the cluster's leader applies the effects. */
export class RunningSessions implements Worker {
	readonly #context: RunningSessionsContext;
	/** By room id. */
	#rows = new Map<string, SessionRow>();
	/** The running phase at the last check, by room id. A session that has ended has no entry. */
	#phases = new Map<string, number>();
	#cancelTimer: Release | undefined;
	/** Called with the id of a room whose session may have changed. */
	readonly listeners = new ListenerSet<[roomId: string]>();

	constructor(context: RunningSessionsContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		scope.defer(this.#context.recordings.loaded.add(scope.bind(() => this.#check(scope))));
		this.#check(scope);
	}

	/** Returns when a room's running session ends unless a host acts, in ms since 1970, or null without a session. */
	plannedEnd(roomId: string): number | null {
		const row = this.#rows.get(roomId);
		return row && this.#phases.has(roomId) ? timelineOf(row, Number.POSITIVE_INFINITY).end : null;
	}

	/** Returns the plan of a room's running session. */
	planOf(roomId: string): SessionRow["phases"] | undefined {
		return this.#phases.has(roomId) ? this.#rows.get(roomId)?.phases : undefined;
	}

	/** Returns a room's running session as one person sees it, or null. The caller must be allowed to see the room. */
	view(room: Room, who: Identity, personId: string): RunningSession | null {
		const row = this.#rows.get(room.id);
		const progress = row && progressOf(row, this.#context.clock.now());
		if (row === undefined || progress?.to !== null) return null;
		const isHost = may(who, "change", room);
		const pauses = Object.entries(row.pauses)
			.filter(([id]) => id === personId || (isHost && room.members.has(id)))
			.map(([user_id, name]) => ({ user_id, name }));
		const target = row.targets[personId];
		const wearers = this.#context.wearers.of(who, row.id, [...row.sensors, ...room.sharing.keys()]);
		return { ...progress, pauses, ...(wearers.length > 0 && { wearers }), ...(target && { target }) };
	}

	#check(scope: Scope): void {
		const { clock, isLeader, recordings, retries } = this.#context;
		const before = this.#rows;
		const rows = recordings.running.filter(isSession);
		const now = clock.now();
		this.#rows = new Map(rows.map((row) => [row.room_id, row]));
		this.#notify(before, now);
		this.#cancelTimer?.();
		if (before.size + rows.length === 0) return;
		const waits = rows.map((row) => timelineOf(row, now).phases.at(-1)!.to - now).filter((ms) => ms > 0);
		this.#cancelTimer = scope.after(Math.min(CHECK_MS, ...waits), () => this.#check(scope));
		if (!isLeader()) return;
		for (const row of before.values())
			if (this.#rows.get(row.room_id)?.id !== row.id)
				void retries.run(`stop the pacer of session ${row.id}`, () => this.#stopPacer(row));
		scope.run(this.#applyEffects());
	}

	async #stopPacer(ended: SessionRow): Promise<void> {
		const next = this.#rows.get(ended.room_id);
		// A late retry must not stop a pacer that the room's next session has started.
		if (next !== undefined && next.announced_phases > 0) return;
		await this.#context.effects.ended(ended);
	}

	/** Reports the rooms whose session was reloaded, or has entered another phase or ended since the last check. */
	#notify(before: ReadonlyMap<string, SessionRow>, now: number): void {
		const phasesBefore = this.#phases;
		this.#phases = new Map();
		for (const [roomId, row] of this.#rows) {
			const { end, phases } = timelineOf(row, now);
			if (end === null) this.#phases.set(roomId, phases.length);
		}
		for (const id of new Set([...before.keys(), ...this.#rows.keys()]))
			if (before.get(id) !== this.#rows.get(id) || phasesBefore.get(id) !== this.#phases.get(id))
				this.listeners.emit(id);
	}

	readonly #applyEffects = coalesce(async () => {
		const { retries } = this.#context;
		const steps = Array.from(this.#rows.values(), ({ id, room_id }) =>
			retries.run(`update session ${id}`, () => this.#update(room_id, id)),
		);
		await Promise.all(steps);
	});

	async #update(roomId: string, sessionId: string): Promise<void> {
		const { effects, isLeader } = this.#context;
		const row = this.#rows.get(roomId);
		if (row?.id === sessionId && isLeader()) await effects.apply(row);
	}
}
