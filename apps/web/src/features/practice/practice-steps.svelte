<script lang="ts">
import type { Snippet } from "svelte";
import { awakeScreen } from "../../ui/awake-screen.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { outbox } from "../outbox/outbox.svelte.ts";
import FeelingScale from "./feeling-scale.svelte";
import type { PracticeStart } from "./practice-start.svelte.ts";
import SignalWait from "./signal-wait.svelte";
import WaitingPractice from "./waiting-practice.svelte";

/** Shows the choices for a practice, and replaces them while the practice waits for a signal. */
const { children, starter }: { starter: PracticeStart; children: Snippet } = $props();

const space = new Loaded(outbox.hasSpace());
</script>

{#if space.value === false}
	<p class="text-sm text-warn" role="status" data-testid="no-storage">
		This browser's storage is full or blocked. A practice is lost if you close the page before it is sent.
	</p>
{/if}
{#if awakeScreen.isIneffective}
	<p class="text-sm text-warn" role="status">{awakeScreen.problem}</p>
{/if}
{#if starter.isWaitingForSignal}
	<SignalWait start={starter.start} cancel={starter.cancel}>
		<FeelingScale
			value={starter.feeling}
			onchoice={(value) => (starter.feeling = value === starter.feeling ? undefined : value)}
		/>
	</SignalWait>
{:else}
	{@render children()}
	<WaitingPractice />
{/if}
<Problem message={starter.problem} />
