import type { ExportedSignal, SamplePage } from "@sensocto/formats";
import { yieldIfBusy } from "../../infrastructure/time-slice.ts";

/** Number of samples that a writer handles without a pause. */
const STEP_SAMPLES = 2_048;

/** Splits a signal's pages for a writer on the main thread, and lets other work run between the parts. */
export function inTimeSlices(signal: ExportedSignal): ExportedSignal {
	async function* read(): AsyncGenerator<SamplePage> {
		for await (const { times, values } of signal.read()) {
			const stride = values.length / times.length;
			for (let from = 0; from < times.length; from += STEP_SAMPLES) {
				await yieldIfBusy();
				const to = from + STEP_SAMPLES;
				const part =
					values instanceof Float64Array
						? values.subarray(from * stride, to * stride)
						: values.slice(from * stride, to * stride);
				yield { times: times.subarray(from, to), values: part };
			}
		}
	}
	return { ...signal, read };
}
