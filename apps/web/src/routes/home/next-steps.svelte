<script lang="ts">
import ChevronDown from "@lucide/svelte/icons/chevron-down";
import type { RoomView } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { DEMO_SENSOR_ID } from "../../api/demo-names.ts";
import { roomHref } from "../../api/room-api.ts";
import { screenHref } from "../../api/session-api.ts";
import { compareHref } from "../../charts/compare/compare-query.ts";
import { DemoHistory } from "../../features/practice/demo-history.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { enterDemoRoom } from "./enter-demo-room.ts";

const { demoRoom }: { demoRoom: RoomView | undefined } = $props();

const SIGNALS = ["respiration", "heartrate", "rr"].map((attributeId) => ({
	sensorId: DEMO_SENSOR_ID,
	attributeId,
}));

/** The lanes show the values at the right edge, which must therefore lie before the last beat. */
const END_MARGIN_MS = 2_000;

let isOpen = $state(false);

const attempt = new Attempt();
const demo = new DemoHistory();
/** The demo's last session, whose phases the viewer shows as events. */
const viewerHref = $derived.by(() => {
	const { last } = demo;
	if (!last?.to) return undefined;
	const endMs = Date.parse(last.to) - END_MARGIN_MS;
	return `${compareHref(SIGNALS)}&window=${endMs - Date.parse(last.from)}&at=${endMs}`;
});
</script>

<nav class="cluster gap-2" aria-label="Next steps">
	<a class="btn" href="/sensors?connect">Connect a device</a>
	<button type="button" class="btn btn-ghost" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
		<span>Take a tour</span>
		<ChevronDown size={16} class={[isOpen && "rotate-180"]} aria-hidden="true" />
	</button>
	{#if isOpen}
		<div class="cluster basis-full gap-x-5 *:touch-target *:content-center">
			{#if demoRoom}
				<button type="button" class="text-link" onclick={() => attempt.run(() => enterDemoRoom(demoRoom))}>
					Enter the demo room
				</button>
				{#if demoRoom.media_playback_enabled}
					<a class="text-link" href="{roomHref(demoRoom.id)}?panel=media">Watch together</a>
				{/if}
				{#if demoRoom.object_3d_enabled}
					<a class="text-link" href="{roomHref(demoRoom.id)}?panel=object3d">3D scene</a>
				{/if}
				{#if demoRoom.calls_enabled}
					<a class="text-link" href={screenHref(demoRoom.id)}>Start a call</a>
				{/if}
			{/if}
			{#if viewerHref}
				<a class="text-link" href={viewerHref}>Open the signal viewer</a>
			{/if}
			<a class="text-link" href="/admin/dashboard">See how the server works</a>
		</div>
	{/if}
	<Problem message={attempt.problem} class="basis-full" />
</nav>
