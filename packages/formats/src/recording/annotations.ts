import type { JsonValue } from "@sensocto/protocol";
import { BlockBuilder } from "./block-builder.ts";
import type { Device } from "./recording.ts";

/** Returns a builder for the annotations or markers of a recording. */
export function annotationBuilder(name = "Annotations", device?: Device): BlockBuilder {
	return new BlockBuilder(
		{ name, unit: null, rateHz: null, type: "structured", ...(device && { device }) },
		"json",
	);
}

/** Returns the stored form of an annotation. */
export function annotationValue(text: string, durationS: number | null): JsonValue {
	return durationS === null ? text : { text, duration_s: durationS };
}
