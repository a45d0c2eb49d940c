import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, renameSync } from "node:fs";
import path from "node:path";
import { type LeaderRecord, RoomDoc, type SyncProblem } from "@sensocto/room-doc";
import { coalesce } from "../../infrastructure/coalesce.ts";
import { spillFiles } from "../../storage/history/spill/spill-files.ts";
import type { PeerFolders } from "./peer-folder.ts";

/**
 * The copy of a room's document that `sensocto peer` stores on disk.
 *
 * 1. Changes are announced as stored only when they survive a kill or a power cut.
 * 2. A copy that cannot be read is renamed, not deleted.
 */
export class PeerDocument {
	readonly doc: RoomDoc;
	readonly #file: string;
	readonly #recordFile: string;
	readonly #isTemporary: boolean;
	readonly #write = coalesce(() => this.#writeFiles());
	#stored = Promise.resolve(false);
	#hasFailed = false;
	/** The heads and the leader record that the files contain. */
	readonly #written = { heads: "", record: "" };
	#replacements = 0;

	constructor({ copy, isTemporary }: Pick<PeerFolders, "copy" | "isTemporary">, isReadOnly: boolean) {
		this.#file = path.join(copy, "document");
		this.#recordFile = path.join(copy, "leader-record");
		this.#isTemporary = isTemporary;
		this.doc = this.#open(isReadOnly);
		this.doc.protectFromRestores();
		this.doc.onChanges(() => this.#store());
		this.doc.onLeaderRecord(() => this.#store());
		this.doc.onReplaced(() => {
			this.#replacements += 1;
			console.error(
				"The stored copy of the room cannot be merged, because it is too old or the home server was restored. This peer continues with the room's current content, and applies the changes again that the home server lacks.",
			);
		});
		this.#store();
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

	#open(isReadOnly: boolean): RoomDoc {
		const options = {
			session: randomBytes(16).toString("hex"),
			now: Date.now,
			isReadOnly: () => isReadOnly,
			report,
		};
		try {
			const snapshot = existsSync(this.#file) ? readFileSync(this.#file) : undefined;
			return new RoomDoc({ ...options, saved: { snapshot }, leaderRecord: this.#readRecord() });
		} catch (error) {
			const old = `${this.#file}.old`;
			if (existsSync(this.#file)) renameSync(this.#file, old);
			console.error(
				`The stored copy of the room is unreadable (${(error as Error).message}). This peer starts again from the room's current content, without any changes that only this copy had. The copy is now ${old}.`,
			);
			return new RoomDoc(options);
		}
	}

	#readRecord(): LeaderRecord | undefined {
		try {
			return JSON.parse(readFileSync(this.#recordFile, "utf8"));
		} catch {
			// The file is missing or damaged. All changes count as unsaved until the home server confirms them.
			return undefined;
		}
	}

	#store(): void {
		if (!this.#isTemporary) this.#stored = this.#write();
	}

	async #writeFiles(): Promise<boolean> {
		const { doc } = this;
		const { heads } = doc;
		const record = JSON.stringify(doc.leaderRecord);
		const replacements = this.#replacements;
		try {
			if (String(heads) !== this.#written.heads)
				await spillFiles.replace(this.#file, [Buffer.from(doc.snapshot())]);
			this.#written.heads = String(heads);
			if (record !== this.#written.record) await spillFiles.replace(this.#recordFile, [Buffer.from(record)]);
			this.#written.record = record;
		} catch (error) {
			if (!this.#hasFailed)
				console.error(
					`Failed to store the room's content, so this peer confirms no changes; will retry: ${(error as Error).message}`,
				);
			this.#hasFailed = true;
			return false;
		}
		this.#hasFailed = false;
		if (replacements === this.#replacements) doc.announceSaved(heads);
		return true;
	}
}

function report({ kind }: SyncProblem): void {
	if (kind === "too_old")
		console.error("A node of the room was refused, because its protocol is too old. Upgrade Sensocto there.");
}
