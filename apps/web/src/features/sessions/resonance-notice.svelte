<script lang="ts">
import type { SessionProgress } from "@sensocto/protocol/schemas";
import { onDestroy, untrack } from "svelte";
import DizzinessNotice, { dismissNotice } from "./dizziness-notice.svelte";

/** The advice for a person's first resonance test. It stays for one phase, which is usually the warm-up. */
const { guided }: { guided: SessionProgress } = $props();

const firstPhase = untrack(() => guided.phases.length);

onDestroy(() => dismissNotice("resonance"));
</script>

{#if guided.phases.length === firstPhase}
	<div class="py-1 text-left text-wrap"><DizzinessNotice occasion="resonance" /></div>
{/if}
