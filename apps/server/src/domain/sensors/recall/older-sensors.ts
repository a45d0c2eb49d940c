import type { Identity } from "../../../policy/identity.ts";
import { may } from "../../../policy/may.ts";
import type { SensorNames, SensorStore } from "../../../storage/history/sensor-store.ts";
import { KNOWN_SENSORS } from "../../sensor-index/known-sensors.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorAudience } from "../../sensor-index/sensor-audience.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";

/** Dependencies of {@link OlderSensors}. */
export interface OlderSensorsContext {
	readonly audience: Pick<SensorAudience, "candidatesFor">;
	readonly ownership: Pick<Ownership, "ids" | "resource" | "size">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly stored: Pick<SensorStore, "names">;
}

/** The stored sensors that lists omit, because {@link KNOWN_SENSORS} others were seen more recently. */
export class OlderSensors {
	readonly #context: OlderSensorsContext;
	#hasOverflowed = false;

	constructor(context: OlderSensorsContext) {
		this.#context = context;
	}

	/** Returns a page of those that the caller may see, ordered by id. */
	async page(who: Identity, filter: Parameters<SensorStore["names"]>[1]): Promise<SensorNames> {
		const ids = this.#idsFor(who);
		return ids.length === 0 ? { total: 0, sensors: [] } : this.#context.stored.names(ids, filter);
	}

	/** Returns how many the caller may see. During a database outage, the number may include deleted sensors. */
	count(who: Identity): Promise<number> {
		return this.page(who, { limit: 1 }).then(
			({ total }) => total,
			() => this.#idsFor(who).length,
		);
	}

	#idsFor(who: Identity): string[] {
		const { audience, ownership, registry } = this.#context;
		// Omitted sensors stay omitted when others are deleted.
		this.#hasOverflowed ||= ownership.size > KNOWN_SENSORS;
		if (!this.#hasOverflowed) return [];
		return Array.from(audience.candidatesFor(who) ?? ownership.ids()).filter(
			(id) => registry.lookup(id) === undefined && may(who, "see", ownership.resource(id)),
		);
	}
}
