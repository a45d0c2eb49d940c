<script lang="ts">
import type { Trends } from "@sensocto/protocol/schemas";
import { session } from "../../stores/session.svelte.ts";
import { dateText } from "../../text/date-text.ts";
import type { AnyMeasure } from "./progress-measures.ts";
import { isChange, isOld, trendIn, trendText } from "./trend-text.ts";

/** The sentence that says whether a measure has changed. It is the same on every page. The measure must have a trend. */
const { trends, measure }: { trends: Trends; measure: AnyMeasure } = $props();

const trend = $derived(trendIn(trends, measure)!);
const [verdict, values] = $derived(trendText(trend, measure));
const isCurrent = $derived(!isOld(trends.to, session.calendarNow()));
</script>

<span class="block text-sm text-soft" data-testid="trend-{measure.key}">
	<b class="font-semibold" class:text-strong={isChange(trend) && isCurrent}>{verdict}:</b>
	{values}
	{#if !isCurrent}
		<span class="text-warn">Last comparable session: {dateText(trends.to)}.</span>
	{/if}
</span>
