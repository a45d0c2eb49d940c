import { phrase } from "@sensocto/protocol";
import { intervalWriter, RR } from "../recipe/beat-signals.ts";
import { annotationBuilder } from "../recording/annotations.ts";
import { BlockBuilder, lastBlocks } from "../recording/block-builder.ts";
import { ByteStream, viewOf } from "../recording/byte-stream.ts";
import type { FileSource, Reading, SampleBlock } from "../recording/recording.ts";
import { terminatedText } from "../recording/text-stream.ts";

/** The symbol of each annotation code. A space marks a code without one. */
const SYMBOLS = ' NLRaVFJASEj/Q~ | sT*D"=pB^t+u?![]en@xf()r';

/** Annotation codes that need special handling. Codes greater than `skip` modify the previous annotation. */
const CODES = { none: 0, note: 22, skip: 59, aux: 63 };

/**
 * Reads an annotation file in the MIT format (WFDB Applications Guide, annot(5)). A value is the annotation's symbol,
 * followed by its text if it has one: `N`, `+ (AFIB`.
 *
 * @param rateHz ticks per second, unless the file specifies its own resolution
 * @param stretch factor for all times, if the user has overridden the record's rate
 * @param isAlone whether the record has no signal, so that the intervals between its beats are wanted
 */
export async function* readWfdbAnnotations(
	file: FileSource,
	startMs: number,
	rateHz: number,
	stretch: number,
	isAlone: boolean,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	const annotator = file.name.slice(file.name.lastIndexOf(".") + 1);
	const builder = annotationBuilder(annotator === "atr" ? "Annotations" : `Annotations ${annotator}`);
	const intervals = new BlockBuilder(annotator === "atr" ? RR : { ...RR, name: `RR ${annotator}` });
	const addBeat = intervalWriter(intervals);
	const bytes = new ByteStream(file.open());
	let [tick, ticksPerS] = [0, rateHz];
	let last: { tick: number; code: number; text: string } | undefined;
	try {
		for (;;) {
			const [low, high] = await bytes.take(2);
			const [code, count] = [(high ?? 0) >> 2, high === undefined ? 0 : ((high & 3) << 8) | low!];
			if (code === CODES.aux) {
				const text = terminatedText((await bytes.take(count + (count % 2))).subarray(0, count));
				if (last !== undefined) last.text = text;
			} else if (code === CODES.skip) {
				const view = viewOf(await bytes.take(4));
				if (view.byteLength === 4) tick += (view.getInt16(0, true) << 16) | view.getUint16(2, true);
			} else if (code < CODES.skip) {
				if (last?.code === CODES.note && last.tick === 0 && last.text.startsWith("## "))
					ticksPerS = Number(/^## time resolution: (.+)/.exec(last.text)?.[1]) || ticksPerS;
				else if (last !== undefined && last.code !== CODES.none) {
					const time = startMs + (last.tick * 1_000 * stretch) / ticksPerS;
					const symbol = SYMBOLS[last.code]?.trim() || `[${last.code}]`;
					builder.pushJson(time, `${symbol} ${last.text}`.trim());
					if (isAlone && /^[NLRBAaJSVrFejnE/fQ?]$/.test(symbol)) addBeat(time);
				}
				if (intervals.isFull) yield intervals.take()!;
				if (builder.isFull) yield builder.take()!;
				if (high === undefined)
					reading.note("cut_short", phrase`${file.name} is truncated. The data up to that point was read.`);
				if (code === CODES.none && count === 0) break;
				tick += count;
				last = { tick, code, text: "" };
			}
		}
	} finally {
		await bytes.close();
	}
	yield* lastBlocks([builder, intervals]);
}
