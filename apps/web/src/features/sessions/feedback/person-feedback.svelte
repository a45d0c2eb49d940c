<script lang="ts">
import type { FeedbackState } from "@sensocto/formulas";
import { FEEDBACK_SIGNALS, type Feedback, type SensorSummary } from "@sensocto/protocol";
import { controlAttempt } from "../../../stores/control-attempt.svelte.ts";
import { pulse } from "../../../stores/pulse.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { streams } from "../../../stores/streams/live-streams.ts";
import type { StreamBuffer } from "../../../stores/streams/stream-buffer.ts";
import Problem from "../../../ui/problem.svelte";
import FeedbackBar from "../../feedback/feedback-bar.svelte";
import { levelUnit } from "../../feedback/feedback-text.ts";
import { RECENT_MS, readFeedback } from "./read-feedback.ts";

interface Props {
	name: string;
	/** The person's device, if it shares the results of a feedback. */
	sensor: SensorSummary | undefined;
	feedback: Feedback;
	/** The start of the phase in server time, in ms. */
	fromMs: number;
	isPaused: boolean;
	move: (target: number) => Promise<unknown>;
}

/** One person's bar for a host. It shows what the person's browser has stored, and the host can drag its target. */
const { name, sensor, feedback, fromMs, isPaused, move }: Props = $props();

/** Time for which a moved target is shown before the person's browser has confirmed it, in ms. */
const CONFIRM_MS = 3_000;

const moving = controlAttempt();
const sensorId = $derived(sensor?.sensor_id);
let buffers = $state.raw<ReadonlyMap<string, StreamBuffer>>(new Map());
let moved = $state.raw<{ readonly target: number; readonly atMs: number }>();

$effect(() => {
	const id = sensorId;
	if (id === undefined) return;
	const handles = Object.values(FEEDBACK_SIGNALS).map(
		(signal) => [signal, streams.acquire(id, signal, { seedMs: RECENT_MS })] as const,
	);
	const own = new Map(handles.map(([signal, { buffer }]) => [signal, buffer]));
	buffers = own;
	return () => {
		for (const [, { release }] of handles) release();
		buffers = new Map();
	};
});

const nowMs = $derived(pulse.poll(() => session.serverNow()));
const read = $derived(readFeedback(buffers, fromMs, nowMs));
const current: Pick<FeedbackState, "level" | "scale" | "status" | "target"> | undefined = $derived(
	read && { ...read, target: moved && nowMs - moved.atMs < CONFIRM_MS ? moved.target : read.target },
);

function ontarget(target: number): void {
	moved = { target, atMs: session.serverNow() };
	void moving.run(() => move(target));
}
</script>

<li class="card-surface vstack gap-1 px-4 py-3" data-testid="person-feedback">
	<div class="cluster items-baseline justify-between gap-x-3">
		<h3 class="min-w-0 truncate font-semibold">{name}</h3>
		{#if read?.onTargetPercent !== undefined}
			<span class="text-sm text-soft tabular-nums">{read.onTargetPercent} % on target in the last 30 s</span>
		{/if}
	</div>
	{#if read && current}
		<div class="vstack text-base [--display-height:8.5em]">
			<FeedbackBar
				state={current}
				direction={feedback.direction}
				shown={levelUnit(feedback, read.unit)}
				label="Target of {name}"
				note={isPaused ? "Paused" : undefined}
				{ontarget}
			/>
		</div>
	{:else}
		<p class="text-soft">Not training yet</p>
	{/if}
	<Problem message={moving.problem} />
</li>
