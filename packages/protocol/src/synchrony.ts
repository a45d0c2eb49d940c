import { isEntityId } from "./ids.ts";
import { isRecord } from "./json.ts";

/** Signals that can be compared between people: breathing, or beat-to-beat heart rate. */
export type SynchronyKind = "respiration" | "heart rate";

/** The kinds a viewer may ask for. */
export const SYNCHRONY_KINDS: readonly SynchronyKind[] = ["respiration", "heart rate"];

/** Limits on synchrony groups and results. */
export const SYNCHRONY_LIMITS = {
	/** Maximum number of members in a group. Further sensors are omitted. */
	members: 50,
	/** Maximum group size for which pairs are reported. */
	pairedMembers: 20,
	/** Maximum number of pairs reported. The most synchronised pairs are chosen. */
	pairs: 10,
	/** Maximum number of sensors in a request. */
	sensors: 256,
	/** Maximum number of distinct groups computed at a time, across all viewers. */
	groups: 64,
} as const;

/** Payload of `synchrony`: replaces the viewer's subscription. An empty list of kinds unsubscribes. */
export interface SynchronyWatch {
	kinds: SynchronyKind[];
	/** Ids of the sensors in the group. If omitted, the group consists of all online sensors. */
	sensors?: string[];
	/** Uses the current sensors of this room as the group, instead of a fixed list. */
	room_id?: string;
}

/**
 * Why a member is currently excluded from the group.
 *
 * `too short`: less than 30 s of signal is available. `gap`: samples are missing in that window. `not rhythmic`:
 * less than half of the signal's power is in the breathing band. `silent`: no samples have arrived for a while.
 */
export type SynchronyRefusal = "too short" | "gap" | "not rhythmic" | "silent";

/** One person of a group. */
export interface SynchronyMember {
	sensor_id: string;
	attribute_id: string;
	/** Phase in radians, 0 to 2π, at the update's instant; 0 is the crest of the signal. Null while unknown. */
	phase: number | null;
	/** Frequency in Hz; null while unknown. */
	rate_hz: number | null;
	/** Fraction of the signal's power in the breathing band, 0 to 1. */
	quality: number;
	/** Whether the member is included in the group's result. */
	accepted: boolean;
	reason?: SynchronyRefusal;
	/** Heart rate variability over the last 5 minutes, for the kind `heart rate` while it is known; ms². */
	spectrum?: { low_ms2: number; high_ms2: number };
}

/** Two members of a group. */
export interface SynchronyPair {
	a: string;
	b: string;
	/** Phase locking value over the window, 0 to 1. Unrelated people average about 0.3. */
	plv: number;
	/** Lag of b behind a in ms, or null if the signals do not match at any lag. */
	lag_ms: number | null;
	/** Id of the leading sensor, or null if it cannot be determined. */
	leader: string | null;
}

/** `too few`: fewer than two members are included. */
export type SynchronyVerdict = "in sync" | "not distinguishable from chance" | "too few";

/** Payload pushed as `synchrony`, twice a second for each kind watched. */
export interface SynchronyUpdate {
	kind: SynchronyKind;
	/** Server time in ms to which the phases refer. It is a few seconds in the past. */
	at: number;
	/** Window that the index and the pairs cover, in seconds. */
	window_s: number;
	members: SynchronyMember[];
	/** Debiased phase consistency: 1 if fully synchronised, 0 on average for unrelated people. Null while unknown. */
	index: number | null;
	/**
	 * Probability of this much synchrony by chance: the fraction of surrogates (copies of the group with time-shifted
	 * signals) that are at least as synchronised. Null while unknown.
	 */
	p_value: number | null;
	/** Estimated seconds until a p-value is available; 0 once it is. */
	ready_in_s: number;
	verdict: SynchronyVerdict;
	/**
	 * Set if the index is high but not distinguishable from chance, because all rhythms are so regular that unrelated
	 * people would appear equally synchronised.
	 */
	too_even?: true;
	/**
	 * Plain Kuramoto order parameter R, 0 to 1. It is high for small unrelated groups, so it is never used for the
	 * verdict.
	 */
	raw_r: number | null;
	pairs: SynchronyPair[];
	/** Recent history of the index, sent when a viewer starts watching. */
	past?: SynchronyPast;
}

/** The synchrony index over the last few minutes, from oldest to newest. */
export interface SynchronyPast {
	/** Instant of the first value, server time in ms. */
	from: number;
	step_ms: number;
	/** Null while it was unknown. */
	index: (number | null)[];
}

/** Parses a `synchrony` request and removes duplicate sensors. */
export function readSynchronyWatch(payload: unknown): SynchronyWatch | { reason: "invalid_payload" } {
	if (!isRecord(payload) || !Array.isArray(payload.kinds)) return { reason: "invalid_payload" };
	const requested = new Set<unknown>(payload.kinds);
	const kinds = SYNCHRONY_KINDS.filter((kind) => requested.has(kind));
	if (kinds.length !== requested.size) return { reason: "invalid_payload" };
	const { room_id } = payload;
	const sensors = payload.sensors ?? undefined;
	if (room_id !== undefined)
		return isEntityId(room_id) && sensors === undefined ? { kinds, room_id } : { reason: "invalid_payload" };
	if (sensors === undefined) return { kinds };
	if (!Array.isArray(sensors) || sensors.length > SYNCHRONY_LIMITS.sensors)
		return { reason: "invalid_payload" };
	return sensors.every(isEntityId)
		? { kinds, sensors: [...new Set(sensors)] }
		: { reason: "invalid_payload" };
}
