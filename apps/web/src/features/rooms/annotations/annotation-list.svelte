<script lang="ts">
import X from "@lucide/svelte/icons/x";
import type { Annotation } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { momentText } from "../../../charts/trend/time-text.ts";
import { authorText } from "../../../text/author-text.ts";
import Problem from "../../../ui/problem.svelte";

interface Props {
	annotations: readonly Annotation[];
	/** Server time in ms. */
	now: number;
	mayRemove: (annotation: Annotation) => boolean;
	remove: (id: string) => Promise<unknown>;
	/** Returns the page that shows an annotation's signals, if there is one. */
	hrefOf?: (annotation: Annotation) => string | undefined;
	/** Shows the signals of any other annotation. Absent on a page without signals. */
	select?: (annotation: Annotation) => void;
	/** Id of the selected annotation, if it has no signals to open. */
	withoutSignals?: string | undefined;
}

const { annotations, now, mayRemove, remove, hrefOf, select, withoutSignals }: Props = $props();

/** Annotations are paginated because a thousand rows are slow on a phone. */
const PAGE_SIZE = 50;

const attempt = new Attempt();
let listed = $state(PAGE_SIZE);
const newest = $derived(annotations.toSorted((a, b) => b.at - a.at));

const askToRemove = ({ data, id }: Annotation) =>
	attempt.run(() => remove(id), {
		question: {
			title: data.text ? `Remove “${data.text}”?` : "Remove this annotation?",
			loss: "The annotation is deleted for everyone, and cannot be restored.",
			action: "Remove",
		},
	});
</script>

{#snippet words(data: Annotation["data"], at: number, author: string)}
	{data.text ?? (data.until ? "Time range" : "Annotation")}
	<small>{momentText(at, now)} · {author}</small>
{/snippet}

<ul class="max-h-65 overflow-y-auto">
	{#each newest.slice(0, listed) as annotation (annotation.id)}
		{@const { id, at, author, data, audience } = annotation}
		{@const href = hrefOf?.(annotation)}
		<li class="hstack" data-testid="marked">
			{#if href}
				<a class="moment" {href}>{@render words(data, at, authorText(author))}</a>
			{:else if select === undefined}
				<p class="moment">{@render words(data, at, authorText(author))}</p>
			{:else}
				<button type="button" class="moment" onclick={() => select(annotation)}>
					{@render words(data, at, authorText(author))}
				</button>
			{/if}
			{#if audience}
				<small>{audience === "hosts" ? "Hosts only" : "Only me"}</small>
			{/if}
			{#if mayRemove(annotation)}
				<button
					type="button"
					aria-label="Remove {data.text ?? "this annotation"}"
					onclick={() => askToRemove(annotation)}
				>
					<X size={15} />
				</button>
			{/if}
		</li>
		{#if withoutSignals === id}
			<li class="hstack"><small role="alert">No signals from that time are shared with you.</small></li>
		{/if}
	{/each}
	{#if newest.length > listed}
		<li class="hstack">
			<button type="button" onclick={() => (listed += PAGE_SIZE)}>Show earlier annotations</button>
		</li>
	{/if}
</ul>
<Problem message={attempt.problem} />

<style>
button {
	display: grid;
	place-items: center;
	min-width: var(--touch);
	min-height: var(--touch);
	color: var(--text-1);
}

.moment {
	display: grid;
	flex: 1;
	min-height: var(--touch);
	align-content: center;
	justify-items: start;
	text-align: left;
	overflow-wrap: anywhere;
	color: var(--text-0);
}

small {
	color: var(--text-2);
}
</style>
