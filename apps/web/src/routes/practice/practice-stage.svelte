<script lang="ts">
import { uuidV7 } from "@sensocto/protocol";
import { onMount, untrack } from "svelte";
import type { Me } from "../../api/account-api.ts";
import { meeting } from "../../features/meeting/meeting.svelte.ts";
import { outbox } from "../../features/outbox/outbox.svelte.ts";
import type { PracticeRecorder } from "../../features/outbox/practice-recorder.ts";
import { sourcesOfPlan } from "../../features/practice/plan-sources.ts";
import { PracticeSession } from "../../features/practice/practice-session.svelte.ts";
import {
	type PreparedPractice,
	stopAllSharing,
	takeStartedPractice,
} from "../../features/practice/practice-start.svelte.ts";
import { practiceStore } from "../../features/practice/record-feedback.ts";
import { streamPractice } from "../../features/practice/stream-practice.ts";
import { deviceType, sensorName } from "../../features/sensing/device-name.ts";
import { ownSensorId } from "../../features/sensing/remembered.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { randomUuid } from "../../stores/random-uuid.ts";
import { session } from "../../stores/session.svelte.ts";
import { awakeScreen } from "../../ui/awake-screen.ts";
import Loading from "../../ui/loading.svelte";
import Stage from "../room/stage.svelte";
import FirstFeeling from "./first-feeling.svelte";

/** Runs the practice that the user has just started, or continues the one that a reload has interrupted. */
const { me }: { me: Me } = $props();

let live = $state.raw<PracticeSession>();
let asksFeeling = $state(false);
let isMounted = true;
const hasEnded = $derived(live?.guided === null);

onMount(() => {
	const prepared = takeStartedPractice();
	asksFeeling = prepared?.hasWaited === false;
	if (prepared === undefined) void resume();
	else run(start(prepared));
	return () => (isMounted = false);
});

function start({ feelingBefore, name, plan }: PreparedPractice): PracticeRecorder {
	return outbox.core.start({
		id: uuidV7(session.serverNow(), randomUuid),
		personId: me.id,
		name,
		device: {
			id: ownSensorId(),
			name: meeting.sensor?.name ?? sensorName(me.display_name, deviceType(navigator)),
		},
		phases: plan,
		feeling: { before: feelingBefore },
	});
}

async function resume(): Promise<void> {
	const recorder = await outbox.core.resume(me.id);
	if (!isMounted) return finish(recorder);
	if (recorder === undefined) return router.navigate("/", { replace: true });
	stopAllSharing();
	run(recorder);
}

function run(recorder: PracticeRecorder): void {
	live = new PracticeSession(recorder, me);
	meeting.limitSources(sourcesOfPlan(recorder.phases));
	// If the code cannot load, the pacer still runs, and the result reports that nothing was measured.
	if (meeting.sources.length > 0) meeting.loadSensor().catch(() => {});
	// With a connection, this dates the practice immediately.
	void recorder.save().then(() => outbox.send());
}

async function finish(recorder: PracticeRecorder | undefined): Promise<void> {
	await recorder?.finish();
	await outbox.changed();
	void outbox.send();
}

$effect(() => {
	const running = live;
	if (running === undefined) return;
	const stop = untrack(() => running.join());
	awakeScreen.want("session", true);
	// Leaving the page in any way ends the practice.
	return () => {
		stop();
		void finish(running.recorder);
		queueMicrotask(() => meeting.cancel());
	};
});
$effect(() => {
	const recorder = live?.recorder;
	return recorder && meeting.sensor?.follow((...sample) => recorder.record(...sample));
});
$effect(() => {
	const { sensor } = meeting;
	const roomId = live?.serverRoomId;
	return sensor && roomId ? untrack(() => streamPractice(sensor, roomId)) : undefined;
});
// The practice is sent during the last breath, so that its report is ready.
$effect(() => {
	if (hasEnded) untrack(() => void finish(live?.recorder));
});

async function leave(): Promise<void> {
	const { recorder } = live!;
	await finish(recorder);
	if (isMounted) router.navigate(`/practice/${recorder.id}`, { replace: true });
}
</script>

{#if live}
	<Stage {live} room={live.room} feedbackStore={practiceStore(live.recorder)} onleave={leave} onended={leave}>
		{#if asksFeeling}
			<FirstFeeling recorder={live.recorder} />
		{/if}
	</Stage>
{:else}
	<Loading class="page" />
{/if}
