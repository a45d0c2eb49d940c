<script lang="ts">
import { differingConditions, isComparable, MIN_MEASURED_PERCENT } from "@sensocto/protocol";
import type { ProgressEntry } from "@sensocto/protocol/schemas";
import { changeLabels, conditionsText } from "../../features/practice/condition-texts.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { numberText } from "../../text/number-text.ts";

/** Links to the reports of a person's sessions, newest first. */
const { sessions, hrefOf }: { sessions: readonly ProgressEntry[]; hrefOf: (id: string) => string } = $props();

/** Returns why a session is not compared, or else what changed since the previous comparable one. */
function tagsOf(index: number): string[] {
	const { pacing } = sessions[index]!;
	if (pacing.source === null) return [];
	if (pacing.following?.verdict === "not_followed") return ["Pacer not followed"];
	if (pacing.measured_percent < MIN_MEASURED_PERCENT) return [`${pacing.measured_percent} % measured`];
	const previous = sessions.find((each, at) => at > index && isComparable(each.pacing));
	return previous ? differingConditions(previous.pacing, pacing).map((change) => changeLabels()[change]) : [];
}
</script>

<section class="card-surface px-4 pt-3 pb-1">
	<h2>{counted(sessions.length, "session")}</h2>
	<ul class="divide-y divide-line">
		{#each sessions as { from, id, name, pacing, results }, index (id)}
			<li>
				<a class="hstack min-h-13 gap-3 py-1.5" href={hrefOf(id)} data-testid="progress-session">
					<span class="min-w-0 flex-1 wrap-anywhere">
						<b class="font-semibold text-link">{name}</b>
						<small class="block text-muted">{dateTimeText(from)}</small>
						<small class="cluster gap-x-2 gap-y-0.5 text-muted">
							{conditionsText(pacing)}
							{#each tagsOf(index) as tag (tag)}
								<span class="tag">{tag}</span>
							{/each}
						</small>
					</span>
					{#if pacing.feedback}
						{@const onTarget = results.feedback_on_target?.value ?? null}
						{#if onTarget !== null}
							<span class="text-sm text-soft">{numberText(onTarget, 0)} % on target</span>
						{/if}
					{:else if pacing.is_resting}
						{#if results.heart_rate.value !== null}
							<span class="text-sm text-soft">{numberText(results.heart_rate.value, 0)} bpm</span>
						{/if}
					{:else if results.coherence.value !== null}
						<span class="text-sm text-soft">Coherence {numberText(results.coherence.value, 0)} %</span>
					{:else if results.breathing_rate.value !== null}
						<span class="text-sm text-soft"
							>{numberText(results.breathing_rate.value, 1)}
							breaths per minute</span
						>
					{/if}
				</a>
			</li>
		{/each}
	</ul>
</section>
