import { attributeType, roomSensorId, SensoctoError, UPLOADS_SUFFIX } from "@sensocto/protocol";
import type { FinishedPractice, PracticeSignal } from "@sensocto/protocol/schemas";
import type pg from "pg";
import type { Logger } from "pino";
import { yieldIfBusy } from "../../../infrastructure/time-slice.ts";
import { type Identity, personOf } from "../../../policy/identity.ts";
import { may } from "../../../policy/may.ts";
import type { Removals } from "../../../storage/history/removal/removals.ts";
import type { StagedSamples } from "../../../storage/history/staging/staged-samples.ts";
import { type Quotas, storageExceeded } from "../../quotas/quotas.ts";
import { UPLOADS_CONNECTOR_ID } from "../../rooms/sharing/practice/phones.ts";
import { storageKind } from "../../samples/attribute.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { SensorIdResolver } from "../../sensor-index/sensor-id-resolver.ts";
import type { SensorRemovals } from "../../sensors/removal/sensor-removals.ts";

/** Number of samples that are appended without a pause. */
const STEP_SAMPLES = 1_024;

const SENSOR_TYPE = "phone";
const CONNECTOR = {
	connectorId: UPLOADS_CONNECTOR_ID,
	connectorName: "Practice",
	connectorType: "browser",
} as const;

/** Dependencies of {@link PracticeSensors}. */
export interface PracticeSensorsContext {
	readonly idResolver: Pick<SensorIdResolver, "resolveForFeeding">;
	readonly listed: Pick<SensorRemovals, "reload" | "stored">;
	readonly log: Logger;
	readonly newId: () => string;
	readonly ownership: Pick<Ownership, "claim" | "resource" | "store">;
	readonly quotas: Pick<Quotas, "bytesOf" | "grown" | "limitsOf" | "refuseImport">;
	readonly removals: Pick<Removals, "restoreSensor">;
	readonly renamed: { deviceName(ownerId: string | undefined, reported: string): string };
	readonly stage: (id: string) => StagedSamples;
}

/** The samples of one practice. */
export interface PracticeSamples {
	readonly sensor: FinishedPractice["device"];
	readonly signals: readonly PracticeSignal[];
	/** The start and the end of the practice, in ms since 1970. */
	readonly from: number;
	readonly to: number;
}

/** The sensors that hold the practice of a person's devices. They are never connected, and their times are server times. */
export class PracticeSensors {
	readonly #context: PracticeSensorsContext;

	constructor(context: PracticeSensorsContext) {
		this.#context = context;
	}

	/**
	 * Returns the sensor for a device's practice, and creates it on first use.
	 * @throws SensoctoError `forbidden`, `quota_exceeded`, `server_full`
	 */
	async claim(
		who: Identity,
		device: FinishedPractice["device"],
		signals: readonly PracticeSignal[],
	): Promise<PracticeSamples["sensor"]> {
		const { ownership, removals, renamed } = this.#context;
		const id = this.#idOf(who, device);
		await this.#checkFeeding(who, id, signals);
		const sensor = { id, name: renamed.deviceName(personOf(who)?.id, device.name) };
		await ownership.claim({ ...sensor, type: SENSOR_TYPE, provenance: "real" }, who);
		await ownership.store(id);
		// As with any device that sends again, a deleted sensor returns without its earlier samples.
		await removals.restoreSensor(id);
		return sensor;
	}

	/** Returns a sensor that is to get more samples, unless it was deleted. @throws SensoctoError `forbidden`, `quota_exceeded` */
	async find(
		who: Identity,
		id: string,
		signals: readonly PracticeSignal[],
	): Promise<PracticeSamples["sensor"] | undefined> {
		const [stored] = await this.#context.listed.stored([id]);
		if (stored === undefined) return undefined;
		await this.#checkFeeding(who, id, signals);
		return { id, name: stored.name };
	}

	/** Whether a device has its sensor, or the quota allows one. */
	hasRoomFor(who: Identity, device: FinishedPractice["device"]): boolean {
		return this.#context.quotas.refuseImport(who, new Map([[this.#idOf(who, device), []]])) === null;
	}

	/** Returns the ID of the sensor as which a device streams during an announced practice. */
	streamedId(who: Identity, device: FinishedPractice["device"], roomId: string): string {
		return this.#context.idResolver.resolveForFeeding(who, roomSensorId(device.id, roomId));
	}

	/** Stores samples, and runs `also` in the transaction that makes them visible. */
	async store(samples: PracticeSamples, also: (client: pg.ClientBase) => Promise<void>): Promise<void> {
		const { listed, log, newId, ownership, quotas, stage } = this.#context;
		const { from, sensor, signals, to } = samples;
		const ownerId = ownership.resource(sensor.id).owner;
		const staged = stage(newId());
		try {
			const attributes = [];
			for (const signal of signals)
				attributes.push({ attributeId: signal.attribute_id, key: await stageSignal(staged, signal, from) });
			const adopted = { ...CONNECTOR, sensorId: sensor.id, name: sensor.name, type: SENSOR_TYPE, source: "" };
			await staged.adopt([{ ...adopted, ownerId, visibility: "room", lastMs: to, newId, attributes }], also);
		} catch (error) {
			// If discarding fails, the background cleanup deletes the staged samples later.
			await staged.discard().catch((err: unknown) => log.warn({ err }, "failed to discard staged samples"));
			throw error;
		}
		if (ownerId !== null) quotas.grown(ownerId);
		await listed.reload([sensor.id]);
	}

	#idOf(who: Identity, device: FinishedPractice["device"]): string {
		return this.#context.idResolver.resolveForFeeding(who, device.id + UPLOADS_SUFFIX);
	}

	async #checkFeeding(who: Identity, sensorId: string, signals: readonly PracticeSignal[]): Promise<void> {
		const { ownership, quotas } = this.#context;
		if (!may(who, "feed", ownership.resource(sensorId))) throw new SensoctoError("forbidden");
		const attributeIds = signals.map(({ attribute_id }) => attribute_id);
		const refusal = quotas.refuseImport(who, new Map([[sensorId, attributeIds]]));
		if (refusal !== null) throw refusal;
		const [limits, person] = [quotas.limitsOf(who), personOf(who)];
		if (limits === null || person === null || signals.length === 0) return;
		if ((await quotas.bytesOf(person.id)) >= limits.bytes) throw storageExceeded(limits);
	}
}

/** Appends a signal to a new staged series, and returns its key. */
async function stageSignal(staged: StagedSamples, signal: PracticeSignal, from: number): Promise<string> {
	const type = attributeType(signal.attribute_type);
	const { handle, key } = staged.series({
		attributeType: type.type,
		unit: signal.unit ?? type.unit,
		samplingRateHz: signal.sampling_rate,
		displayName: signal.display_name,
		provenance: signal.provenance ?? "real",
		precision: storageKind(type),
		stride: 1,
		delivery: type.delivery,
	});
	let time = from;
	for (const [index, value] of signal.values.entries()) {
		time += signal.steps_ms[index]!;
		handle.append(time, value);
		if ((index + 1) % STEP_SAMPLES !== 0) continue;
		await staged.waitForCapacity(STEP_SAMPLES);
		await yieldIfBusy();
	}
	return key;
}
