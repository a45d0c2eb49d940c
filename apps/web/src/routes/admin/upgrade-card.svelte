<script lang="ts">
import { phraseText } from "@sensocto/protocol";
import type { ReportedChange } from "@sensocto/protocol/schemas";
import { adminApi } from "../../api/admin-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { resourceHref } from "../../api/resource-api.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";

const attempt = new Attempt();
let changes = $state<ReportedChange[]>([]);
$effect(() => {
	// The page reports a server that does not respond.
	adminApi.upgradeReport().then(
		(report) => (changes = report),
		() => {},
	);
});

const showMore = ({ entries, kind }: ReportedChange): Promise<void> =>
	attempt.run(async () => {
		const offset = entries.length;
		const next = (await adminApi.upgradeReport(offset)).find((each) => each.kind === kind)?.entries ?? [];
		entries.splice(offset, next.length, ...next);
	});

const markDone = ({ kind }: ReportedChange): Promise<void> =>
	attempt.run(
		async () => {
			await adminApi.markUpgradeDone(kind);
			changes = changes.filter((each) => each.kind !== kind);
		},
		{
			question: {
				title: "Mark this change as done?",
				loss: "Its list of affected items is permanently deleted.",
				action: "Delete this list",
			},
		},
	);
</script>

{#if changes.length > 0}
	<section class="card-surface col-span-full" aria-labelledby="upgrade-title" data-testid="upgrade-card">
		<header>
			<h2 id="upgrade-title">Upgrade report</h2>
		</header>
		<Problem message={attempt.problem} />
		{#each changes as change (change.kind)}
			{@const [summary, step] = change.phrases.map((each) => phraseText(each, word))}
			<article class="vstack gap-2 border-t border-line pt-2.5" aria-label={summary}>
				<p class="font-semibold">{summary}</p>
				<p>{step}</p>
				<ul class="grid max-h-56 gap-1 overflow-y-auto wrap-anywhere">
					{#each change.entries as { attribute_id, detail, sensor_id, setting, threshold_id, token_id }}
						<li class="flex flex-wrap gap-x-3">
							{#if sensor_id !== null}
								<a class="link" href={sensorHref(sensor_id)}>{sensor_id}</a>
							{/if}
							{#if (setting ?? attribute_id) !== null}
								<span>{setting ?? attribute_id}</span>
							{/if}
							{#if threshold_id !== null}
								<a class="link" href={resourceHref("thresholds", threshold_id)}>Alarm</a>
							{/if}
							{#if token_id !== null}
								<a class="link" href={resourceHref("tokens", token_id)}>Access token</a>
							{/if}
							{#if detail !== null}
								<span class="text-soft">{detail}</span>
							{/if}
						</li>
					{/each}
				</ul>
				<div class="hstack flex-wrap gap-2">
					{#if change.entries.length < change.count}
						<span class="note">{change.entries.length} of {change.count}</span>
						<button type="button" class="btn btn-sm" onclick={() => showMore(change)}>Show more</button>
					{/if}
					<button type="button" class="btn btn-sm" onclick={() => markDone(change)}>Mark as done</button>
				</div>
			</article>
		{/each}
	</section>
{/if}
