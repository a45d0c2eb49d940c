<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { type LiveLink, liveLinkApi } from "../../api/live-link-api.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";
import { laneName, openedText } from "./link-text.ts";

interface Props {
	links: readonly LiveLink[];
	/** Whether each link names its view and its lanes. */
	namesViews?: boolean;
	reload: () => Promise<void>;
}

const { links, namesViews = false, reload }: Props = $props();

const attempt = new Attempt();

const namesOf = ({ lanes }: LiveLink, ...states: string[]): string =>
	[...new Set(lanes.filter(({ state }) => states.includes(state)).map(laneName))].join(", ");

const revoke = (link: LiveLink): Promise<void> =>
	attempt.run(() => liveLinkApi.revoke(link).then(reload), {
		question: {
			title: `Revoke this link to “${link.view_name}”?`,
			loss: "It stops working for everyone who has it, also in frames and on wall displays.",
			action: word("Revoke"),
		},
	});

const resume = (link: LiveLink): Promise<void> => attempt.run(() => liveLinkApi.resume(link).then(reload));
</script>

<div class="grid gap-3">
	{#each links as link (link.id)}
		{@const waiting = namesOf(link, "suspended", "unconfirmed")}
		{@const shown = namesOf(link, "shown")}
		<div class="flex flex-wrap items-center gap-x-3 gap-y-1.5" data-testid="live-link">
			<div class="grid flex-1 basis-48 min-w-0 wrap-anywhere">
				{#if namesViews}
					<a class="text-link" href="/views/{link.view_id}">{link.view_name}</a>
					{#if shown}
						<span class="text-caption">Shows {shown}</span>
					{/if}
				{:else}
					<span>Created {dateTimeText(link.created_at)}</span>
				{/if}
				<span class="text-caption">
					{link.expires_at === null ? "Never expires" : `Expires ${dateTimeText(link.expires_at)}`}
					· {openedText(link)}
				</span>
				{#if waiting}
					<span class="text-warn text-sm">Suspended after a stop or a change: {waiting}</span>
				{/if}
			</div>
			{#if waiting}
				<button type="button" class="btn btn-sm" onclick={() => resume(link)}>Show again</button>
			{/if}
			<button type="button" class="btn btn-sm" onclick={() => revoke(link)}>Revoke</button>
		</div>
	{/each}
	<Problem message={attempt.problem} />
</div>
