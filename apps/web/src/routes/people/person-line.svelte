<script lang="ts">
import type { HostedPerson } from "@sensocto/protocol/schemas";
import { avatarText } from "../../charts/series-color.ts";
import { feelingText } from "../../features/practice/feeling-text.ts";
import { progressHref } from "../../features/practice/practice-api.ts";
import { isOld, mainMeasure } from "../../features/practice/trend-text.ts";
import { session } from "../../stores/session.svelte.ts";
import { dateText, dayText } from "../../text/date-text.ts";
import { roundedText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import ShortName from "../../ui/short-name.svelte";
import { followingFact } from "../report/headline.ts";
import { isBehind, lastSeenAt } from "./person-summary.ts";
import type { RowSummaries } from "./row-summaries.svelte.ts";
import SharedDays from "./shared-days.svelte";
import { isWeekKnown, sharedWeek, sharedWeekText } from "./shared-week.ts";
import TrendLine from "./trend-line.svelte";

interface Props {
	person: HostedPerson;
	/** The person's colour. */
	token: string;
	/** The names of the person's rooms. Empty if the list has only one room. */
	rooms: string;
	summaries: RowSummaries;
}

/** One person's row. It is one link, so each cell must be clear without a column's heading. */
const { person, token, rooms, summaries }: Props = $props();

const { last_session: last, name } = $derived(person);
const seenAt = $derived(lastSeenAt(person));
const nowMs = session.calendarNow();
const loaded = $derived(summaries.of(person));
const summary = $derived(typeof loaded === "string" ? undefined : loaded);
const lastPaced = $derived(summary?.lastPaced);
const following = $derived(
	lastPaced && !isOld(lastPaced.from, nowMs) ? followingFact(lastPaced.pacing) : undefined,
);
const trends = $derived(summary?.trends?.[0]);
const measure = $derived(trends && mainMeasure(trends));
const isAnalysing = $derived(typeof loaded !== "string" && summary?.trends === undefined);
const minutes = $derived(Math.round(summary?.measuredMinutes ?? 0));
const origin = $derived(person.is_simulated ? word("simulated") : rooms);
</script>

<a
	class="person-columns rounded-lg px-2 py-2.5 hover:bg-surface-2"
	href={progressHref(person.id)}
	aria-busy={isAnalysing}
	data-testid="hosted-person"
>
	<span class="wide hstack min-w-0 gap-2.5">
		<span
			class="avatar initials grid size-8 flex-none text-sm"
			style:background="var({token})"
			aria-hidden="true"
		>
			{avatarText(name)}
		</span>
		<span class="min-w-0">
			<b class="block truncate font-semibold text-link"><ShortName {name} /></b>
			<small class="block truncate text-caption">{origin}</small>
			<small class="block text-xs {person.follow_up?.is_absent ? "text-warn" : "text-muted"}">
				{#if seenAt && person.follow_up?.is_absent}
					Absent since {dayText(seenAt)}
				{:else if seenAt}
					Last session {isOld(seenAt, nowMs) ? dateText(seenAt) : dayText(seenAt)}
				{:else if person.shares_practice}
					No sessions yet
				{/if}
			</small>
		</span>
	</span>
	<span>
		{#if person.shares_practice}
			<SharedDays days={sharedWeek(person, nowMs)} />
		{/if}
		<span class={isBehind(person, nowMs) ? ["font-semibold", "text-warn"] : "text-soft"}
			>{sharedWeekText(person, nowMs)}</span
		>
		{#if minutes > 0 && isWeekKnown(person, nowMs)}
			<small class="text-caption whitespace-nowrap">· {roundedText(minutes)} min</small>
		{/if}
	</span>
	<span class="text-soft">
		{#if summary?.badFeelings}
			<b class="font-semibold text-warn">Felt bad {summary.badFeelings} times in a row</b>
		{:else if summary?.feeling}
			<small class="cell-label block text-caption">Last feeling</small>
			{feelingText(summary.feeling)}
		{/if}
	</span>
	{#if measure || isAnalysing || following?.tone === "warning"}
		<span class="wide">
			{#if trends && measure}
				<TrendLine {trends} {measure} />
			{:else if isAnalysing}
				<span class="text-muted">Analysing …</span>
			{/if}
			{#if following?.tone === "warning"}
				<span class="block text-warn">{following.short}</span>
			{/if}
		</span>
	{:else if summary && last}
		<span class="wide text-muted">No comparable results</span>
	{/if}
	{#if typeof loaded === "string"}
		<span class="col-span-full text-sm text-crit">{loaded}</span>
	{/if}
</a>

<style>
@container (min-width: 801px) {
	.cell-label {
		position: absolute;
		clip-path: inset(50%);
	}
}

@media screen {
	@container (max-width: 800px) {
		.wide {
			grid-column: span 2;
		}
	}
}
</style>
