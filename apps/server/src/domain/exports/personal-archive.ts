import { type PackedFiles, zip } from "@sensocto/formats";
import { SensoctoError } from "@sensocto/protocol";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { actorOf, type Identity } from "../../policy/identity.ts";
import { isOwnData } from "../../policy/own-data.ts";
import { ALL_TIME, firstTime } from "../reading/signal.ts";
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
	readonly ownership: Pick<Ownership, "ownedBy" | "resource">;
}

/** Writes all samples of a person's sensors to a ZIP file. It reads one sensor at a time, page by page. */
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
		for (const id of await this.#sensorsOf(who)) {
			const signals = (await opener.openForCopy(who, id).catch(unlessDeleted))?.signals ?? [];
			const attributeIds: string[] = [];
			for (const signal of signals)
				if ((await firstTime(signal, [ALL_TIME])) !== undefined) attributeIds.push(signal.attributeId);
			for (let start = 0; start < attributeIds.length; start += MAX_SIGNALS) {
				// The number distinguishes ids that differ only in case, or in characters that a file name cannot have.
				const name = `${files.size}-${id.replace(/[^\w.-]+/g, "-").slice(0, MAX_NAME_LENGTH)}`;
				files.set(
					`samples/${name}.csv`,
					this.#samples(who, id, attributeIds.slice(start, start + MAX_SIGNALS), work),
				);
			}
		}
		return zip(files);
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
		work: Work,
	): AsyncGenerator<string | Uint8Array> {
		const file = this.#context.exports.write(who, {
			sensorIds: [id],
			attributeIds,
			participants: new Map(),
			format: "csv",
			clock: "device",
			range: ALL_TIME,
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
	const codes = ["sensor_not_found", "attribute_not_found", "nothing_to_export"];
	if (!(error instanceof SensoctoError && codes.includes(error.code))) throw error;
}
