import { createHash, randomBytes } from "node:crypto";
import { createReadStream, createWriteStream, existsSync } from "node:fs";
import { open, rename, rm } from "node:fs/promises";
import path from "node:path";
import { pipeline } from "node:stream/promises";
import { constants, createZstdCompress, createZstdDecompress } from "node:zlib";
import { syncDirectory } from "../../infrastructure/sync-directory.ts";
import type { BackupEntry } from "./backup-entry.ts";
import { AGE_SIGNATURE, encrypt, unlock } from "./encryption.ts";

// A backup is the signature, a Zstandard stream of entries, and the SHA-256 of both. An entry is a frame with its header as
// JSON, frames with its content, and an empty frame. A frame starts with its length as a 32-bit big-endian integer.
// Unlike tar, this needs no sizes in advance, so tables are streamed without temporary files.
// An encrypted backup is an age file that contains all of this.
const NAME = "Sensocto backup ";
const SIGNATURE = Buffer.from(`${NAME}1\n`);
const DIGEST_BYTES = 32;
const LENGTH_BYTES = 4;
const CHUNK_BYTES = 256 * 1024;

/** Writes a backup that only this account can read. `file` appears when it is complete and on disk. */
export async function writeBackupFile(
	file: string,
	entries: AsyncIterable<BackupEntry>,
	signal?: AbortSignal,
	passphrase?: string,
): Promise<void> {
	if (existsSync(file)) throw new Error(`${file} already exists. Choose another name.`);
	const partial = `${file}.${randomBytes(4).toString("hex")}.partial`;
	const params = { [constants.ZSTD_c_checksumFlag]: 1 };
	const handle = await open(partial, "wx", 0o600);
	try {
		await pipeline(
			frames(entries),
			createZstdCompress({ chunkSize: CHUNK_BYTES, params }),
			withSignatureAndDigest,
			(chunks) => (passphrase === undefined ? chunks : encrypt(chunks, passphrase)),
			createWriteStream("", { fd: handle, flush: true }),
			{ signal },
		);
		await rename(partial, file);
	} catch (error) {
		await handle.close();
		await rm(partial, { force: true });
		throw error;
	}
	await syncDirectory(path.dirname(file));
}

/** A backup whose checksum has been verified. */
export class BackupFile {
	/** Reads the compressed entries. */
	readonly #read: () => AsyncIterable<Buffer>;

	private constructor(read: () => AsyncIterable<Buffer>) {
		this.#read = read;
	}

	/**
	 * Reads the whole file.
	 * @param passphrase the passphrase, or several to try
	 * @throws Error if it is not a backup, cannot be decrypted, or is damaged or incomplete
	 */
	static async verify(
		file: string,
		signal?: AbortSignal,
		passphrase?: string | readonly string[],
	): Promise<BackupFile> {
		await using handle = await open(file);
		if (!(await handle.stat()).isFile()) throw new Error(`${file} is not a regular file.`);
		const { buffer: first } = await handle.read();
		let read = (): AsyncIterable<Uint8Array> => createReadStream(file, { highWaterMark: CHUNK_BYTES });
		if (first.toString("latin1").startsWith(AGE_SIGNATURE)) {
			if (passphrase === undefined) throw new Error(`${file} is encrypted. Add --passphrase-file FILE.`);
			read = await unlock(file, first, [passphrase].flat());
		}
		for await (const _ of withoutSignatureAndDigest(read(), file)) signal?.throwIfAborted();
		return new BackupFile(() => withoutSignatureAndDigest(read(), file));
	}

	/** Yields the entries. Content that the caller has not read is skipped when it requests the next entry. */
	async *entries(signal?: AbortSignal): AsyncGenerator<BackupEntry> {
		const decompress = createZstdDecompress({ chunkSize: CHUNK_BYTES });
		// A failure destroys `decompress`, which reports it to the loop below.
		pipeline(this.#read(), decompress, { signal }).catch(() => {});
		const input = readFrames(decompress);
		try {
			for await (const first of input) {
				let isRead = false;
				const content = async function* (): AsyncGenerator<Buffer> {
					while (!isRead) {
						const { done, value } = await input.next();
						if (done) throw new Error("The backup ends within an entry.");
						isRead = value.length === 0;
						if (!isRead) yield value;
					}
				};
				yield { header: JSON.parse(first.toString()), content: content() };
				for await (const _ of content());
			}
		} finally {
			decompress.destroy();
		}
	}
}

async function* frames(entries: AsyncIterable<BackupEntry>): AsyncGenerator<Buffer> {
	for await (const { content, header } of entries) {
		yield frame(Buffer.from(JSON.stringify(header)));
		for await (const chunk of content) if (chunk.length > 0) yield frame(chunk);
		yield frame(Buffer.alloc(0));
	}
}

function frame(payload: Uint8Array): Buffer {
	const bytes = Buffer.allocUnsafe(LENGTH_BYTES + payload.length);
	bytes.set(payload, bytes.writeUInt32BE(payload.length));
	return bytes;
}

async function* withoutSignatureAndDigest(
	chunks: AsyncIterable<Uint8Array>,
	file: string,
): AsyncGenerator<Buffer> {
	const hash = createHash("sha256");
	let [start, tail] = ["", Buffer.alloc(0)];
	for await (const chunk of chunks) {
		const bytes = Buffer.concat([tail, chunk]);
		const from = start === "" ? SIGNATURE.length : 0;
		start ||= bytes.toString("latin1", 0, from);
		if (!start.startsWith(NAME)) throw new Error(`${file} is not a Sensocto backup.`);
		hash.update(bytes.subarray(0, -DIGEST_BYTES));
		tail = bytes.subarray(-DIGEST_BYTES);
		yield bytes.subarray(from, -DIGEST_BYTES);
	}
	if (!tail.equals(hash.digest()))
		throw new Error(`${file} is damaged or incomplete: its checksum does not match.`);
	if (start !== SIGNATURE.toString())
		throw new Error(`${file} has the format of a newer version of Sensocto.`);
}

async function* withSignatureAndDigest(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
	const hash = createHash("sha256").update(SIGNATURE);
	yield SIGNATURE;
	for await (const chunk of chunks) {
		hash.update(chunk);
		yield chunk;
	}
	yield hash.digest();
}

async function* readFrames(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
	let rest = Buffer.alloc(0);
	for await (const chunk of chunks) {
		rest = Buffer.concat([rest, chunk]);
		while (rest.length >= LENGTH_BYTES && rest.length >= LENGTH_BYTES + rest.readUInt32BE()) {
			const end = LENGTH_BYTES + rest.readUInt32BE();
			yield rest.subarray(LENGTH_BYTES, end);
			rest = rest.subarray(end);
		}
	}
	if (rest.length > 0) throw new Error("The backup ends within a frame.");
}
