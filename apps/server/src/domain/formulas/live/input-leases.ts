import type { AttentionLevel } from "@sensocto/protocol";
import { KIND, type Kinds } from "../../attention/attention-kind.ts";
import type { AttentionTable } from "../../attention/attention-table.ts";
import type { SavedInput } from "../saved-formula.ts";

/** A hidden tab has no level, but its formula still runs. Without a lease, an input on another node would not be mirrored. */
const KINDS: Readonly<Record<AttentionLevel, Kinds>> = {
	high: KIND.focus,
	medium: KIND.view,
	low: KIND.background,
	none: KIND.background,
};

/** The attention that a running formula gives to its inputs, as a viewer would. */
export class InputLeases {
	readonly #attention: Pick<AttentionTable, "change">;
	#inputs: readonly SavedInput[] = [];
	#kinds: Kinds = 0;

	constructor(attention: Pick<AttentionTable, "change">) {
		this.#attention = attention;
	}

	/** Replaces the leases. The new ones start first, so that no device is slowed in between. */
	set(inputs: readonly SavedInput[], level: AttentionLevel): void {
		const oldInputs = this.#inputs;
		const oldKinds = this.#kinds;
		const isSame = inputs.length === oldInputs.length && inputs.every((input, k) => input === oldInputs[k]);
		if (isSame && KINDS[level] === oldKinds) return;
		this.#inputs = inputs;
		this.#kinds = KINDS[level];
		for (const { attributeId, sensorId } of inputs)
			this.#attention.change({ sensorId, attributeId, began: this.#kinds, ended: 0, viewers: 1 });
		for (const { attributeId, sensorId } of oldInputs)
			this.#attention.change({ sensorId, attributeId, began: 0, ended: oldKinds, viewers: -1 });
	}
}
