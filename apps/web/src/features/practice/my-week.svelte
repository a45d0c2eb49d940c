<script lang="ts">
import { person } from "../../stores/account/me.svelte.ts";
import { outbox } from "../outbox/outbox.svelte.ts";
import { cacheOwnCourse } from "./course.ts";
import { OwnWeek } from "./own-week.svelte.ts";
import { practisedText } from "./plan-text.ts";
import { progressHref } from "./practice-api.ts";
import WeekDays from "./week-days.svelte";

/** The card with the user's last 7 days. */
const { goal }: { goal: number | null } = $props();

const week = new OwnWeek();
const personId = $derived(person.me?.id ?? "");

// The link to Progress must also work after the connection is lost. After a failure, the earlier copy remains.
$effect(() => {
	outbox.arrivals;
	const stop = new AbortController();
	cacheOwnCourse(personId, stop.signal).catch(() => {});
	return () => stop.abort();
});
</script>

{#if week.days}
	<section class="card-surface px-4 pt-1 pb-3.5" aria-label="Last 7 days">
		<div class="hstack justify-between gap-3">
			<h2 data-testid="my-week">{practisedText(week.count, goal ?? 7)}</h2>
			<a class="grid touch-target items-center text-link" href={progressHref()}>Your progress</a>
		</div>
		<WeekDays days={week.days} />
	</section>
{/if}
