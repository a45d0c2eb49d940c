import { type PackedFiles, zip } from "@sensocto/formats";
import { SensoctoError } from "@sensocto/protocol";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { clipRanges } from "../../policy/grants.ts";
import { actorOf, type Identity } from "../../policy/identity.ts";
import { isOwnData } from "../../policy/own-data.ts";
import { wornRanges } from "../../policy/wearers.ts";
import { ALL_TIME, firstTime, type Signal, type TimeRange } from "../reading/signal.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import { type Exports, MAX_SIGNALS } from "./exports.ts";

/** Maximum length of the part of a file name that comes from a sensor's id. */
const MAX_NAME_LENGTH = 100;

/** Dependencies of {@link PersonalArchive}. */
export interface PersonalArchiveContext {
	readonly database: DatabaseRef;
	readonly exports: Pick<Exports, "write">;
	readonly opener: Pick<SignalOpener, "catalogue" | "openForCopy">;
	readonly ownership: Pick<Ownership, "ownedBy" | "resource" | "wornBy">;
}

/** Writes all samples of a person's sensors, and those that the person has worn, to a ZIP file. It reads one sensor at a time, page by page. */
export class PersonalArchive {
	readonly #context: PersonalArchiveContext;

	constructor(context: PersonalArchiveContext) {
		this.#context = context;
	}

	/**
	 * Starts an archive, which is generated as fast as the caller consumes it.
	 *
	 * @param account The content of `account.json`.
	 * @throws SensoctoError `storage_unavailable`
	 */
	async write(who: Identity, account: object, work: Work): Promise<AsyncGenerator<Uint8Array>> {
		const { opener } = this.#context;
		await opener.catalogue().settle();
		const files: PackedFiles = new Map([["account.json", [JSON.stringify(account, null, "\t")]]]);
		for await (const { id, range, signals } of this.#parts(who)) {
			const attributeIds: string[] = [];
			for (const signal of signals)
				if ((await firstTime(signal, [range])) !== undefined) attributeIds.push(signal.attributeId);
			for (let start = 0; start < attributeIds.length; start += MAX_SIGNALS) {
				// The number distinguishes ids that differ only in case, or in characters that a file name cannot have.
				const name = `${files.size}-${id.replace(/[^\w.-]+/g, "-").slice(0, MAX_NAME_LENGTH)}`;
				files.set(
					`samples/${name}.csv`,
					this.#samples(who, id, attributeIds.slice(start, start + MAX_SIGNALS), range, work),
				);
			}
		}
		return zip(files);
	}

	/** Yields each of the caller's sensors, and then each of their periods on the sensors of others, in device time. */
	async *#parts(who: Identity): AsyncGenerator<{ id: string; range: TimeRange; signals: readonly Signal[] }> {
		const { opener, ownership } = this.#context;
		const [own, person] = [await this.#sensorsOf(who), actorOf(who)];
		for (const id of new Set([...own, ...ownership.wornBy(person?.id ?? "")])) {
			const sensor = await opener.openForCopy(who, id).catch(unlessDeleted);
			if (sensor === undefined) continue;
			const ranges = own.includes(id)
				? [ALL_TIME]
				: wornRanges(person!, ownership.resource(id), sensor.readableOffsetMs);
			for (const range of clipRanges(ranges, ALL_TIME)) yield { id, range, signals: sensor.signals };
		}
	}

	async #sensorsOf(who: Identity): Promise<string[]> {
		const { database, ownership } = this.#context;
		const ids = [...ownership.ownedBy(actorOf(who)?.id ?? "")];
		if (who.kind === "open") {
			const unowned = await database
				.get()
				.kysely.selectFrom("sensors")
				.select("external_id")
				.where("owner_id", "is", null)
				.where("removed_at", "is", null)
				.where("provenance", "<>", "simulated")
				.execute();
			ids.push(...unowned.map(({ external_id }) => external_id));
		}
		return [...new Set(ids)].filter((id) => isOwnData(who, ownership.resource(id))).sort();
	}

	async *#samples(
		who: Identity,
		id: string,
		attributeIds: string[],
		range: TimeRange,
		work: Work,
	): AsyncGenerator<string | Uint8Array> {
		const file = this.#context.exports.write(who, {
			sensorIds: [id],
			attributeIds,
			participants: new Map(),
			format: "csv",
			clock: "device",
			range,
			isCorrected: false,
			keepsDetails: true,
			isCheck: false,
			work,
		});
		yield* (await file.catch(unlessDeleted)) ?? [];
	}
}

/** A sensor may be deleted or transferred during a long download. Any other error must abort it. */
function unlessDeleted(error: unknown): undefined {
	const codes = ["sensor_not_found", "attribute_not_found", "history_not_shared", "nothing_to_export"];
	if (!(error instanceof SensoctoError && codes.includes(error.code))) throw error;
}
