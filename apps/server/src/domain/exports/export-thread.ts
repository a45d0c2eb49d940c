import { type Exported, type ExportFormat, WRITERS } from "@sensocto/formats";
import type { Clock } from "@sensocto/supervision";
import { Threads } from "../../infrastructure/threads.ts";
import { type PageCalls, type SignalInfo, servePages, withPages } from "./signal-pages.ts";

/** Time after which a download that reads nothing is aborted to free its thread, in ms. */
const STALL_MS = 60_000;

/** Minimum length of the texts that a thread sends, because each one waits for the main thread. */
const MIN_TEXT_LENGTH = 65_536;

type Chunk = string | Uint8Array;
type Job = Omit<Exported, "signals"> & { readonly format: ExportFormat; readonly infos: SignalInfo[] };
type Calls = PageCalls & { readonly emit: (chunk: Chunk) => Promise<void> };

const threads = new Threads<Job, Calls, void>(
	import.meta.url,
	"exports",
	async ({ format, infos, ...rest }, calls) => {
		const signals = infos.map((info) => withPages(info, calls));
		let text = "";
		for await (const chunk of WRITERS[format].write({ ...rest, signals })) {
			// A format generates either texts or bytes.
			if (typeof chunk === "string") text += chunk;
			else calls.emit(chunk);
			if (text.length < MIN_TEXT_LENGTH) continue;
			calls.emit(text);
			text = "";
		}
		if (text !== "") calls.emit(text);
	},
);

/**
 * Generates a file on a worker thread, at the pace of the consumer. Closing the generator stops the thread.
 *
 * @param caller The id of the person who downloads the file.
 */
export async function* writeOnThread(
	format: ExportFormat,
	{ signals, ...rest }: Exported,
	clock: Clock,
	caller: string | undefined,
): AsyncGenerator<Chunk> {
	let output: TransformStreamDefaultController<Chunk>;
	const { readable, writable } = new TransformStream<Chunk, Chunk>({
		start: (controller) => (output = controller),
	});
	const writer = writable.getWriter();
	const emit = async (chunk: Chunk): Promise<void> => {
		const timer = clock.setTimeout(() => output.error(new Error("the download has stalled")), STALL_MS);
		await writer.write(chunk).finally(() => clock.clearTimeout(timer));
	};
	const [infos, calls] = servePages(signals);
	threads
		.run({ ...rest, format, infos }, { ...calls, emit }, { caller })
		.then(() => writer.close())
		.catch((error) => output.error(error));
	yield* readable;
}
