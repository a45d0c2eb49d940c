<script lang="ts">
import type { Feedback, RoomView } from "@sensocto/protocol";
import type { RunningSession } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { accountApi } from "../../../api/account-api.ts";
import { person } from "../../../stores/account/me.svelte.ts";
import { audio } from "../../../stores/audio.svelte.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import FeedbackPanel from "../../feedback/feedback-panel.svelte";
import type { FeedbackSource } from "../../feedback/feedback-source.ts";
import { meeting } from "../../meeting/meeting.svelte.ts";
import ConsentText from "../../privacy/consent-text.svelte";
import { acceptAudience } from "../../privacy/shown-audience.ts";
import type { RoomSession } from "../../rooms/room-session.svelte.ts";
import { deviceSensor } from "../../sensing/device-sensor.svelte.ts";
import { remember, remembered } from "../../sensing/remembered.ts";
import { feedbackResults } from "../../sensing/sources/feedback-relay.ts";
import type { DeviceStore } from "./feedback-steps.ts";
import { isConnected, keyOf, OwnTraining, sourcesFor, startStored } from "./own-training.svelte.ts";

interface Props {
	live: RoomSession;
	room: RoomView;
	guided: RunningSession;
	feedback: Feedback;
	/** By default, the results are shared with the room. */
	store?: DeviceStore | undefined;
}

/** The user's own feedback in the running phase: the choice of a signal, and then the training. */
const { live, room, guided, feedback, store }: Props = $props();

const training = $derived(OwnTraining.of(guided.id));
let lent = $state.raw<string[]>([]);
const sources = $derived(sourcesFor(live, feedback, lent));
const isHere = $derived(deviceSensor.roomId === room.id && deviceSensor.isSharing);
const mayStore = $derived(store !== undefined || (isHere && deviceSensor.view("feedback").isShared));
const chosenKey = $derived(training.choices.get(feedback.signal_type));
const choiceKey = $derived(`feedback:${person.me?.id}:${feedback.signal_type}`);
const source = $derived(sources.find((each) => keyOf(each) === chosenKey));
const run = $derived(source && mayStore ? training.runOf(feedback, source) : undefined);
const isPaused = $derived(guided.paused_at !== null);
let isChanging = $state(false);

/** Only the hosts need the results. A device that shares other signals keeps the audience of those. */
const shown: RoomView = $derived(
	isHere ? room : { ...room, live_audience: "hosts", history_audience: "hosts" },
);
const offered = $derived(sources.filter(isConnected));

const sensorCount = $derived(directory.sensors.length);

// An assignment adds its sensor to the directory. Without a connection, no lent sensor can be used anyway.
$effect(() => {
	if (!live.isOnDevice || sensorCount === 0) return;
	accountApi.myData().then(
		({ worn }) => (lent = worn.filter(({ until }) => until === null).map(({ sensor_id }) => sensor_id)),
		() => {},
	);
});
// A practice has started its clock, so it continues with the signal of the last training.
$effect(() => {
	if (store === undefined || chosenKey !== undefined) return;
	const last = offered.find((each) => keyOf(each) === remembered(choiceKey));
	const chosen = last ?? (offered.length === 1 ? offered[0] : undefined);
	if (chosen !== undefined) training.choices.set(feedback.signal_type, keyOf(chosen));
});
// The only signal that this page measures needs no choice, unless its results need the user's consent.
$effect(() => {
	const [only, second] = offered.filter(({ isLocal }) => isLocal);
	if (only === undefined || second !== undefined || chosenKey !== undefined) return;
	const isShared = isHere && only.sensorId === deviceSensor.sensorId;
	if (store === undefined && !isShared) return;
	training.choices.set(feedback.signal_type, keyOf(only));
	if (store === undefined) untrack(() => void deviceSensor.addFeedback());
});
$effect(() => {
	const running = run;
	if (running === undefined || isPaused) return;
	return untrack(() => {
		const stop = startStored(running, store?.results ?? ((...sample) => feedbackResults.emit(...sample)));
		const stopChannel = store?.channel(running.source);
		return () => {
			stop();
			stopChannel?.();
		};
	});
});
$effect(() => {
	const { phases, target } = guided;
	const running = run;
	if (running && target?.phase === phases.length - 1) untrack(() => training.applyTarget(running, target));
});

function choose(chosen: FeedbackSource): void {
	audio.unlock();
	isChanging = false;
	training.choices.set(feedback.signal_type, keyOf(chosen));
	remember(choiceKey, keyOf(chosen));
	if (mayStore) return;
	meeting.sensor = deviceSensor;
	acceptAudience(room.id, shown);
	deviceSensor.shareIn({ roomId: room.id, sources: ["feedback"] });
}

const nameOf = ({ label, sensorId }: FeedbackSource): string =>
	[label, directory.get(sensorId)?.sensor_name].filter(Boolean).join(" · ");
</script>

{#if run && !isChanging}
	<div class="vstack gap-2">
		<FeedbackPanel {run} />
		<p class="cluster gap-x-3 text-caption">
			{nameOf(run.source)}
			{#if offered.length > 1}
				<button type="button" class="btn btn-sm btn-ghost text-link" onclick={() => (isChanging = true)}>
					Change signal
				</button>
			{/if}
		</p>
	</div>
{:else}
	<div class="vstack gap-3" data-testid="feedback-choice">
		{#if offered.length > 0}
			<p>
				{offered.length > 1
					? "Select the signal that measures you."
					: "Start when you are wearing the sensor."}
			</p>
			<div class="grid grid-cols-[repeat(auto-fit,minmax(min(14rem,100%),1fr))] gap-2">
				{#each offered as each (keyOf(each))}
					<button
						type="button"
						class="btn h-auto min-h-12 wrap-anywhere"
						class:btn-primary={offered.length === 1}
						onclick={() => choose(each)}
					>
						Train with {nameOf(each)}
					</button>
				{/each}
			</div>
			{#if !mayStore}
				<p class="text-sm text-soft">
					<span>This device shares your level, target and time on target.</span>
					<ConsentText room={shown} />
				</p>
			{/if}
		{:else}
			<p role="status">Waiting for your signal …</p>
			<p class="text-sm text-soft">
				{live.isOnDevice
					? "Connect your sensor, or ask your host to assign one to you. To use the pulse of this phone, turn it on under My signals."
					: "Add your sensor to the room, or ask the host to assign one to you. To use the pulse of this phone, turn it on under My signals."}
			</p>
		{/if}
	</div>
{/if}
