import { FILES_PATH } from "@sensocto/peer";
import { HOUR_MS } from "@sensocto/protocol";
import type { Clock, Mailbox, Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import type { DatabaseRef } from "../../../infrastructure/database/database.ts";
import { Job } from "../../../infrastructure/job.ts";
import type { FileExchange } from "./file-exchange.ts";
import type { RoomFiles } from "./room-files.ts";

/** Maximum number of queued copies. The hourly job picks up any overflow. */
const MAX_WAITING = 1_000;

/** A file URL and a room whose playlist contains it. */
interface ListedFile {
	readonly roomId: string;
	readonly address: string;
}

/** Dependencies of {@link FileCopies}. */
export interface FileCopiesContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly log: Logger;
	readonly files: Pick<RoomFiles, "ensureLocal">;
	readonly exchange: Pick<FileExchange, "reaches">;
	/** Whether files are copied before they are played on this server. */
	readonly isOn: boolean;
}

/**
 * Replicates files that were uploaded to shared rooms on other servers.
 *
 * A file is copied as soon as its playlist item arrives. An hourly job copies files that were missed or lost.
 */
export class FileCopies implements Worker {
	readonly #context: FileCopiesContext;
	#waiting: Mailbox<ListedFile> | undefined;
	/** Copies missing files. */
	readonly repair: Job;

	constructor(context: FileCopiesContext) {
		this.#context = context;
		this.repair = new Job({
			name: "Copy missing files of shared rooms",
			everyMs: HOUR_MS,
			...context,
		});
	}

	start(scope: Scope): void {
		if (!this.#context.isOn) return;
		this.#waiting = scope.mailbox((file) => this.#copy(file), { limit: MAX_WAITING });
		this.repair.start(scope, () => this.#repair(scope));
	}

	/** Queues the files of a playlist or of the recordings that a peer has changed. */
	listed(roomId: string, items: readonly { readonly source: string }[]): void {
		for (const { source } of items)
			if (source.startsWith(FILES_PATH)) this.#waiting?.push({ roomId, address: source });
	}

	async #copy({ address, roomId }: ListedFile): Promise<void> {
		await this.#context.files.ensureLocal(roomId, address).catch((error: Error) => this.repair.fail(error));
	}

	/** Returns the number of files checked. @throws the first error, after it has tried all files */
	async #repair(scope: Scope): Promise<number> {
		const { database, exchange, files } = this.#context;
		const played = await database
			.get()
			.kysely.selectFrom("playlist_items")
			.innerJoin("room_docs", "room_docs.room_id", "playlist_items.room_id")
			.select(["playlist_items.room_id", "source"])
			.distinct()
			.where("source", "like", `${FILES_PATH}%`)
			.where(({ eb, or }) => or([eb("ticket", "is not", null), eb("secret", "is not", null)]))
			.execute();
		let looked = 0;
		const errors: unknown[] = [];
		for (const [roomId, items] of Map.groupBy(played, ({ room_id }) => room_id)) {
			if (!(await exchange.reaches(roomId))) continue;
			for (const { source } of items) {
				if (scope.signal.aborted) return looked;
				await files.ensureLocal(roomId, source).catch((error: unknown) => errors.push(error));
				looked += 1;
			}
		}
		if (errors.length > 0) throw errors[0];
		return looked;
	}
}
