import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, renameSync } from "node:fs";
import path from "node:path";
import { RoomDoc } from "@sensocto/room-doc";
import { coalesce } from "../../infrastructure/coalesce.ts";
import { spillFiles } from "../../storage/history/spill/spill-files.ts";
import type { PeerFolders } from "./peer-folder.ts";

/**
 * The copy of a room's document that `sensocto peer` stores on disk.
 *
 * 1. Changes are announced as stored only when they survive a kill or a power cut.
 * 2. A copy that cannot be used is renamed, not deleted.
 */
export class PeerDocument {
	readonly #file: string;
	readonly #isTemporary: boolean;
	readonly #write = coalesce(() => this.#writeSnapshot());
	#doc!: RoomDoc;
	#stored = Promise.resolve(false);
	#hasFailed = false;

	constructor({ copy, isTemporary }: Pick<PeerFolders, "copy" | "isTemporary">) {
		this.#file = path.join(copy, "document");
		this.#isTemporary = isTemporary;
		try {
			this.#open(existsSync(this.#file) ? readFileSync(this.#file) : undefined);
		} catch (error) {
			this.discard(`is unreadable (${(error as Error).message})`);
		}
	}

	get doc(): RoomDoc {
		return this.#doc;
	}

	/** Resolves to whether all changes so far are stored. Never rejects. */
	async stored(): Promise<boolean> {
		// The document sends a change before it passes the change to the store.
		await Promise.resolve();
		return await this.#stored;
	}

	/** Repeats a failed write. */
	retry(): void {
		if (this.#hasFailed) this.#store();
	}

	/** Replaces {@link doc} with an empty document. @param problem Completes "The stored copy of the room …". */
	discard(problem: string): void {
		const old = `${this.#file}.old`;
		if (existsSync(this.#file)) renameSync(this.#file, old);
		console.error(
			`The stored copy of the room ${problem}. This peer starts again from the room's current content, without any changes that only this copy had. The copy is now ${old}.`,
		);
		this.#open(undefined);
	}

	#open(snapshot: Uint8Array | undefined): void {
		this.#doc = new RoomDoc({ session: randomBytes(16).toString("hex"), now: Date.now, saved: { snapshot } });
		this.#doc.onChanges(() => this.#store());
		this.#store();
	}

	#store(): void {
		if (!this.#isTemporary) this.#stored = this.#write();
	}

	async #writeSnapshot(): Promise<boolean> {
		const doc = this.#doc;
		const { heads } = doc;
		try {
			await spillFiles.replace(this.#file, [Buffer.from(doc.snapshot())]);
		} catch (error) {
			if (!this.#hasFailed)
				console.error(
					`Failed to store the room's content, so this peer confirms no changes; will retry: ${(error as Error).message}`,
				);
			this.#hasFailed = true;
			return false;
		}
		this.#hasFailed = false;
		doc.announceSaved(heads);
		return true;
	}
}
