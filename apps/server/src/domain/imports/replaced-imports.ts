import { type Phrase, phrase, SensoctoError } from "@sensocto/protocol";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { DisplaySettingsStore } from "../sensor-index/display-settings.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { SensorRemovals } from "../sensors/removal/sensor-removals.ts";
import type { CopyNotes } from "./copy-notes.ts";
import type { ImportStore, StoredImport } from "./import-store.ts";

/** Dependencies of {@link ReplacedImports}. */
export interface ReplacedImportsContext {
	readonly copyNotes: CopyNotes;
	readonly given: Pick<DisplaySettingsStore, "update">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly removals: Pick<SensorRemovals, "find" | "reload" | "removeSensor" | "stored">;
	readonly store: Pick<ImportStore, "list">;
}

const conflict = (received: Phrase): SensoctoError => new SensoctoError("conflict", { received });

/** Deletes the sensors of an import whose files were read again. The user can restore them like any deleted sensor. */
export class ReplacedImports {
	readonly #context: ReplacedImportsContext;

	constructor(context: ReplacedImportsContext) {
		this.#context = context;
	}

	/**
	 * Returns the sensors to delete, after checking that they contain only what the new files replace.
	 *
	 * @param target the sensor that the new import names, if any
	 * @throws SensoctoError `conflict`, `unauthorized`
	 */
	async sensorsOf(
		who: Identity,
		old: Pick<StoredImport, "id" | "files" | "sensors">,
		files: readonly { name: string }[],
		target: string | undefined,
	): Promise<string[]> {
		const { ownership, removals, store } = this.#context;
		const missing = old.files.find(({ name }) => !files.some((file) => file.name === name));
		if (missing !== undefined)
			throw conflict(phrase`the earlier import also has the file ${missing.name}: select all of its files`);
		const stored = await removals.stored(old.sensors.map(({ sensor_id }) => sensor_id));
		const ids = stored.map(({ sensorId }) => sensorId);
		for (const sensor of ids) {
			if (!may(who, "change", ownership.resource(sensor))) throw new SensoctoError("unauthorized");
			if (sensor === target)
				throw conflict(phrase`${sensor} is deleted with the earlier import: choose another sensor`);
			const imports = await store.list(null, { sensor });
			if (imports.some(({ id }) => id !== old.id))
				throw conflict(
					phrase`${sensor} also contains other imports: delete the wrong samples, and import the file again`,
				);
		}
		return ids;
	}

	/** Deletes the sensors, except those that belong to the new import. Their successors get their labels, notes and corrections. */
	async remove(
		who: Identity,
		sensorIds: readonly string[],
		old: Pick<StoredImport, "samples" | "sensors">,
		done: StoredImport,
	): Promise<void> {
		const { copyNotes, removals } = this.#context;
		const { sensors } = done;
		const kept = new Set(sensors.map(({ sensor_id }) => sensor_id));
		const replaced = await removals.stored(sensorIds.filter((id) => !kept.has(id)));
		for (const { name, sensorId } of replaced) {
			const record = await removals.find(sensorId);
			const namesakes = sensors.filter(({ sensor_name }) => sensor_name === name);
			const isUnique = namesakes.length === 1 && replaced.filter((each) => each.name === name).length === 1;
			if (isUnique) await this.#copyLabels(record, namesakes[0]!);
			const before = old.sensors.find(({ sensor_id }) => sensor_id === sensorId)!;
			const place = old.sensors.filter(({ sensor_name }) => sensor_name === name).indexOf(before);
			await copyNotes(before, namesakes[place] ?? namesakes[0] ?? sensors[0]!, old.samples === done.samples);
			await removals.removeSensor(record, who.kind === "user" ? who.id : null);
		}
	}

	/** Units, types and ranges are not copied, because they describe the old values. */
	async #copyLabels({ given: old }: SensorRecord, successor: StoredImport["sensors"][number]): Promise<void> {
		const { given, removals } = this.#context;
		const id = successor.sensor_id;
		// A sensor that existed before this import keeps its own settings.
		if (old === null || (await removals.find(id)).given !== null) return;
		await given.update(id, "", { name: old.name, color: old.color, isHidden: old.isHidden });
		for (const [attribute, { color, name }] of old.attributes)
			if (successor.attributes.includes(attribute)) await given.update(id, attribute, { name, color });
		await removals.reload([id]);
	}
}
