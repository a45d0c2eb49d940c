import type { JsonValue } from "@sensocto/protocol";
import type { ExportedSignal, SamplePage } from "../writing/exported-signals.ts";

/** Returns a signal with these samples, in pages of `pageSamples`. A sample of a vector is a list. */
export function exportedSignal(
	samples: readonly (readonly [time: number, value: JsonValue])[],
	description: Partial<ExportedSignal> = {},
	pageSamples = 3,
): ExportedSignal {
	return {
		sensorId: "lab",
		sensorName: "Lab",
		attributeId: "level",
		attributeType: "numeric",
		displayName: null,
		unit: null,
		rateHz: null,
		provenance: "real",
		source: null,
		clockOffsetMs: null,
		precision: 64,
		fields: [],
		...description,
		async *read() {
			for (let from = 0; from < samples.length; from += pageSamples) {
				const page = samples.slice(from, from + pageSamples);
				const values = page.map(([, value]) => value);
				yield* borrowed({
					times: Float64Array.from(page, ([time]) => time),
					values: description.precision === "json" ? values : Float64Array.from((values as number[]).flat()),
				});
			}
		},
	};
}

/** Yields a copy of a page and then overwrites it, so that a writer that retains a page fails its tests. */
export function* borrowed(page: SamplePage): Generator<SamplePage> {
	const copy = { times: page.times.slice(), values: page.values.slice() };
	yield copy;
	copy.times.fill(-1);
	if (copy.values instanceof Float64Array) copy.values.fill(-1);
}
