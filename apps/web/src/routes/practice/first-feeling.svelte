<script lang="ts">
import { onMount } from "svelte";
import type { PracticeRecorder } from "../../features/outbox/practice-recorder.ts";
import FeelingScale from "../../features/practice/feeling-scale.svelte";

/** Asks for the feeling during the first breaths of a practice that had no signal to wait for. */
const { recorder }: { recorder: PracticeRecorder } = $props();

/** A later answer would not be the feeling before the practice, in ms. */
const ASKING_MS = 20_000;

let value = $state<number>();
let isOver = $state(false);

onMount(() => {
	const timer = setTimeout(() => (isOver = true), ASKING_MS);
	return () => clearTimeout(timer);
});

function choose(chosen: number): void {
	value = chosen === value ? undefined : chosen;
	recorder.setFeelingBefore(value);
}
</script>

<!-- The question keeps its space, so that the pacer does not jump. -->
<div class="mx-auto max-w-100 px-4" class:invisible={isOver}><FeelingScale {value} onchoice={choose} /></div>
