import { mkdir, statfs } from "node:fs/promises";
import type { IncomingHttpHeaders } from "node:http";
import { finished, type Readable, Transform } from "node:stream";
import { phrase, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Identity, personOf } from "../../policy/identity.ts";
import { type Quotas, storageExceeded } from "./quotas.ts";
import { type Reservation, type Space, SpacePools } from "./space-pools.ts";

/** An upload that delivers less than this per timeout interval counts as stalled. */
const MIN_PROGRESS_BYTES = 1_000;

/** Maximum share of a disk that is kept in reserve, so that small disks still accept uploads. */
const MAX_RESERVE_SHARE = 0.15;

/** The body of an upload request. */
export interface UploadRequest {
	readonly who: Identity;
	readonly body: Readable;
	readonly headers: Pick<IncomingHttpHeaders, "content-length">;
}

/** Dependencies of {@link Uploads}. */
export interface UploadsContext {
	readonly clock: Clock;
	readonly quotas: Pick<Quotas, "bytesOf" | "grown" | "limitsOf">;
	/** A folder on the disk that receives the uploads. */
	readonly directory: string;
	readonly reserveBytes: number;
	readonly timeoutMs: number;
}

/** Admits uploads: limits them per person, reserves their space in advance and cancels those that stall. */
export class Uploads {
	readonly #context: UploadsContext;
	readonly #pools = new SpacePools();
	/** Number of uploads in progress, by person id. */
	readonly #active = new Map<string, number>();

	constructor(context: UploadsContext) {
		this.#context = context;
	}

	/**
	 * Passes a request's body to `store`. After a rejection, the rest of the body is discarded, so that the client gets the response.
	 *
	 * @param further Spaces that must hold the upload, besides the disk and the caller's quota.
	 * @throws SensoctoError `too_many_uploads`, `quota_exceeded`, `server_full`, `upload_stalled`, or the refusal of a further space
	 */
	async receive<T>(
		request: UploadRequest,
		further: readonly Space[],
		store: (content: Readable) => Promise<T>,
	): Promise<T> {
		const { body, headers, who } = request;
		const { quotas } = this.#context;
		const [limits, personId = ""] = [quotas.limitsOf(who), personOf(who)?.id];
		const reservations: Reservation[] = [];
		const growTo = (bytes: number): void => {
			for (const reservation of reservations) reservation.growTo(bytes);
		};
		let storedBytes = 0;
		const active = this.#count(personId, 1);
		try {
			if (limits !== null && active > limits.uploads)
				throw new SensoctoError("too_many_uploads", { limit: limits.uploads });
			const personal = limits && {
				key: `person ${personId}`,
				free: async () => limits.bytes - (await quotas.bytesOf(personId)),
				refusal: () => storageExceeded(limits),
			};
			for (const space of [...further, ...(personal === null ? [] : [personal]), ...this.#disk(who)])
				reservations.push(await this.#pools.open(space));
			growTo(Number(headers["content-length"] ?? 0));
			const [result, bytes] = await this.#transfer(body, growTo, store);
			storedBytes = bytes;
			quotas.grown(personId);
			return result;
		} finally {
			body.unpipe().resume();
			for (const reservation of reservations) reservation.release(storedBytes);
			this.#count(personId, -1);
		}
	}

	async #transfer<T>(
		body: Readable,
		growTo: (bytes: number) => void,
		store: (content: Readable) => Promise<T>,
	): Promise<[result: T, bytes: number]> {
		const { clock, timeoutMs } = this.#context;
		let [bytes, checkedBytes] = [0, 0];
		const content = new Transform({
			transform: (chunk: Buffer, _encoding, done) => {
				bytes += chunk.length;
				try {
					growTo(bytes);
				} catch (error) {
					return done(error as Error);
				}
				done(null, chunk);
			},
		});
		// The error is read from `errored` below.
		content.on("error", () => {});
		const watchdog = clock.setInterval(() => {
			if (!body.readableEnded && bytes - checkedBytes < MIN_PROGRESS_BYTES)
				content.destroy(new SensoctoError("upload_stalled"));
			checkedBytes = bytes;
		}, timeoutMs);
		finished(
			body,
			{ writable: false },
			(error) =>
				error && content.destroy(new SensoctoError("bad_request", { received: "an incomplete upload" })),
		);
		try {
			return [await store(body.pipe(content)), bytes];
		} catch (error) {
			throw content.errored instanceof SensoctoError ? content.errored : error;
		} finally {
			clock.clearInterval(watchdog);
		}
	}

	/**
	 * Returns the disk space limits for a caller. Guests must leave twice the usual reserve free, so that they cannot use
	 * up the space that registered users need.
	 */
	#disk(who: Identity): Space[] {
		const { directory, reserveBytes } = this.#context;
		return (who.kind === "guest" ? [1, 2] : [1]).map((reserves) => ({
			key: `disk ${reserves}`,
			free: async () => {
				await mkdir(directory, { recursive: true });
				const { bavail, blocks, bsize } = await statfs(directory);
				return bavail * bsize - reserves * Math.min(reserveBytes, MAX_RESERVE_SHARE * blocks * bsize);
			},
			refusal: () => new SensoctoError("server_full", { of: phrase`disk space` }),
		}));
	}

	#count(personId: string, change: 1 | -1): number {
		const count = (this.#active.get(personId) ?? 0) + change;
		if (count === 0) this.#active.delete(personId);
		else this.#active.set(personId, count);
		return count;
	}
}
