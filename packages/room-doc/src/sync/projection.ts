import { digest } from "../digest.ts";
import type { Json } from "../values/json.ts";

/**
 * The part of a document that only its leader writes. It has no history: each version replaces the previous one, so a
 * removed value cannot reach a peer that connects later.
 */
export interface Projection {
	/** The value as JSON. */
	readonly text: string;
	/** Null if the leader projects nothing. */
	readonly value: Json;
	/** Equal versions mean equal values. */
	readonly version: string;
}

/** @throws SyntaxError if the text is not JSON */
export function readProjection(text: string): Projection {
	return { text, value: JSON.parse(text), version: digest(text, 16) };
}

/** The projection of a document whose leader projects nothing. */
export const NO_PROJECTION: Projection = readProjection("null");
