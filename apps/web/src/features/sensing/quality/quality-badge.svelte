<script lang="ts">
import CircleCheck from "@lucide/svelte/icons/circle-check";
import CirclePause from "@lucide/svelte/icons/circle-pause";
import CircleX from "@lucide/svelte/icons/circle-x";
import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
import type { SignalQuality, SourceReason } from "../../../stores/source-quality.ts";
import { word } from "../../../text/word.ts";
import type { SourceId } from "../sensing.ts";
import { SOURCE_DISPLAYS } from "../source-display.ts";
import { REASON_TEXTS } from "./reason-texts.ts";

interface Props {
	quality: SignalQuality;
	/** Replaces the quality's text. */
	reason?: SourceReason | undefined;
	source?: SourceId | undefined;
}

/** A signal's state as a symbol, a colour and a text. With `source`, the text also names the signal. */
const { quality, reason, source }: Props = $props();

const DISPLAYS = {
	good: { icon: CircleCheck, token: "--ok", label: "Good signal" },
	weak: { icon: TriangleAlert, token: "--warn", label: "Weak signal" },
	none: { icon: CircleX, token: "--warn", label: "No signal" },
} as const;

const display = $derived.by(() => {
	if (reason === undefined) return DISPLAYS[quality];
	const { label } = REASON_TEXTS[reason];
	const isIntended = reason === "paused" || reason === "ended";
	return isIntended ? { icon: CirclePause, token: "--text-1", label } : { ...DISPLAYS.weak, label };
});
</script>

<span class="hstack gap-[0.35em] font-semibold" style:color="var({display.token})" data-quality={quality}>
	<display.icon class="size-[1.15em] flex-none" aria-hidden="true" />
	{#if source}
		{word(SOURCE_DISPLAYS[source].title)}:
	{/if}
	{word(display.label)}
</span>
