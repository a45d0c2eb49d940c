<script lang="ts">
import ArrowDownRight from "@lucide/svelte/icons/arrow-down-right";
import ArrowRight from "@lucide/svelte/icons/arrow-right";
import ArrowUpRight from "@lucide/svelte/icons/arrow-up-right";
import Hourglass from "@lucide/svelte/icons/hourglass";
import type { Trends } from "@sensocto/protocol/schemas";
import type { AnyMeasure } from "../../features/practice/progress-measures.ts";
import { changeText, isChange, isOld, trendHeadline, trendIn } from "../../features/practice/trend-text.ts";
import { session } from "../../stores/session.svelte.ts";
import { dayText } from "../../text/date-text.ts";

/** The trend of a person's main result. */
const { trends, measure }: { trends: Trends; measure: AnyMeasure } = $props();

const LOOKS = {
	higher: { Icon: ArrowUpRight, tone: "text-ok" },
	lower: { Icon: ArrowDownRight, tone: "text-warn" },
	no_clear_change: { Icon: ArrowRight, tone: "text-muted" },
	too_few_weeks: { Icon: Hourglass, tone: "text-muted" },
};

const trend = $derived(trendIn(trends, measure)!);
const { Icon, tone } = $derived(LOOKS[trend.verdict]);
/** A higher heart rate or breathing rate is neither good nor bad. */
const color = $derived(isChange(trend) && measure.key !== "coherence" ? "text-strong" : tone);
</script>

<span class="hstack gap-2.5" data-testid="trend-{measure.key}">
	<Icon size={20} class="flex-none {color}" aria-hidden="true" />
	<span class="min-w-0">
		<span class={[color, isChange(trend) && "font-semibold"]}>{trendHeadline(trend, measure)[0]}</span>
		{#if isChange(trend)}
			<small class="block text-caption">{changeText(trend, measure)}</small>
		{/if}
		{#if isOld(trends.to, session.calendarNow())}
			<small class="block text-caption">As of {dayText(trends.to)}</small>
		{/if}
	</span>
</span>
