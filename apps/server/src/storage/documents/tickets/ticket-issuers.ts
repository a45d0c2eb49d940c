import type { RoomTicket } from "@sensocto/peer";
import { BoundedMap, phrase, SensoctoError } from "@sensocto/protocol";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import { type Selectable, sql } from "kysely";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { Job } from "../../../infrastructure/job.ts";
import { PendingWrites } from "../../../infrastructure/pending-writes.ts";
import type { RoomTicketsTable } from "../tables.ts";

/** Interval for checking that issuers still have access, in ms. */
const CHECK_MS = 1_000;

/** Maximum number of unexpired tickets per issuer, except in open mode. */
const MAX_PER_ISSUER = 1_000;

/** Number of recent tickets without an issuer that are remembered. Only those of the same second can be identical. */
const MAX_ANONYMOUS = 1_000;

/** The origin of a ticket, on which its validity depends. */
export interface TicketIssuer {
	/** The user or guest. For an operator token, it equals `parent`. */
	readonly id: string;
	/** Name of the session or token. Null in open mode. */
	readonly parent: string | null;
}

/** Dependencies of {@link TicketIssuers}. */
export interface TicketIssuersContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly log: Logger;
	/** Returns the valid ones among these names of sessions and tokens. */
	readonly checkCredentials: (names: readonly string[]) => Promise<ReadonlySet<string>>;
	/** Whether a person may currently issue a ticket with these rights; undefined while the room is deleted. */
	readonly mayIssue: (personId: string, roomId: string, rights: RoomTicket["rights"]) => boolean | undefined;
}

/**
 * Permanently revokes a ticket when the session or token that issued it ends, or its issuer is no longer allowed to
 * issue it. A ticket for a room code has no issuer, and is not tracked.
 */
export class TicketIssuers implements Worker {
	/** Signatures whose revocation is not stored yet. */
	readonly unsaved: PendingWrites<string>;
	readonly job: Job;
	readonly #context: TicketIssuersContext;
	/** By signature. */
	readonly #tickets = new Map<string, Selectable<RoomTicketsTable>>();
	/** Signatures of the last tickets without an issuer. A member's identical ticket would give their holders its rights. */
	readonly #anonymous = new BoundedMap<string, true>(MAX_ANONYMOUS);

	constructor(context: TicketIssuersContext) {
		this.#context = context;
		this.job = new Job({ name: "Check the issuers of room tickets", everyMs: CHECK_MS, ...context });
		this.unsaved = new PendingWrites({
			name: "Ticket revocations",
			log: context.log,
			write: (batch) => this.#storeRevocations([...batch.keys()]),
		});
	}

	async start(scope: Scope): Promise<void> {
		this.unsaved.start(scope);
		await this.load();
		await this.check();
		this.job.start(scope, () => this.check());
	}

	stop(): Promise<void> {
		return this.unsaved.stop();
	}

	/** Loads these tickets, or all. A revocation is never undone. */
	async load(signatures?: readonly string[]): Promise<void> {
		const rows = await this.#context.database
			.get()
			.kysely.selectFrom("room_tickets")
			.selectAll()
			.$if(signatures !== undefined, (query) => query.where(sql<boolean>`signature = any(${signatures})`))
			.execute();
		for (const row of rows)
			if (this.#tickets.get(row.signature)?.issuer_id !== null) this.#tickets.set(row.signature, row);
	}

	/**
	 * Records a ticket's issuer. Returns false if an identical ticket is revoked, or has another issuer or none.
	 * @throws SensoctoError `room_full`, `storage_unavailable`
	 */
	async add(ticket: RoomTicket, issuer: TicketIssuer | undefined): Promise<boolean> {
		const { expires_at, rights, room_id, signature } = ticket;
		const known = this.#tickets.get(signature);
		if (known !== undefined) return known.issuer_id === issuer?.id && known.parent === issuer.parent;
		if (issuer === undefined) {
			this.#anonymous.set(signature, true);
			return true;
		}
		if (this.#anonymous.get(signature)) return false;
		const { id: issuer_id, parent } = issuer;
		const own = [...this.#tickets.values()].filter((each) => each.issuer_id === issuer_id);
		if (parent !== null && own.length >= MAX_PER_ISSUER)
			throw new SensoctoError("room_full", { limit: MAX_PER_ISSUER, of: phrase`tickets per person` });
		const row = { signature, room_id, issuer_id, parent, rights, expires_at: new Date(expires_at * 1_000) };
		this.#tickets.set(signature, row);
		try {
			const { numInsertedOrUpdatedRows } = await this.#context.database
				.get()
				.kysely.insertInto("room_tickets")
				.values(row)
				.onConflict((conflict) => conflict.doNothing())
				.executeTakeFirst();
			if (numInsertedOrUpdatedRows === 1n) return true;
			// Another node has just issued an identical ticket.
			await this.load([signature]);
			return false;
		} catch (error) {
			this.#tickets.delete(signature);
			throw error;
		}
	}

	hasIssuer({ signature }: Pick<RoomTicket, "signature">): boolean {
		return this.#tickets.has(signature);
	}

	isRevoked({ signature }: Pick<RoomTicket, "signature">): boolean {
		const row = this.#tickets.get(signature);
		if (row === undefined) return false;
		const { issuer_id, parent, rights, room_id } = row;
		if (
			issuer_id !== null &&
			issuer_id !== parent &&
			this.#context.mayIssue(issuer_id, room_id, rights) === false
		)
			this.#revoke(row);
		return row.issuer_id === null;
	}

	/**
	 * Checks one ticket, or all, and stores the revocations. The issuers' permissions are checked before the first `await`.
	 * @throws SensoctoError `storage_unavailable`
	 */
	async check(ticket?: Pick<RoomTicket, "signature">): Promise<void> {
		const { checkCredentials, clock } = this.#context;
		const children: Selectable<RoomTicketsTable>[] = [];
		for (const signature of ticket === undefined ? this.#tickets.keys() : [ticket.signature]) {
			const row = this.#tickets.get(signature);
			if (row === undefined || row.expires_at.getTime() <= clock.now()) this.#tickets.delete(signature);
			else if (!this.isRevoked(row) && row.parent !== null) children.push(row);
		}
		const valid = await checkCredentials([...new Set(children.map(({ parent }) => parent!))]);
		for (const row of children) if (!valid.has(row.parent!)) this.#revoke(row);
		if (this.unsaved.size > 0) await this.unsaved.flush();
	}

	async #storeRevocations(signatures: readonly string[]): Promise<void> {
		const { kysely } = this.#context.database.get();
		await sql`update room_tickets set issuer_id = null where signature = any(${signatures})`.execute(kysely);
	}

	#revoke(row: Selectable<RoomTicketsTable>): void {
		// The row may have been reloaded during a check.
		for (const each of [row, this.#tickets.get(row.signature) ?? row]) each.issuer_id = null;
		this.unsaved.mark(row.signature);
	}
}
