<script lang="ts">
import CircleCheck from "@lucide/svelte/icons/circle-check";
import CircleX from "@lucide/svelte/icons/circle-x";
import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
import type { SignalQuality } from "../../../stores/source-quality.ts";
import { word } from "../../../text/word.ts";
import type { SourceId } from "../sensing.ts";
import { SOURCE_DISPLAYS } from "../source-display.ts";

/** A signal's quality as a symbol, a colour and a text. With `source`, the text also names the signal. */
const { quality, source }: { quality: SignalQuality; source?: SourceId } = $props();

const DISPLAYS = {
	good: { icon: CircleCheck, token: "--ok", label: "Good signal" },
	weak: { icon: TriangleAlert, token: "--warn", label: "Weak signal" },
	none: { icon: CircleX, token: "--warn", label: "No signal" },
} as const;

const display = $derived(DISPLAYS[quality]);
</script>

<span class="hstack gap-[0.35em] font-semibold" style:color="var({display.token})" data-quality={quality}>
	<display.icon class="size-[1.15em] flex-none" aria-hidden="true" />
	{#if source}
		{word(SOURCE_DISPLAYS[source].title)}:
	{/if}
	{word(display.label)}
</span>
