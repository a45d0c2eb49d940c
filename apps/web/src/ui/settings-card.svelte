<script lang="ts">
import type { Snippet } from "svelte";
import Problem from "./problem.svelte";

interface Props {
	title: string;
	/** Last error message. Empty if there is none. */
	problem?: string;
	children: Snippet;
}

const { title, problem = "", children }: Props = $props();
</script>

<section class="card-surface grid gap-2.5 min-w-0 p-4" aria-label={title}>
	<h2>{title}</h2>
	{@render children()}
	<Problem message={problem} />
</section>

<style>
section :global(p) {
	color: var(--text-1);
}

section :global(p a:not(.btn)) {
	text-decoration: underline;
}

section :global(ul) {
	display: grid;
	gap: 4px;
	margin: 0;
	padding: 0;
	list-style: none;
}

section :global(li) {
	display: flex;
	align-items: center;
	justify-content: space-between;
	gap: 12px;
	min-height: var(--touch);
	overflow-wrap: anywhere;
}

section :global(small) {
	display: block;
	color: var(--text-2);
}

section :global(form) {
	display: flex;
	flex-wrap: wrap;
	gap: 10px;
	align-items: end;
}

section :global(label) {
	display: grid;
	gap: 4px;
	flex: 1;
	min-width: 140px;
}

section :global(:is(.input, .btn)) {
	min-height: var(--touch);
}
</style>
