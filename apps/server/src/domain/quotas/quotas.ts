import { phrase, SensoctoError } from "@sensocto/protocol";
import type { myDataSchema, ResponseBody } from "@sensocto/protocol/schemas";
import type { Clock, Scope, Worker } from "@sensocto/supervision";
import type { Retries } from "../../infrastructure/retries.ts";
import { type Identity, personOf } from "../../policy/identity.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";

/** Interval for finding people whose storage should be measured again, in ms. */
const CHECK_MS = 5_000;

/** Assumed maximum growth of one person's samples, in bytes per ms. It determines how long a measurement stays valid. */
const MAX_GROWTH = 10_000;

/** Limits of one user or guest. */
export interface Limits {
	readonly sensors: number;
	readonly signals: number;
	readonly bytes: number;
	readonly uploads: number;
	readonly imports: number;
	readonly connections: number;
}

/** Dependencies of {@link Quotas}. */
export interface QuotasContext {
	readonly clock: Clock;
	readonly limits: Readonly<Record<"user" | "guest", Limits>>;
	/** Whether the heap is too full for further sensors and signals. */
	readonly isHeapFull: () => boolean;
	readonly identityOf: (personId: string) => Identity;
	readonly ownership: Pick<Ownership, "ownedBy" | "resource">;
	readonly registry: Pick<Registry<SensorRecord>, "active" | "lookup">;
	readonly storedBytes: (personIds: readonly string[]) => Promise<ReadonlyMap<string, number>>;
	readonly retries: Pick<Retries, "run">;
}

/**
 * Limits the sensors, signals and storage of each person. Admins and operator tokens are subject only to the server's memory.
 *
 * Storage is measured in the background, not per sample. A person who exceeds it has their devices disconnected and rejected.
 */
export class Quotas implements Worker {
	readonly #context: QuotasContext;
	/** Monotonic time in ms until which a person's storage need not be measured, by person id. */
	readonly #validUntil = new Map<string, number>();
	readonly #full = new Set<string>();
	readonly #arrivals = new Set<{ readonly userId: string; readonly sensorIds: readonly string[] }>();

	constructor(context: QuotasContext) {
		this.#context = context;
	}

	start(scope: Scope): void {
		const next = async (): Promise<void> => {
			// During a database outage, the last measurement applies.
			await this.#context.retries.run("measure storage quotas", () => this.#checkStorage());
			if (!scope.signal.aborted) scope.after(CHECK_MS, next);
		};
		scope.after(CHECK_MS, next);
	}

	/** Returns a caller's limits, or null if there are none. */
	limitsOf(who: Identity): Limits | null {
		const role = personOf(who)?.role ?? "admin";
		return role === "admin" ? null : this.#context.limits[role];
	}

