<script lang="ts">
import { SERIES_COLORS } from "@sensocto/protocol";
import { word } from "../../../text/word.ts";

/** The selected colour as `#rrggbb`, or null for the default. */
let { color = $bindable() }: { color: string | null } = $props();

const NAMES = ["blue", "orange", "teal", "pink", "violet", "green", "cyan", "yellow", "coral", "grey"];
</script>

<fieldset class="cluster gap-2">
	<legend class="mb-1">Colour</legend>
	<label class="hstack gap-1.5 min-h-7.5 mr-1">
		<input
			type="radio"
			name="color"
			aria-label="Default colour"
			checked={color === null}
			onchange={() => (color = null)}
		>
		Default
	</label>
	{#each SERIES_COLORS as value, index (value)}
		<input
			type="radio"
			class="swatch"
			name="color"
			aria-label={word(NAMES[index]!)}
			title={word(NAMES[index]!)}
			style:--own="var(--s{index + 1})"
			checked={color === value}
			onchange={() => (color = value)}
		>
	{/each}
</fieldset>

<style>
.swatch {
	appearance: none;
	width: 26px;
	height: 26px;
	border-radius: 50%;
	background: var(--own);
	cursor: pointer;
}

.swatch:checked {
	box-shadow:
		0 0 0 2px var(--surface-1),
		0 0 0 4px var(--text-0);
}

@media (pointer: coarse) {
	.swatch {
		width: 34px;
		height: 34px;
	}
}
</style>
