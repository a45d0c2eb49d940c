import { type AttributeType, type GapReason, type JsonValue, present } from "@sensocto/protocol";

/** One sample, as MQTT subscribers and `GET /api/stream` receive it. */
export interface LiveSample {
	/** Device time in ms since 1970. */
	readonly timestamp: number;
	/** A number, an object with the fields of a vector, or a structured value. Null if it is unknown. */
	readonly value: JsonValue;
	readonly unit?: string;
	/** The reason why samples before this one are missing. */
	readonly gap?: GapReason;
}

/** One attribute's samples in the `columns` encoding. */
export interface Column {
	readonly t0: number;
	readonly dt: readonly number[];
	readonly v: readonly JsonValue[];
	readonly arrived: number;
	readonly gap?: { readonly reason: GapReason };
}

/** Converts a column into single samples, in the form in which devices send them. */
export function samplesOf(
	{ dt, gap, t0, v }: Omit<Column, "arrived">,
	type: AttributeType,
	unit: string | null,
): LiveSample[] {
	const stride = v.length / dt.length;
	const vectorAt = (n: number): JsonValue => {
		const parts = v.slice(n * stride, (n + 1) * stride);
		if (parts.every((part) => part === null)) return null;
		return present(
			type,
			Float64Array.from(parts, (part) => Number(part ?? Number.NaN)),
		);
	};
	return dt.map((ms, n) => ({
		timestamp: t0 + ms,
		value: type.shape === "vector" ? vectorAt(n) : v[n]!,
		...(unit && { unit }),
		...(n === 0 && gap && { gap: gap.reason }),
	}));
}
