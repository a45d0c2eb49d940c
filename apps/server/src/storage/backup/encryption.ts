import { createReadStream } from "node:fs";
import web from "node:stream/web";

/** The start of a file in the age format (https://age-encryption.org/v1). */
export const AGE_SIGNATURE = "age-encryption.org/";

type Chunks = AsyncIterable<Uint8Array>;

// Imported lazily, because the server does not need the library.
const loadAge = () => import("age-encryption");
const toWeb = (chunks: Chunks) => web.ReadableStream.from(chunks) as ReadableStream<Uint8Array>;

/** Encrypts a stream with a passphrase, in the age format. */
export async function* encrypt(chunks: Chunks, passphrase: string): Chunks {
	const encrypter = new (await loadAge()).Encrypter();
	encrypter.setPassphrase(passphrase);
	yield* await encrypter.encrypt(toWeb(chunks));
}

/**
 * Returns a function that reads an encrypted file. Deriving the key is slow by design, so it is done once.
 * @param start the first bytes of the file, including its whole header
 * @param passphrases are tried in order
 */
export async function unlock(
	file: string,
	start: Uint8Array,
	passphrases: readonly string[],
): Promise<() => Chunks> {
	const { Decrypter } = await loadAge();
	const [header, content] = [new Decrypter(), new Decrypter()];
	for (const passphrase of passphrases) header.addPassphrase(passphrase);
	const key = await header.decryptHeader(start).catch((cause: unknown) => {
		throw new Error(`The passphrase does not decrypt ${file}, or the file is damaged.`, { cause });
	});
	content.addIdentity({ unwrapFileKey: () => key });
	return async function* () {
		try {
			yield* await content.decrypt(toWeb(createReadStream(file)));
		} catch (cause) {
			throw new Error(`${file} is damaged or incomplete: ${(cause as Error).message}.`, { cause });
		}
	};
}
