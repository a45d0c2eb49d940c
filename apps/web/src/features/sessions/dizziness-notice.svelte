<script lang="ts" module>
import { person } from "../../stores/account/me.svelte.ts";
import { remember, remembered } from "../sensing/remembered.ts";

type Occasion = "practice" | "resonance";

const keyOf = (occasion: Occasion): string => `dizziness:${occasion}:${person.me?.id}`;

/** Whether this person has yet to start their first practice or test in this browser. */
export const isFirst = (occasion: Occasion): boolean => remembered(keyOf(occasion)) === "";

/** Hides the notice from now on, for this person in this browser. */
export function dismissNotice(occasion: Occasion): void {
	remember(keyOf(occasion), "seen");
}
</script>

<script lang="ts">
import Info from "@lucide/svelte/icons/info";

/** The advice before a first practice or resonance test. It needs no confirmation, so starting takes one tap. */
const { occasion }: { occasion: Occasion } = $props();
</script>

{#if isFirst(occasion)}
	<p class="flex gap-2 text-sm" data-testid="dizziness-{occasion}">
		<Info size={18} class="mt-px flex-none text-muted" aria-hidden="true" />
		Breathe gently, not deeply. If you feel dizzy, stop and breathe normally.
	</p>
{/if}
