<script lang="ts">
import type { Snippet } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import Problem from "../../ui/problem.svelte";

interface Props {
	title: string;
	/** Label of the submit button. */
	action: string;
	/** Called on submit. A thrown error is displayed. */
	send: () => Promise<unknown>;
	/** Whether the form cannot be submitted yet. */
	isLoading?: boolean;
	children?: Snippet;
	/** Rendered below the button. */
	foot?: Snippet;
	/** Rendered below the form, for alternative sign-in methods. */
	after?: Snippet;
}

const { title, action, send, isLoading = false, children, foot, after }: Props = $props();

const attempt = new Attempt();
</script>

<svelte:head><title>{title} · Sensocto</title></svelte:head>

<div class="gate">
	<form class="card-surface" onsubmit={() => attempt.run(send)}>
		<h1 class="wrap-anywhere">{title}</h1>
		{@render children?.()}
		<Problem message={attempt.problem} />
		<button type="submit" class="btn btn-primary" disabled={isLoading} data-testid="send">
			{action}
		</button>
		{@render foot?.()}
	</form>
	{@render after?.()}
</div>

<style>
.gate {
	display: grid;
	justify-items: center;
	align-content: center;
	gap: 16px;
	min-height: 90dvh;
	padding: 16px;
}

form {
	display: grid;
	gap: 12px;
	width: min(100%, 420px);
	padding: 24px;
}

form :global(label) {
	display: grid;
	gap: 4px;
}

form :global(.input) {
	width: 100%;
	min-height: var(--touch);
}

form :global(.btn) {
	min-height: var(--touch);
}

form :global(p) {
	color: var(--text-1);
	overflow-wrap: anywhere;
}

form :global(a:not(.btn)) {
	color: var(--accent-text);
}
</style>
