<script lang="ts">
import ChartLine from "@lucide/svelte/icons/chart-line";
import Cpu from "@lucide/svelte/icons/cpu";
import DoorOpen from "@lucide/svelte/icons/door-open";
import Network from "@lucide/svelte/icons/network";
import type { RoomView } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { DEMO_SENSOR_ID } from "../../api/demo-names.ts";
import { compareHref } from "../../charts/compare/compare-query.ts";
import { DemoHistory } from "../../features/practice/demo-history.svelte.ts";
import { roomHref } from "../../features/rooms/room-api.ts";
import { screenHref } from "../../features/sessions/session-api.ts";
import Problem from "../../ui/problem.svelte";
import { enterDemoRoom } from "./enter-demo-room.ts";

const { demoRoom }: { demoRoom: RoomView | undefined } = $props();

const SIGNALS = ["respiration", "heartrate", "rr"].map((attributeId) => ({
	sensorId: DEMO_SENSOR_ID,
	attributeId,
}));

/** The lanes show the values at the right edge, which must therefore lie before the last beat. */
const END_MARGIN_MS = 2_000;

const attempt = new Attempt();
const demo = new DemoHistory();
/** The demo's last session, whose phases the viewer shows as events. */
const recordingHref = $derived.by(() => {
	const { last } = demo;
	if (!last?.to) return "/recordings";
	const endMs = Date.parse(last.to) - END_MARGIN_MS;
	return `${compareHref(SIGNALS)}&window=${endMs - Date.parse(last.from)}&at=${endMs}`;
});
</script>

<nav aria-label="Next steps">
	<div
		class="flex flex-wrap gap-2 *:h-auto *:flex-1 *:basis-36 *:touch-target *:px-2.5 *:py-1 *:text-left [&_svg]:flex-none [&_svg]:text-link"
	>
		<a class="btn" href="/sensors?connect"><Cpu size={18} /><span>Connect a device</span></a>
		<a class="btn" href={recordingHref}><ChartLine size={18} /><span>Open a recording</span></a>
		{#if demoRoom}
			<button type="button" class="btn" onclick={() => attempt.run(() => enterDemoRoom(demoRoom))}>
				<DoorOpen size={18} /><span>Enter the demo room</span>
			</button>
		{/if}
		<a class="btn" href="/admin/dashboard"><Network size={18} /><span>See how the server works</span></a>
	</div>
	{#if demoRoom}
		<p class="cluster -mb-2 gap-x-4 *:touch-target *:content-center">
			{#if demoRoom.media_playback_enabled}
				<a class="text-link" href="{roomHref(demoRoom.id)}?panel=media">Watch together</a>
			{/if}
			{#if demoRoom.object_3d_enabled}
				<a class="text-link" href="{roomHref(demoRoom.id)}?panel=object3d">3D scene</a>
			{/if}
			{#if demoRoom.calls_enabled}
				<a class="text-link" href={screenHref(demoRoom.id)}>Start a call</a>
			{/if}
		</p>
	{/if}
	<Problem message={attempt.problem} />
</nav>
