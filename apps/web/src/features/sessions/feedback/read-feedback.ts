import type { FeedbackState } from "@sensocto/formulas";
import { FEEDBACK_SIGNALS, isRecord } from "@sensocto/protocol";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";

/** The time over which a host sees the time on target, in ms. */
export const RECENT_MS = 30_000;

/** An older sample does not describe the person now, in ms. */
const STALE_MS = 5_000;

const STATUSES = ["baseline", "reward", "miss", "inhibited", "gap", "railed", "flat"] as const;

/** A person's feedback, as another browser receives it. */
export interface ReceivedFeedback extends Pick<FeedbackState, "level" | "scale" | "status" | "target"> {
	readonly unit: string;
	/** Over the last {@link RECENT_MS}. Undefined during the baseline. */
	readonly onTargetPercent: number | undefined;
}

/**
 * Reads a person's feedback from the buffers of its signals. Undefined if they have not trained since `fromMs`.
 * The samples come from another person's device, so they may have any shape.
 */
export function readFeedback(
	buffers: ReadonlyMap<string, StreamBuffer>,
	fromMs: number,
	nowMs: number,
): ReceivedFeedback | undefined {
	const state = buffers.get(FEEDBACK_SIGNALS.state)?.structured.at(-1);
	if (state === undefined || state.t < fromMs || !isRecord(state.value)) return undefined;
	const { high, low, reason } = state.value;
	const status = (nowMs - state.t < STALE_MS && STATUSES.find((each) => each === reason)) || "gap";
	const latest = (signal: string): number | null => {
		const buffer = buffers.get(signal);
		return buffer !== undefined && buffer.lastTime >= Math.max(fromMs, state.t - STALE_MS)
			? buffer.latest()
			: null;
	};
	const channel = buffers.get(FEEDBACK_SIGNALS.channel)?.structured.at(-1)?.value;
	return {
		status,
		level: ["baseline", "reward", "miss"].includes(status) ? latest(FEEDBACK_SIGNALS.level) : null,
		target: latest(FEEDBACK_SIGNALS.target),
		scale: typeof low === "number" && typeof high === "number" && low < high ? { low, high } : null,
		unit: isRecord(channel) ? String(channel.reason).split(" ").slice(1).join(" ") : "",
		onTargetPercent: meanSince(buffers.get(FEEDBACK_SIGNALS.onTarget), Math.max(fromMs, nowMs - RECENT_MS)),
	};
}

function meanSince(buffer: StreamBuffer | undefined, fromMs: number): number | undefined {
	if (buffer === undefined || !(buffer.lastTime > fromMs)) return undefined;
	const { ring } = buffer;
	const first = ring.indexAfter(fromMs);
	let sum = 0;
	for (let at = first; at < ring.length; at++) sum += ring.value(at, 0);
	return Math.round(sum / (ring.length - first));
}
