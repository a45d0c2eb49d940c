import { type DashboardMetric, SensoctoError } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Kysely } from "kysely";
import type { Logger } from "pino";
import { GATE } from "../upgrades/gate.ts";
import { GATE_STEPS, type GateStep } from "../upgrades/gate-steps.ts";
import type { DatabaseRef } from "./database.ts";
import { inTransaction } from "./in-transaction.ts";
import { kyselyOn } from "./kysely-on.ts";

const CHECK_MS = 1_000;

/** SQL condition: a server has run on the database before, so it has data that a rollback would need. */
const IS_USED = "(exists (select from server_runs) or exists (select from sensors))";

/** Dependencies of an {@link UpgradeGate}. */
export interface UpgradeGateOptions {
	readonly database: DatabaseRef;
	readonly log: Pick<Logger, "info" | "warn">;
	readonly isCluster: boolean;
	/** Whether the operator keeps the gate closed, so that a rollback remains possible. */
	readonly isHeld: boolean;
	/** Whether a reload is in progress. If it fails, the previous release must be able to start again. */
	readonly isReloading?: () => boolean;
	/** Default: {@link GATE_STEPS}. */
	readonly steps?: readonly GateStep[];
}

/**
 * Keeps the features that the previous release would misread turned off until its last node has left.
 *
 * 1. Opening marks the gate's migration as incompatible, so the previous release no longer starts. The gate's steps
 *    run in the same transaction.
 * 2. An open gate never closes.
 * 3. Nodes notice the opening up to a second apart. Code must therefore read a new form even while the gate is closed.
 * 4. With automatic backups, the last step before opening is a backup, from which a rollback remains possible.
 */
export class UpgradeGate implements Worker {
	readonly #options: UpgradeGateOptions;
	#isOpen = false;
	#waitsFor = "";
	#needsBackup = false;
	#awaitsBackup = false;

	constructor(options: UpgradeGateOptions) {
		this.#options = options;
	}

	get isOpen(): boolean {
		return this.#isOpen;
	}

	/** Whether a backup is the only thing that keeps the gate closed. */
	get awaitsBackup(): boolean {
		return this.#awaitsBackup && this.#needsBackup;
	}

	/** Keeps this process from opening the gate of a used database until {@link backedUp}. Call it before `start`. */
	waitForBackup(): void {
		this.#needsBackup = true;
	}

	/** Reports that a backup, which started while the gate awaited one, has been verified. */
	backedUp(): void {
		this.#needsBackup = false;
	}

	/** This node's value of `nodes.gate`. A node that holds the gate counts as one of the previous release. */
	get allowed(): string {
		return this.#options.isHeld ? "" : GATE.migration;
	}

	/** The reason for a closed gate, for the dashboard. */
	get statistics(): DashboardMetric[] {
		if (this.#isOpen) return [];
		return [
			{ name: "Upgrade is waiting for", value: this.#waitsFor, warning: "some new features are turned off" },
		];
	}

	/** @throws SensoctoError `upgrade_pending` while the gate is closed */
	require(feature: string): void {
		if (!this.#isOpen) throw new SensoctoError("upgrade_pending", { feature });
	}

	/** The server must already hold its lease. */
	async start(scope: Scope): Promise<void> {
		if (this.#isOpen) return;
		this.#isOpen = await this.#tryOpen();
		if (this.#isOpen) return;
		if (!this.#options.isReloading?.())
			this.#options.log.warn(
				{ waitsFor: this.#waitsFor },
				"some new features stay off until the upgrade gate opens",
			);
		const check = async (): Promise<void> => {
			const isOpen = await this.#tryOpen().catch((error: Error) => {
				this.#waitsFor = error.message;
				return false;
			});
			if (scope.signal.aborted) return;
			if (isOpen) this.#isOpen = true;
			else scope.after(CHECK_MS, check);
		};
		scope.after(CHECK_MS, check);
	}

	/** Opens the gate in the database if nothing holds it. Returns whether it is open. */
	async #tryOpen(): Promise<boolean> {
		const { database, isCluster, isHeld, isReloading, log, steps = GATE_STEPS } = this.#options;
		// A node with an expired lease still counts, because a database outage expires all leases. The cluster deletes the
		// row of a dead node. A single server has the database to itself, so it ignores rows that a cluster left behind.
		const older = "select address from nodes where gate < $1 and $2";
		const { pool } = database.get();
		const mustWait = isHeld || isReloading?.() === true;
		const hasOpened = await inTransaction(pool, async (client) => {
			// Other nodes wait for this row's lock while the steps run, and then find the gate open.
			await client.query("set local statement_timeout = 0");
			const { rowCount } = await client.query(
				`update kysely_migration set is_compatible = false, version = $4
				where name = $1::text and is_compatible and not $3 and not exists (${older}) and not ($5 and ${IS_USED})`,
				[GATE.migration, isCluster, mustWait, GATE.version, this.#needsBackup],
			);
			if (rowCount === 1) for (const step of steps) await step(kyselyOn(client) as Kysely<unknown>);
			return rowCount === 1;
		});
		if (hasOpened) log.info({ minimumVersion: GATE.version }, "opened the upgrade gate");
		// A second statement also sees that another node has opened the gate concurrently.
		const { rows } = await pool.query<{ older: string[]; is_compatible: boolean }>(
			`select array(${older} order by address) as older, is_compatible from kysely_migration where name = $1`,
			[GATE.migration, isCluster],
		);
		const { is_compatible: isClosed, older: nodes } = rows[0]!;
		this.#awaitsBackup = isClosed && !mustWait && nodes.length === 0;
		this.#waitsFor = isHeld ? "UPGRADE_GATE=auto" : nodes.join(", ");
		if (this.awaitsBackup) this.#waitsFor = "Backup";
		return !isClosed;
	}
}
