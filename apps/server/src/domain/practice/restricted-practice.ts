import { phrase, SensoctoError } from "@sensocto/protocol";
import type { FinishedPractice } from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Identity } from "../../policy/identity.ts";
import { isRestricted, mayAddPractice } from "../../policy/restricted.ts";
import type { Room } from "../rooms/room.ts";
import { invalidPractice } from "./inbox/check-practice.ts";
import type { PracticeRooms } from "./practice-rooms.ts";

/** Dependencies of {@link RestrictedPractice}. */
export interface RestrictedPracticeContext {
	readonly clock: Pick<Clock, "now">;
	readonly database: DatabaseRef;
	readonly practice: Pick<PracticeRooms, "open">;
}

/** Checks the practice of a sign-in with a host's link, which the host may be using. All other callers pass. */
export class RestrictedPractice {
	readonly #context: RestrictedPracticeContext;

	constructor(context: RestrictedPracticeContext) {
		this.#context = context;
	}

	/** @throws SensoctoError `practice_not_shared` */
	async checkStart(who: Identity, personId: string): Promise<void> {
		if (isRestricted(who)) await this.#sharedRoom(who, personId, this.#context.clock.now());
	}

	/**
	 * Also refuses the ID of a practice from before the link, and the times of its samples.
	 * @throws SensoctoError `practice_not_shared`, `invalid_practice`
	 */
	async checkUpload(who: Identity, personId: string, id: string, practice: FinishedPractice): Promise<void> {
		if (!isRestricted(who)) return;
		const from = Date.parse(practice.from);
		const earliest = Math.min(from, Date.parse(practice.earliest_from ?? practice.from));
		const room = await this.#sharedRoom(who, personId, earliest);
		// A practice on the lost phone may never have ended.
		const overlaps = sql`from_at <= ${new Date(from + practice.duration_ms)}
			and least(to_at, generation_at) >= ${new Date(from)}`;
		const { rows } = await sql`
			select from recordings join guests on guests.id = ${personId}
			where room_id = ${room.id} and recordings.created_at < generation_at
				and (recordings.id = ${id} or sensors <> '[]' and ${overlaps})
			limit 1`.execute(this.#context.database.get().kysely);
		if (rows.length > 0)
			throw invalidPractice(phrase`it would change a practice from before the host's link`);
	}

	async #sharedRoom(who: Identity, personId: string, fromMs: number): Promise<Room> {
		const room = await this.#context.practice.open(personId);
		if (!mayAddPractice(who, room, fromMs)) throw new SensoctoError("practice_not_shared");
		return room;
	}
}
