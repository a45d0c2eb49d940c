import { type Exported, type ExportFormat, WRITERS } from "@sensocto/formats";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { orAborted } from "../../infrastructure/or-aborted.ts";
import { SharedThreads } from "../../infrastructure/shared-threads.ts";
import { type PageCalls, type SignalInfo, servePages, withPages } from "./signal-pages.ts";

/** The memory of a writer that collects rows or events, in bytes. */
const WRITER_BYTES = 32 * 2 ** 20;

/** Minimum length of the texts that a thread sends, because each one waits for the main thread. */
const MIN_TEXT_LENGTH = 65_536;

type Chunk = string | Uint8Array;
type Job = Omit<Exported, "signals"> & { readonly format: ExportFormat; readonly infos: SignalInfo[] };
type Calls = PageCalls & { readonly emit: (chunk: Chunk) => Promise<void> };

const threads = new SharedThreads<Job, Calls>(
	import.meta.url,
	"exports",
	async ({ format, infos, ...rest }, calls) => {
		const signals = infos.map((info) => withPages(info, calls));
		let text = "";
		for await (const chunk of WRITERS[format].write({ ...rest, signals })) {
			// A format generates either texts or bytes.
			if (typeof chunk === "string") text += chunk;
			else await calls.emit(chunk);
			if (text.length < MIN_TEXT_LENGTH) continue;
			await calls.emit(text);
			text = "";
		}
		if (text !== "") await calls.emit(text);
	},
);

/** Generates a file on a worker thread, at the pace of the consumer. Closing the generator or ending the job stops it. */
export async function* writeOnThread(
	format: ExportFormat,
	{ signals, ...rest }: Exported,
	work: Work,
): AsyncGenerator<Chunk> {
	work.reserve(WRITER_BYTES);
	await work.spend(0);
	let output: TransformStreamDefaultController<Chunk>;
	const { readable, writable } = new TransformStream<Chunk, Chunk>({
		start: (controller) => (output = controller),
	});
	const writer = writable.getWriter();
	const emit = (chunk: Chunk): Promise<void> => orAborted(writer.write(chunk), work.signal);
	const [infos, calls] = servePages(signals);
	threads
		.run({ ...rest, format, infos }, { ...calls, emit }, work)
		.then(() => writer.close())
		.catch((error) => output.error(error));
	yield* readable;
}
