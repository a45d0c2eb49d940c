import { LIMITS, SensoctoError } from "@sensocto/protocol";
import { type Identity, personOf } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { Registry } from "../../registry/registry.ts";
import type { SensorStore } from "../../storage/history/sensor-store.ts";
import type { AdoptedSensor } from "../../storage/history/staging/adopt-series.ts";
import { IMPORTER } from "../../storage/history/staging/staged-samples.ts";
import type { GivenNames } from "../names/given-names.ts";
import type { Ownership } from "../names/ownership.ts";
import type { SensorRecord } from "../sensors/live/sensor-record.ts";
import type { Sensors } from "../sensors/live/sensors.ts";
import { registerStored } from "../sensors/recall/known-sensors.ts";
import type { StagedSensor } from "./import-run.ts";

/** What {@link ImportTargets} works with. */
export interface ImportTargetsContext {
	readonly given: Pick<GivenNames, "apply">;
	readonly newId: () => string;
	readonly ownership: Ownership;
	/** Visibility of a sensor that is imported without a personal owner. */
	readonly unownedVisibility: AdoptedSensor["visibility"];
	readonly registry: Registry<SensorRecord>;
	readonly sensors: { get(): Pick<Sensors, "returned"> };
	readonly stored: Pick<SensorStore, "find">;
}

/** Kind of sensors that came from files. */
const SENSOR_TYPE = "recording";

/** Finds the sensors that get imported samples, and makes them known afterwards. */
export class ImportTargets {
	readonly #context: ImportTargetsContext;

	constructor(context: ImportTargetsContext) {
		this.#context = context;
	}

	/**
	 * The sensor of an id, for somebody who adds samples to it; it need not exist.
	 * @throws SensoctoError `unauthorized`, `sensor_not_imported`
	 */
	async find(who: Identity, asked: string): Promise<string> {
		const { ownership, registry, stored } = this.#context;
		const sensorId = ownership.fedBy(who, asked);
		if (!may(who, "feed", ownership.thing(sensorId))) throw new SensoctoError("unauthorized");
		const connectorId =
			registry.lookup(sensorId)?.identity.connectorId ?? (await stored.find([sensorId]))[0]?.connectorId;
		// Samples of a file must never pass for what a device has sent.
		if (connectorId !== undefined && connectorId !== IMPORTER.connectorId)
			throw new SensoctoError("sensor_not_imported", { sensor_id: asked });
		return sensorId;
	}

	/** What is stored of a sensor that gets the samples of one device. */
	describe(who: Identity, sensorId: string, staged: StagedSensor, name: string | undefined): AdoptedSensor {
		const person = personOf(who);
		return {
			...IMPORTER,
			sensorId,
			name: (name ?? staged.name).slice(0, LIMITS.nameLength),
			type: SENSOR_TYPE,
			source: staged.source.slice(0, LIMITS.sourceLength),
			ownerId: person?.id ?? null,
			visibility: person === null ? this.#context.unownedVisibility : "room",
			lastMs: staged.toMs,
			newId: this.#context.newId,
			attributes: Array.from(staged.attributes, ([attributeId, { key }]) => ({ attributeId, key })),
		};
	}

	/** Makes a sensor known that has new samples, as that of who imported them. */
	async reveal(who: Identity, { name, sensorId: id, type }: AdoptedSensor): Promise<void> {
		const { given, ownership, registry, sensors, stored } = this.#context;
		await ownership.claim({ id, name, type, provenance: "replayed" }, who);
		const [sensor] = await stored.find([id]);
		if (sensor !== undefined) sensors.get().returned(registerStored(sensor, registry, given));
	}
}
