import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { type Identity, personOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { SensorStore } from "../../storage/history/sensor-store.ts";
import type { AdoptedSensor } from "../../storage/history/staging/adopt-series.ts";
import { IMPORTER } from "../../storage/history/staging/staged-samples.ts";
import type { DisplaySettingsStore } from "../sensor-index/display-settings.ts";
import { registerStored } from "../sensor-index/known-sensors.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Registry } from "../sensor-index/registry.ts";
import type { SensorIdResolver } from "../sensor-index/sensor-id-resolver.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { Sensors } from "../sensors/live/sensors.ts";
import type { StagedSensor } from "./import-run.ts";
import type { TargetSignal } from "./stored-signal.ts";

/** Dependencies of {@link ImportTargets}. */
export interface ImportTargetsContext {
	readonly given: Pick<DisplaySettingsStore, "apply">;
	readonly newId: () => string;
	readonly ownership: Ownership;
	readonly idResolver: Pick<SensorIdResolver, "resolveForFeeding">;
	/** Visibility of a sensor that is imported without a personal owner. */
	readonly unownedVisibility: AdoptedSensor["visibility"];
	readonly registry: Registry<SensorRecord>;
	/** Called once a sensor's last values include the imported ones. */
	readonly revealed: (sensorId: string) => void;
	readonly sensors: { get(): Pick<Sensors, "returned"> };
	readonly stored: Pick<SensorStore, "find">;
}

/** Sensor type of imported sensors. */
const SENSOR_TYPE = "recording";

/** Resolves the target sensors of an import, and registers them afterwards. */
export class ImportTargets {
	readonly #context: ImportTargetsContext;

	constructor(context: ImportTargetsContext) {
		this.#context = context;
	}

	/**
	 * Resolves the id of the sensor to import into. The sensor need not exist.
	 * @throws SensoctoError `unauthorized`, `sensor_not_imported`
	 */
	async find(who: Identity, requestedId: string): Promise<string> {
		const { ownership, registry, idResolver, stored } = this.#context;
		const sensorId = idResolver.resolveForFeeding(who, requestedId);
		if (!may(who, "feed", ownership.resource(sensorId))) throw new SensoctoError("unauthorized");
		const connectorId =
			registry.lookup(sensorId)?.identity.connectorId ?? (await stored.find([sensorId]))[0]?.connectorId;
		// Imported samples must never be mistaken for data sent by a device.
		if (connectorId !== undefined && connectorId !== IMPORTER.connectorId)
			throw new SensoctoError("sensor_not_imported", { sensor_id: requestedId });
		return sensorId;
	}

	/** Returns the signals that a sensor already has, by attribute id. @throws SensoctoError as {@link find} does */
	async signalsOf(who: Identity, requestedId: string | undefined): Promise<Map<string, TargetSignal>> {
		if (requestedId === undefined) return new Map();
		const { registry, stored } = this.#context;
		const sensorId = await this.find(who, requestedId);
		const [sensor] = await stored.find([sensorId]);
		const given = registry.lookup(sensorId)?.given?.attributes;
		return new Map(
			sensor?.attributes.map(({ attributeId, attributeType, unit }) => [
				attributeId,
				{ type: attributeType, unit, givenUnit: given?.get(attributeId)?.unit ?? null },
			]),
		);
	}

	/** Returns the values to store for the sensor that receives one device's samples. */
	describe(who: Identity, sensorId: string, staged: StagedSensor, name: string | undefined): AdoptedSensor {
		const person = personOf(who);
		return {
			...IMPORTER,
			sensorId,
			name: (name ?? staged.name).slice(0, LIMITS.nameLength).toWellFormed(),
			type: SENSOR_TYPE,
			source: staged.source.slice(0, LIMITS.sourceLength).toWellFormed(),
			ownerId: person?.id ?? null,
			visibility: person === null ? this.#context.unownedVisibility : "room",
			lastMs: staged.toMs,
			newId: this.#context.newId,
			attributes: Array.from(staged.attributes, ([attributeId, { key, meter, overlap }]) => ({
				attributeId,
				key,
				overlap,
				rateHz: meter?.rateHz ?? null,
			})),
		};
	}

	/** Registers a sensor with imported samples. A new sensor is assigned to the importing user. */
	async reveal(who: Identity, { name, sensorId: id, type }: AdoptedSensor): Promise<void> {
		const { given, ownership, registry, revealed, sensors, stored } = this.#context;
		await ownership.claim({ id, name, type, provenance: "replayed" }, who);
		const [sensor] = await stored.find([id]);
		if (sensor !== undefined) sensors.get().returned(registerStored(sensor, registry, given));
		revealed(id);
	}
}
