import { createHash } from "node:crypto";
import { LIMITS } from "@sensocto/protocol";

/**
 * Returns the per-user id of a sensor whose plain id belongs to another user.
 *
 * The id is deterministic, so the device gets the same sensor on every connection.
 */
export function ownId(sensorId: string, personId: string): string {
	const suffix = createHash("sha256")
		.update(JSON.stringify([sensorId, personId]))
		.digest("hex")
		.slice(0, 10);
	const id = `${sensorId}~${suffix}`;
	return Buffer.byteLength(id) <= LIMITS.idBytes ? id : suffix;
}

/**
 * Tracks transferred sensors that have a per-user id. Their devices keep sending the plain id, with the new owner's
 * token.
 */
export class TransferredIds {
	readonly #byOwnId = new Map<string, string>();

	/** Returns the id of a transferred sensor, given the per-user id that it would have under its new owner. */
	find(id: string): string | undefined {
		return this.#byOwnId.get(id);
	}

	/** Records a change of owner. Null means the platform. */
	changed(sensorId: string, before: string | null, after: string | null): void {
		const plain = /^(.+)~[0-9a-f]{10}$/s.exec(sensorId)?.[1];
		if (plain === undefined) return;
		const idFor = (personId: string | null) => personId && ownId(plain, personId);
		const [old, now] = [idFor(before), idFor(after)];
		if (old !== null && this.#byOwnId.get(old) === sensorId) this.#byOwnId.delete(old);
		if (now !== null && now !== sensorId) this.#byOwnId.set(now, sensorId);
	}
}
