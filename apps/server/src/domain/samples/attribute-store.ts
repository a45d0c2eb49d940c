import type { AttributeType } from "@sensocto/protocol";
import { Attribute, type AttributeMeta } from "./attribute.ts";
import { type ByteLedger, NO_LEDGER } from "./budget/byte-ledger.ts";
import { DevicePauses } from "./device-pauses.ts";

/**
 * The in-memory samples of one sensor, by attribute.
 *
 * The store is a separate worker from the sensor, so a crash of the sensor's logic does not lose its samples.
 */
export class AttributeStore {
	/** Periods in which the sensor's devices were asked to pause. */
	readonly pauses = new DevicePauses();
	readonly #attributes = new Map<string, Attribute>();
	readonly #ledger: ByteLedger;
	readonly #resumedAt: (() => number) | undefined;
	#battery: Attribute | null = null;
	#version = 0;
	#waveforms = 0;

	/**
	 * @param ledger tracks the memory used by the samples.
	 * @param resumedAt see {@link Attribute}.
	 */
	constructor(ledger: ByteLedger = NO_LEDGER, resumedAt?: () => number) {
		this.#ledger = ledger;
		this.#resumedAt = resumedAt;
	}

	/** Number of attributes. */
	get size(): number {
		return this.#attributes.size;
	}

	/** Increments whenever an attribute is added or removed. */
	get version(): number {
		return this.#version;
	}

	/** Number of attributes that are not waveforms. */
	get scalars(): number {
		return this.#attributes.size - this.#waveforms;
	}

	/** The attribute with the devices' own battery charge, or null if they do not report one. */
	get battery(): Attribute | null {
		return this.#battery;
	}

	/** Returns the attribute with this id, or undefined. */
	get(attributeId: string): Attribute | undefined {
		return this.#attributes.get(attributeId);
	}

	/** Adds an attribute, or replaces one whose type has changed (its samples cannot be read as the new type). */
	define(attributeId: string, type: AttributeType, meta: AttributeMeta): Attribute {
		const known = this.#attributes.get(attributeId);
		if (known !== undefined && known.type === type) {
			known.describe(meta);
			return known;
		}
		return this.replace(attributeId, type, meta);
	}

	/** Replaces an attribute with an empty one. It keeps its place, so that the order reveals nothing about its samples. */
	replace(attributeId: string, type: AttributeType, meta: AttributeMeta): Attribute {
		const known = this.#attributes.get(attributeId);
		if (known !== undefined) this.#release(known);
		const attribute = new Attribute(attributeId, type, meta, this.#ledger, this.pauses, this.#resumedAt);
		this.#attributes.set(attributeId, attribute);
		if (type.waveform === true) this.#waveforms++;
		if (type.type === "battery") this.#battery = attribute;
		this.#version++;
		return attribute;
	}

	/** Removes an attribute and its samples. */
	remove(attributeId: string): boolean {
		const known = this.#attributes.get(attributeId);
		if (known !== undefined) this.#release(known);
		return this.#attributes.delete(attributeId);
	}

	/** Removes all attributes. Called when the sensor's workers stop. */
	clear(): void {
		for (const attribute of this.#attributes.values()) this.#release(attribute);
		this.#attributes.clear();
	}

	/** Returns all attributes, in the order in which they were defined. */
	values(): IterableIterator<Attribute> {
		return this.#attributes.values();
	}

	#release(attribute: Attribute): void {
		attribute.release();
		if (attribute.type.waveform === true) this.#waveforms--;
		if (attribute === this.#battery) this.#battery = null;
		this.#version++;
	}
}
