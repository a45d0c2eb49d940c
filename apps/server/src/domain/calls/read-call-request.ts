import {
	CALL_QUALITIES,
	type CallJoin,
	type CallSource,
	type ClientMediaEvent,
	isRecord,
	SENDING_FIELD,
	SensoctoError,
} from "@sensocto/protocol";
import { invalid } from "../rooms/live/read-request.ts";
import type { Caller, CallRequest } from "./call-messages.ts";

const TOGGLES: ReadonlyMap<string, CallSource> = new Map([
	["toggle_audio", "microphone"],
	["toggle_video", "camera"],
	["toggle_screen", "screen"],
]);

/** Nesting depth of a mesh signal: the signal itself, and a description or candidate in it. */
const SIGNAL_DEPTH = 2;

/** Maximum length of an id in a request. */
const MAX_ID = 300;

/** Validates an event of the call's channel. */
export function readCallRequest(
	event: string,
	payload: unknown,
	caller: Caller,
): CallRequest | SensoctoError {
	const fields = isRecord(payload) ? payload : {};
	const source = TOGGLES.get(event);
	if (source !== undefined) {
		const { enabled } = fields;
		return typeof enabled === "boolean"
			? { kind: "toggle", source, enabled }
			: invalid("enabled", "a boolean");
	}
	switch (event) {
		case "join_call": {
			const join = readJoin(fields);
			return join instanceof SensoctoError ? join : { kind: "join", caller, join };
		}
		case "leave_call":
			return { kind: "leave" };
		case "get_participants":
			return { kind: "participants" };
		case "speaking_state": {
			const { speaking } = fields;
			return typeof speaking === "boolean"
				? { kind: "speaking", speaking }
				: invalid("speaking", "a boolean");
		}
		case "mute_participant":
			return isId(fields.user_id) ? { kind: "mute", userId: fields.user_id } : invalid("user_id", "an id");
		case "mute_all":
			return { kind: "mute" };
		case "media_event": {
			const { data } = fields;
			if (!isRecord(data)) return invalid("data", "an object");
			if (!isCount(data.generation)) return invalid("data.generation", "a non-negative integer");
			const media = readMediaEvent(data);
			return media instanceof SensoctoError
				? media
				: { kind: "media", generation: data.generation, event: media };
		}
		default:
			return new SensoctoError("unknown_event", { event });
	}
}

function readJoin(fields: Record<string, unknown>): CallJoin | SensoctoError {
	const { endpoint_id, generation, listen_only, sensor_id, topology } = fields;
	const join: CallJoin = {};
	if (endpoint_id !== undefined) {
		if (typeof endpoint_id !== "string" || !/^[\w-]{1,64}$/.test(endpoint_id))
			return invalid("endpoint_id", "1 to 64 letters, digits, hyphens or underscores");
		join.endpoint_id = endpoint_id;
	}
	if (sensor_id !== undefined) {
		if (!isId(sensor_id)) return invalid("sensor_id", "an id");
		join.sensor_id = sensor_id;
	}
	if (listen_only !== undefined) {
		if (typeof listen_only !== "boolean") return invalid("listen_only", "a boolean");
		join.listen_only = listen_only;
	}
	if (generation !== undefined || topology !== undefined) {
		if (!isCount(generation)) return invalid("generation", "a non-negative integer");
		if (topology !== "mesh" && topology !== "janus") return invalid("topology", "mesh or janus");
		Object.assign(join, { generation, topology });
	}
	for (const field of Object.values(SENDING_FIELD)) {
		const value = fields[field] ?? false;
		if (typeof value !== "boolean") return invalid(field, "a boolean");
		join[field] = value;
	}
	return join;
}

function readMediaEvent(data: Record<string, unknown>): ClientMediaEvent | SensoctoError {
	const { attempt = 0, kind, of, round_trip_ms, sdp, signal, source = "camera", to } = data;
	switch (kind) {
		case "signal":
			if (!isId(to)) return invalid("data.to", "an id");
			return isRecord(signal) && isShallow(signal, SIGNAL_DEPTH)
				? { kind, to, signal }
				: invalid("data.signal", `an object of at most ${SIGNAL_DEPTH} levels`);
		case "publish":
		case "answer":
			if (typeof sdp !== "string" || !sdp.startsWith("v=0") || /[\0\p{Surrogate}]/u.test(sdp))
				return invalid("data.sdp", "a session description");
			if (kind === "answer") return { kind, sdp };
			return isCount(attempt) ? { kind, sdp, attempt } : invalid("data.attempt", "a non-negative integer");
		case "want": {
			const quality = CALL_QUALITIES.find((each) => each === data.quality);
			if (quality === undefined) return invalid("data.quality", "high, low or none");
			if (source !== "camera" && source !== "screen") return invalid("data.source", "camera or screen");
			return isId(of) ? { kind, of, source, quality } : invalid("data.of", "an id");
		}
		case "arrived":
			if (round_trip_ms === undefined) return { kind };
			return isCount(round_trip_ms)
				? { kind, round_trip_ms }
				: invalid("data.round_trip_ms", "a non-negative integer");
		case "unreachable":
			return { kind };
		default:
			return invalid("data.kind", "signal, publish, answer, want, arrived or unreachable");
	}
}

const isId = (value: unknown): value is string => typeof value === "string" && value.length <= MAX_ID;

/**
 * Whether a value is a valid counter. The maximum is well below 2⁵³, so that the server can keep incrementing a
 * generation that it has adopted from a client.
 */
const isCount = (value: unknown): value is number =>
	Number.isInteger(value) && (value as number) >= 0 && (value as number) <= 2 ** 52;

const isShallow = (value: unknown, depth: number): boolean =>
	typeof value !== "object" ||
	value === null ||
	(depth > 0 && Object.values(value).every((each) => isShallow(each, depth - 1)));
