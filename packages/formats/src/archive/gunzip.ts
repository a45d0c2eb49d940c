import { phrase, SensoctoError } from "@sensocto/protocol";
import { ByteStream } from "../recording/byte-stream.ts";
import type { FileSource } from "../recording/recording.ts";
import { unreadable } from "../recording/unreadable.ts";
import type { UnpackBudget } from "./unpack-budget.ts";

/** Number of compressed bytes unpacked at a time. It is small because data can expand by a factor of 1 000. */
export const PACKED_CHUNK_BYTES = 32_768;

/** Returns the content of a gzip file, which is unpacked while it is read. */
export function gunzip(file: FileSource, budget: UnpackBudget): FileSource {
	let counted = 0;
	return {
		name: file.name.replace(/\.gz(?:ip)?$/i, ""),
		size: null,
		open: async function* () {
			const bytes = new ByteStream(file.open());
			const packed = new ReadableStream<BufferSource>({
				pull: async (controller) => {
					const chunk = await bytes.take(PACKED_CHUNK_BYTES);
					if (chunk.length === 0) controller.close();
					else controller.enqueue(new Uint8Array(chunk));
				},
			});
			let position = 0;
			try {
				for await (const chunk of unpackedChunks(
					packed.pipeThrough(new DecompressionStream("gzip")),
					file.name,
				)) {
					position += chunk.length;
					// A file may be opened several times, but its bytes count towards the unpack budget only once.
					budget.spend(file.name, Math.max(0, position - counted));
					counted = Math.max(counted, position);
					yield chunk;
				}
			} finally {
				await bytes.close();
			}
		},
	};
}

/** Iterates over unpacked data. It uses a reader because some browsers cannot iterate over streams. */
export async function* unpackedChunks(
	stream: ReadableStream<Uint8Array>,
	file: string,
): AsyncGenerator<Uint8Array> {
	const reader = stream.getReader();
	try {
		for (let next = await reader.read(); !next.done; next = await reader.read()) yield next.value;
	} catch (error) {
		throw error instanceof SensoctoError ? error : damagedArchive(file);
	} finally {
		// Cancelling a failed stream repeats the error that was handled above.
		await reader.cancel().catch(() => {});
	}
}

/** Creates the error for compressed data that cannot be unpacked. */
export const damagedArchive = (file: string): Error =>
	unreadable(file, phrase`damaged or incomplete compressed data`, phrase`Copy it again.`);
