import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { mkdir, readdir, rm } from "node:fs/promises";
import type { IncomingHttpHeaders } from "node:http";
import path from "node:path";
import { finished, PassThrough, type Readable, Transform, type Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { Busboy } from "@fastify/busboy";
import { SensoctoError } from "@sensocto/protocol";
import { unstorableText } from "../../infrastructure/database/storable-json.ts";

/** Maximum number of files per import. */
const MAX_FILES = 1_000;

/** Allowance for the boundaries and fields of a form, in bytes. */
const FORM_BYTES = 1_048_576;

/** An uploaded file, stored on disk until it has been imported. */
export interface UploadedFile {
	/** The name that the client gave it, without a directory. */
	readonly name: string;
	readonly path: string;
	readonly size: number;
	/** SHA-256 of its content. */
	readonly hash: string;
}

/** The files and fields of a request. */
export interface Upload {
	readonly files: readonly UploadedFile[];
	/** Form fields other than files. */
	readonly fields: Readonly<Record<string, string>>;
	/** Removes the files. */
	remove(): Promise<void>;
}

/** Streams uploaded files to disk and keeps them while they are needed. */
export class UploadedFiles {
	readonly #folder: string;
	/** Maximum total size of the files of one import. */
	readonly limitBytes: number;

	constructor(folder: string, limitBytes: number) {
		this.#folder = folder;
		this.limitBytes = limitBytes;
	}

	/** Removes the files that a killed server left. */
	async clean(): Promise<void> {
		for (const name of await readdir(this.#folder).catch(() => []))
			await rm(path.join(this.#folder, name), { recursive: true, force: true });
	}

	/** Rejects a request whose declared length is over the limit. @throws SensoctoError `file_too_large` */
	checkSize(headers: IncomingHttpHeaders): void {
		if (Number(headers["content-length"] ?? 0) > this.limitBytes + FORM_BYTES) throw this.#tooLarge();
	}

	/**
	 * Stores the files of a form, or a body that is a single file. On failure, no files remain.
	 * @param name File name, if the body is a single file.
	 * @throws SensoctoError `file_too_large`, `bad_request`
	 */
	async receive(id: string, body: Readable, headers: IncomingHttpHeaders, name: string): Promise<Upload> {
		const folder = path.join(this.#folder, id);
		await mkdir(folder, { recursive: true });
		const remove = () => rm(folder, { recursive: true, force: true });
		try {
			const taken = new ReceivedParts(folder, this.limitBytes, () => this.#tooLarge());
			if (/^multipart\/form-data/i.test(headers["content-type"] ?? "")) await readForm(body, headers, taken);
			else {
				const content = new PassThrough();
				await Promise.all([taken.file(name, content), pipeBody(body, content)]);
			}
			const files = await taken.files();
			if (files.length === 0 || files.every(({ size }) => size === 0))
				throw new SensoctoError("bad_request", { received: "a request without a file" });
			return { files, fields: taken.fields, remove };
		} catch (error) {
			await remove();
			throw error;
		}
	}

	#tooLarge(): SensoctoError {
		return new SensoctoError("file_too_large", { limit_mb: Math.floor(this.limitBytes / 1_048_576) });
	}
}

/** The files and fields received so far from one request. */
class ReceivedParts {
	readonly fields: Record<string, string> = {};
	readonly #folder: string;
	readonly #tooLarge: () => SensoctoError;
	readonly #files: Promise<UploadedFile>[] = [];
	#leftBytes: number;

	constructor(folder: string, limitBytes: number, tooLarge: () => SensoctoError) {
		this.#folder = folder;
		this.#leftBytes = limitBytes;
		this.#tooLarge = tooLarge;
	}

	/** Streams a file to disk. */
	file(name: string, content: Readable): Promise<UploadedFile> {
		const writing = this.#write(name, path.join(this.#folder, String(this.#files.length)), content);
		this.#files.push(writing);
		return writing;
	}

	/** Resolves with all files once they are completely written. */
	files(): Promise<UploadedFile[]> {
		return Promise.all(this.#files);
	}

	async #write(name: string, filePath: string, content: Readable): Promise<UploadedFile> {
		const hash = createHash("sha256");
		let size = 0;
		const counter = new Transform({
			transform: (chunk: Buffer, _encoding, done) => {
				size += chunk.length;
				this.#leftBytes -= chunk.length;
				hash.update(chunk);
				if (this.#leftBytes < 0) done(this.#tooLarge());
				else done(null, chunk);
			},
		});
		await pipeline(content, counter, createWriteStream(filePath));
		return { name: path.basename(name), path: filePath, size, hash: hash.digest("hex") };
	}
}

async function readForm(body: Readable, headers: IncomingHttpHeaders, taken: ReceivedParts): Promise<void> {
	let form: InstanceType<typeof Busboy>;
	try {
		form = new Busboy({
			headers: { ...headers, "content-type": headers["content-type"]! },
			limits: { files: MAX_FILES, fields: 100, fieldSize: 100_000 },
		});
	} catch (error) {
		throw new SensoctoError("bad_request", { received: (error as Error).message });
	}
	let failure: Error | undefined;
	// The parser replaces invalid UTF-8 with U+FFFD.
	const checkText = (text = ""): void => {
		if (/[\p{Surrogate}\uFFFD]/u.test(text) || text.includes("\0")) failure ??= unstorableText();
	};
	form.on("file", (_field, content, name) => {
		checkText(name);
		taken.file(name ?? "recording", content).catch((error: Error) => {
			failure ??= error;
			// Stop parsing the rest of the form.
			form.destroy(error);
		});
	});
	form.on("field", (name, value) => {
		checkText(name + value);
		taken.fields[name] = value;
	});
	try {
		await pipeBody(body, form);
	} catch (error) {
		throw failure ?? new SensoctoError("bad_request", { received: (error as Error).message });
	}
	// Wait for the files first, so that none is still being written when the folder is removed.
	await taken.files();
	if (failure !== undefined) throw failure;
}

/**
 * Pipes a request body into a stream. On failure, the rest of the body is discarded, so that the connection can be
 * reused.
 */
function pipeBody(body: Readable, into: Writable): Promise<void> {
	return new Promise((resolve, reject) => {
		// Use `on`, because a form can emit several errors.
		into.once("finish", resolve).on("error", (error: Error) => {
			body.unpipe(into);
			body.resume();
			reject(error);
		});
		finished(body, { writable: false }, (error) => error && into.destroy(error));
		body.pipe(into);
	});
}
