<script lang="ts">
import Angry from "@lucide/svelte/icons/face-angry";
import Grinning from "@lucide/svelte/icons/face-grinning";
import Neutral from "@lucide/svelte/icons/face-neutral";
import Frowning from "@lucide/svelte/icons/face-slightly-frowning";
import Smiling from "@lucide/svelte/icons/face-slightly-smiling";
import { isHostOf, myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { feelingText } from "./feeling-text.ts";
import { practiceStopOf } from "./practice-stop.ts";

/** Asks how the user feels, on a scale of five, and says who sees the answer. */
const { value, onchoice }: { value: number | undefined; onchoice: (value: number) => void } = $props();

const FACES = [Angry, Frowning, Neutral, Smiling, Grinning];
const labelId = $props.id();

function readersText(): string {
	const rooms = myRooms.all;
	if (rooms?.some((room) => room.shares_practice && practiceStopOf(room) === undefined))
		return "Your host sees your answers.";
	if (rooms?.every(isHostOf)) return "Your answers are stored with your practice.";
	return "Your host sees your answers if you share your practice.";
}
</script>

<fieldset
	class="vstack min-w-0 justify-items-center gap-1 text-center print:hidden"
	aria-labelledby={labelId}
	data-testid="feeling"
>
	<p class="cluster justify-center gap-x-2">
		<span id={labelId} class="font-semibold">How do you feel?</span>
		{#if value}
			<span class="text-soft">{feelingText(value)}</span>
		{/if}
	</p>
	<div class="flex w-full max-w-72 justify-between">
		{#each FACES as Face, index (index)}
			<button
				type="button"
				class="grid size-11 cursor-pointer place-items-center rounded-full text-soft aria-pressed:bg-primary aria-pressed:text-primary-content"
				aria-label={feelingText(index + 1)}
				title={feelingText(index + 1)}
				aria-pressed={value === index + 1}
				onclick={() => onchoice(index + 1)}
			>
				<Face size={32} strokeWidth={1.4} aria-hidden="true" />
			</button>
		{/each}
	</div>
	<div class="text-caption">
		<p>{readersText()}</p>
		<p>No one watches them for emergencies.</p>
	</div>
</fieldset>
