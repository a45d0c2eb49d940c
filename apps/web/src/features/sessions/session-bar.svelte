<script lang="ts">
import X from "@lucide/svelte/icons/x";
import { reportHref, screenHref, sessionApi } from "../../api/session-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { controlAttempt } from "../../stores/control-attempt.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import OnDemand from "../../ui/on-demand.svelte";
import Problem from "../../ui/problem.svelte";
import StorageNotice from "../recordings/storage-notice.svelte";
import type { RoomSession } from "../rooms/room-session.svelte.ts";
import { phaseProgress, phaseTimeText } from "./follow-phases.svelte.ts";
import HostControls from "./host-controls.svelte";
import SessionWearers from "./session-wearers.svelte";

/** Shows the room's running session, and afterwards a link to its report. A practice opens its report by itself. */
const { live, isOnStage = false }: { live: RoomSession; isOnStage?: boolean } = $props();

const { guided, lastGuidedId } = $derived(live);
const asking = controlAttempt();
let dismissedId = $state<string>();
const now = $derived(pulse.poll(() => session.serverNow()));
const wantsPause = $derived(guided?.pauses.some(({ user_id }) => user_id === person.me?.id) === true);
</script>

{#if guided}
	{@const progress = phaseProgress(guided, now)}
	<section
		class="cluster justify-center gap-x-4 gap-y-1.5 border-y border-line bg-surface-1 px-4 py-1.5 phone:px-3"
		aria-label="Session"
		data-testid="session-bar"
	>
		<div class="cluster min-w-0 flex-[1_1_110px] gap-x-3">
			<div role="status">
				<h2 class="text-xl wrap-anywhere" data-testid="phase">{guided.phases.at(-1)!.name}</h2>
			</div>
			<span class="whitespace-nowrap text-soft" role="timer">{phaseTimeText(guided, now)}</span>
			<b class="text-warn" role="status">{guided.paused_at === null ? "" : "Paused"}</b>
			{#if progress !== undefined}
				<progress
					class="progress progress-primary my-1 h-1 w-48 phone:w-full"
					aria-label="Phase {guided.phases.length} of {guided.plan.length}"
					value={progress}
				></progress>
			{/if}
		</div>
		{#if !isOnStage}
			<a class="btn btn-sm btn-primary" href={screenHref(guided.room_id)}>Join session</a>
		{/if}
		{#if live.mayChange || live.room?.is_practice}
			<HostControls
				{guided}
				controls={live.controls}
				nameOf={(id) => live.people.get(id)?.name}
				endsOnLeave={isOnStage && live.room?.is_practice === true}
			/>
			{#if !live.isOnDevice}
				<StorageNotice class="basis-full" />
			{/if}
		{:else if isOnStage && live.takesPart}
			<button
				type="button"
				class="btn btn-sm"
				class:btn-primary={wantsPause}
				onclick={() => asking.run(() => sessionApi.setPause(guided, !wantsPause))}
			>
				{wantsPause ? "I can continue" : "I need a pause"}
			</button>
			{#if wantsPause}
				<p class="basis-full text-center text-sm text-soft" role="status">
					The host can see that you need a pause.
				</p>
			{/if}
			<Problem message={asking.problem} class="basis-full" />
		{/if}
		{#if !live.room?.is_practice}
			<SessionWearers {guided} sensors={live.sensors} />
		{/if}
	</section>
{:else if lastGuidedId !== undefined && lastGuidedId !== dismissedId && !live.room?.is_practice}
	<section
		class="cluster justify-center gap-x-4 gap-y-1.5 border-y border-line bg-surface-1 px-4 py-1.5 phone:px-3"
		aria-label="Session"
		data-testid="session-bar"
	>
		<p class="flex-1" role="status">The session has ended.</p>
		<a class="btn btn-sm btn-primary" href={reportHref(lastGuidedId)}>
			{live.mayChange ? "Open report" : "Open my report"}
		</a>
		<button
			type="button"
			class="btn btn-sm btn-ghost phone:touch-square"
			aria-label="Close"
			onclick={() => (dismissedId = lastGuidedId)}
		>
			<X size={16} />
		</button>
		{#if person.me?.is_guest}
			<OnDemand load={() => import("../sign-out/keep-or-delete.svelte")}>
				{#snippet children(KeepOrDelete)}
					<KeepOrDelete class="basis-full pb-1.5" />
				{/snippet}
			</OnDemand>
		{/if}
	</section>
{/if}

<style>
/* The value changes before the default transition ends, so the page would need a new layout in every frame. */
progress::-webkit-progress-value {
	transition: none;
}

progress::-moz-progress-bar {
	transition: none;
}
</style>
