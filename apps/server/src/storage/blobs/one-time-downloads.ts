import { createCipheriv, createDecipheriv, randomBytes } from "node:crypto";
import { createReadStream } from "node:fs";
import { pipeline, type Readable } from "node:stream";
import type { Clock } from "@sensocto/supervision";
import type { Blob, BlobFiles } from "./blob-files.ts";

/** Lifetime of a one-time download, in ms. */
const OFFER_MS = 30_000;
/** Maximum number of pending one-time downloads. */
const MAX_OFFERS = 32;
/** Timeout for the first HTTP response, in ms. A blocked port may never respond. */
const CONNECT_TIMEOUT_MS = 2_000;
/** A download is aborted if it stalls for this long, in ms. */
const STALLED_MS = 10_000;

const CIPHER = "aes-256-ctr";
/** A constant IV is safe because each key encrypts one file, once. */
const IV = Buffer.alloc(16);
const SECRET_BYTES = 32;

/** URL prefix of one-time downloads. It is followed by the download token. */
export const DOWNLOAD_PATH = "/api/lent/";

/** A one-time download that one server offers to another. */
export interface OneTimeDownload extends Blob {
	/** Port of the offering server's HTTP server. */
	readonly port: number;
	/** The one-time download token, in hexadecimal. */
	readonly name: string;
	/** The encryption key of the download, in hexadecimal. */
	readonly key: string;
}

/** Size of an encoded {@link OneTimeDownload}. */
export const DOWNLOAD_BYTES = 3 * SECRET_BYTES + 10;

export function encodeDownload({ hash, key, name, port, size }: OneTimeDownload): Buffer {
	const numbers = Buffer.alloc(10);
	numbers.writeBigUInt64BE(BigInt(size));
	numbers.writeUInt16BE(port, 8);
	return Buffer.concat([Buffer.from(hash + name + key, "hex"), numbers]);
}

export function readDownload(bytes: Buffer): OneTimeDownload {
	const secret = (place: number) => bytes.toString("hex", place * SECRET_BYTES, (place + 1) * SECRET_BYTES);
	return {
		hash: secret(0),
		name: secret(1),
		key: secret(2),
		size: Number(bytes.readBigUInt64BE(3 * SECRET_BYTES)),
		port: bytes.readUInt16BE(3 * SECRET_BYTES + 8),
	};
}

/**
 * Offers files to other servers as one-time HTTP downloads. Iroh's binding converts data byte by byte, which costs a
 * second of CPU time for a few MB.
 *
 * 1. A token grants one download of one file within {@link OFFER_MS}. Token and key are sent over an encrypted
 *    connection.
 * 2. The file is encrypted in transit, because HTTP is not. The recipient verifies its hash.
 */
export class OneTimeDownloads {
	readonly #clock: Clock;
	readonly #files: Pick<BlobFiles, "pathOf">;
	readonly #offers = new Map<
		string,
		{ readonly download: OneTimeDownload; readonly until: number; readonly isAllowed: () => boolean }
	>();
	/** Returns the HTTP port for downloads, or undefined while the server is not listening. */
	port: () => number | undefined = () => undefined;

	constructor(clock: Clock, files: Pick<BlobFiles, "pathOf">) {
		this.#clock = clock;
		this.#files = files;
	}

	/**
	 * Creates a one-time download. Returns undefined if there is no port or too many are pending.
	 *
	 * @param isAllowed Whether the credential that requested the file is still valid.
	 */
	offer(file: Blob, isAllowed = (): boolean => true): OneTimeDownload | undefined {
		const now = this.#clock.monotonic();
		for (const [name, { until }] of this.#offers) if (until <= now) this.#offers.delete(name);
		const port = this.port();
		if (port === undefined || this.#offers.size >= MAX_OFFERS) return undefined;
		const [name, key] = [randomBytes(SECRET_BYTES), randomBytes(SECRET_BYTES)].map((each) =>
			each.toString("hex"),
		) as [string, string];
		const download = { ...file, port, name, key };
		this.#offers.set(name, { download, until: now + OFFER_MS, isAllowed });
		return download;
	}

	/** Returns the encrypted file for a token, or undefined if the token is unknown, used, expired or revoked. */
	open(name: string): Readable | undefined {
		const offer = this.#offers.get(name);
		this.#offers.delete(name);
		if (offer === undefined || offer.until <= this.#clock.monotonic() || !offer.isAllowed()) return undefined;
		const { hash, key } = offer.download;
		const file = createReadStream(this.#files.pathOf(hash));
		// The reader of the stream sees any error.
		return pipeline(file, createCipheriv(CIPHER, Buffer.from(key, "hex"), IV), () => {});
	}
}

/** Downloads and decrypts a file from `host`. @throws Error if the server is unreachable or the response is invalid */
export async function* fetchDownload(
	host: string,
	download: OneTimeDownload,
	clock: Clock,
): AsyncGenerator<Buffer> {
	const silence = new AbortController();
	const giveUp = () => silence.abort(new Error("the HTTP download from the peer timed out"));
	let timer = clock.setTimeout(giveUp, CONNECT_TIMEOUT_MS);
	try {
		const url = `http://${host}:${download.port}${DOWNLOAD_PATH}${download.name}`;
		const { body, status } = await fetch(url, { redirect: "error", signal: silence.signal });
		if (status !== 200 || body === null) throw new Error(`the download failed with HTTP status ${status}`);
		const decipher = createDecipheriv(CIPHER, Buffer.from(download.key, "hex"), IV);
		let left = download.size;
		for await (const piece of body) {
			clock.clearTimeout(timer);
			left -= piece.length;
			if (left < 0) throw new Error("the peer sent more bytes than it announced");
			yield decipher.update(piece);
			timer = clock.setTimeout(giveUp, STALLED_MS);
		}
	} finally {
		clock.clearTimeout(timer);
		silence.abort();
	}
}
