<script lang="ts" generics="T extends string">
interface Props {
	/** Accessible name of the button group. */
	label: string;
	choices: readonly { readonly value: T; readonly label: string }[];
	chosen: T;
	onchoose: (value: T) => void;
	testid: string;
}

const { choices, chosen, label, onchoose, testid }: Props = $props();
</script>

<fieldset aria-label={label}>
	{#each choices as choice (choice.value)}
		<button
			type="button"
			class="min-h-8 px-3 py-0.75 text-soft phone:touch-square"
			aria-pressed={choice.value === chosen}
			data-testid="{testid}-{choice.value}"
			onclick={() => choice.value !== chosen && onchoose(choice.value)}
		>
			{choice.label}
		</button>
	{/each}
</fieldset>

<style>
fieldset {
	min-width: 0;
	display: inline-flex;
	flex-wrap: wrap;
	border: 1px solid var(--line);
	border-radius: 10px;
	overflow: hidden;
	align-self: start;
}

button:hover {
	background: var(--surface-2);
}

button:focus-visible {
	outline-offset: -2px;
}

button[aria-pressed="true"] {
	background: var(--surface-3);
	color: var(--text-0);
	font-weight: 600;
}

@media (max-width: 760px) {
	button {
		flex: 1 0 auto;
		padding: 3px 6px;
	}
}
</style>
