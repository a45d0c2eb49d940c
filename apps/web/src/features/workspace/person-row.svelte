<script lang="ts">
import type { Snippet } from "svelte";
import { avatarText } from "../../charts/series-color.ts";
import { word } from "../../text/word.ts";

interface Props {
	name: string;
	/** Name of a CSS variable. */
	color: string;
	isSelf: boolean;
	/** Empty entries are skipped. */
	details?: readonly string[];
	children?: Snippet;
}

const { name, color, isSelf, details = [], children }: Props = $props();
</script>

<li class="hstack touch-target gap-2.5" data-testid="person-here">
	<span
		class="avatar grid size-7.5 flex-none place-items-center rounded-full text-sm font-heading text-(--series-ink)"
		style:background="var({color})"
		aria-hidden="true"
	>
		{avatarText(name)}
	</span>
	<span class="min-w-0 flex-1 wrap-anywhere">
		{name}{isSelf ? word(" (you)") : ""}
		<small class="block text-muted">{details.filter(Boolean).join(" · ")}</small>
	</span>
	{@render children?.()}
</li>