	/** Returns the reason why a caller cannot feed a sensor with these attributes, or null if it can. */
	refuseSensor(who: Identity, sensorId: string, attributeIds: readonly string[]): SensoctoError | null {
		const { isHeapFull, ownership, registry } = this.#context;
		const [limits, personId] = [this.limitsOf(who), personOf(who)?.id];
		if (limits !== null && personId !== undefined) {
			if (this.#full.has(personId)) return storageExceeded(limits);
			if (ownership.resource(sensorId).isNew === true && this.#sensorsOf(personId) >= limits.sensors)
				return sensorsExceeded(limits);
		}
		if (!registry.lookup(sensorId)?.store && isHeapFull()) return heapFull();
		return this.refuseSignals(sensorId, attributeIds, personId);
	}

	/**
	 * Returns the reason why the attributes that a sensor does not have yet cannot be added to it, or null if they can.
	 */
	refuseSignals(
		sensorId: string,
		attributeIds: readonly string[],
		ownerId = this.#context.ownership.resource(sensorId).owner,
	): SensoctoError | null {
		const { identityOf, isHeapFull, registry } = this.#context;
		const record = registry.lookup(sensorId);
		const missing = attributeIds.filter((id) => record?.store?.get(id) === undefined);
		if (missing.length === 0) return null;
		if (isHeapFull()) return heapFull();
		const limits = ownerId === null ? null : this.limitsOf(identityOf(ownerId));
		if (limits === null || ownerId === null) return null;
		const known = new Set(record?.lastSummary?.attributes.map(({ attribute_id }) => attribute_id));
		const added = missing.filter((id) => !known.has(id)).length;
		if (added === 0 || this.#signalsOf(ownerId) + added <= limits.signals) return null;
		return signalsExceeded(limits);
	}

	/** Returns the reason why a caller cannot import these sensors, given as attribute ids by sensor id, or null if it can. */
	refuseImport(who: Identity, sensors: ReadonlyMap<string, readonly string[]>): SensoctoError | null {
		const { isHeapFull, ownership, registry } = this.#context;
		if (isHeapFull()) return heapFull();
		const [limits, personId] = [this.limitsOf(who), personOf(who)?.id];
		if (limits === null || personId === undefined) return null;
		const added = { sensors: 0, signals: 0 };
		for (const [id, attributeIds] of sensors) {
			const known =
				registry.lookup(id)?.lastSummary?.attributes.map(({ attribute_id }) => attribute_id) ?? [];
			if (ownership.resource(id).isNew === true) added.sensors++;
			added.signals += attributeIds.filter((attributeId) => !known.includes(attributeId)).length;
		}
		if (added.sensors > 0 && this.#sensorsOf(personId) + added.sensors > limits.sensors)
			return sensorsExceeded(limits);
		return added.signals > 0 && this.#signalsOf(personId) + added.signals > limits.signals
			? signalsExceeded(limits)
			: null;
	}

	/**
	 * Runs `transfer`, which gives sensors to a user. They count towards the user's quota while it runs.
	 * @throws SensoctoError `quota_exceeded`, without running `transfer`
	 */
	async receive(userId: string, sensorIds: readonly string[], transfer: () => Promise<void>): Promise<void> {
		const limits = this.limitsOf(this.#context.identityOf(userId));
		const arrival = { userId, sensorIds };
		this.#arrivals.add(arrival);
		try {
			if (limits !== null && sensorIds.length > 0 && this.#sensorsOf(userId) > limits.sensors)
				throw sensorsExceeded(limits);
			await transfer();
			this.grown(userId);
		} finally {
			this.#arrivals.delete(arrival);
		}
	}

	/** Measures a person's storage now. @throws SensoctoError `storage_unavailable` */
	async bytesOf(personId: string): Promise<number> {
		return (await this.#context.storedBytes([personId])).get(personId) ?? 0;
	}

	/**
	 * Invalidates a person's storage measurement. Call it when storage has grown faster than live samples could make it
	 * grow, e.g. after an upload.
	 */
	grown(personId: string): void {
		this.#validUntil.delete(personId);
	}

	async usage(who: Identity): Promise<ResponseBody<typeof myDataSchema>["usage"]> {
		const [limits, id] = [this.limitsOf(who), personOf(who)?.id];
		return {
			sensors: {
				used: id === undefined ? 0 : this.#context.ownership.ownedBy(id).length,
				limit: limits?.sensors ?? null,
			},
			signals: { used: id === undefined ? 0 : this.#signalsOf(id), limit: limits?.signals ?? null },
			bytes: { used: id === undefined ? 0 : await this.bytesOf(id), limit: limits?.bytes ?? null },
		};
	}

	#sensorsOf(personId: string): number {
		const arriving = [...this.#arrivals].flatMap((each) => (each.userId === personId ? each.sensorIds : []));
		return new Set([...this.#context.ownership.ownedBy(personId), ...arriving]).size;
	}

	#signalsOf(personId: string): number {
		const { ownership, registry } = this.#context;
		let count = 0;
		for (const id of ownership.ownedBy(personId)) {
			const record = registry.lookup(id);
			count += Math.max(record?.store?.size ?? 0, record?.lastSummary?.attributes.length ?? 0);
		}
		return count;
	}

	async #checkStorage(): Promise<void> {
		const { clock, identityOf, ownership, registry, storedBytes } = this.#context;
		const now = clock.monotonic();
		for (const [id, until] of this.#validUntil) if (until <= now) this.#validUntil.delete(id);
		const due = new Set(this.#full);
		for (const { devices, ownerId } of registry.active()) if (devices.size > 0 && ownerId) due.add(ownerId);
		const limited = [...due].flatMap((id) => {
			const limits = this.limitsOf(identityOf(id));
			if (limits === null) this.#full.delete(id);
			return limits === null || this.#validUntil.has(id) ? [] : { id, limit: limits.bytes };
		});
		if (limited.length === 0) return;
		const sizes = await storedBytes(limited.map(({ id }) => id));
		for (const { id, limit } of limited) {
			const free = limit - (sizes.get(id) ?? 0);
			// Wait at least ten times as long as the measurement took, so that measuring uses at most a tenth of the time.
			this.#validUntil.set(id, now + Math.max(free / MAX_GROWTH, 10 * (clock.monotonic() - now)));
			if (free > 0) {
				this.#full.delete(id);
				continue;
			}
			this.#full.add(id);
			for (const sensorId of ownership.ownedBy(id))
				for (const device of [...(registry.lookup(sensorId)?.devices ?? [])]) device.end?.();
		}
	}
}

const heapFull = (): SensoctoError => new SensoctoError("server_full", { of: phrase`memory` });

const sensorsExceeded = ({ sensors }: Limits): SensoctoError =>
	new SensoctoError("quota_exceeded", { limit: sensors, of: phrase`sensors` });

const signalsExceeded = ({ signals }: Limits): SensoctoError =>
	new SensoctoError("quota_exceeded", { limit: signals, of: phrase`signals` });

/** The error for a person whose storage is used up. */
export const storageExceeded = ({ bytes }: Limits): SensoctoError =>
	new SensoctoError("quota_exceeded", { limit: bytes / 1e6, of: phrase`MB of stored data` });
