<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { practiceApi } from "../../features/practice/practice-api.ts";
import PracticeSharing from "../../features/practice/practice-sharing.svelte";
import ProgressChart from "../../features/practice/progress-chart.svelte";
import {
	MIN_FOR_RANGE,
	measuredIn,
	type ProgressEntry,
	valuesOf,
} from "../../features/practice/progress-measures.ts";
import { roomApi } from "../../features/rooms/room-api.ts";
import { reportHref } from "../../features/sessions/session-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { numberText } from "../../text/number-text.ts";
import EmptyState from "../../ui/empty-state.svelte";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";

/** Number of sessions per request. */
const PAGE = 30;

const personId = $derived(router.query.get("person") ?? undefined);
const isOwn = $derived(personId === undefined || personId === person.me?.id);
const attempt = new Attempt();
const rooms = new Loaded(roomApi.mine());
/** Newest first. */
let sessions = $state.raw<readonly ProgressEntry[]>([]);
let isComplete = $state(false);

const entries = $derived(sessions.toReversed());
const measures = $derived(measuredIn(entries));
const otherRooms = $derived(
	person.me?.restricted_to ? [] : (rooms.value ?? []).filter(({ my_role }) => my_role !== "owner"),
);

/** Shows each page as it arrives, because the server analyses every session on request. */
async function load(who: string | undefined, signal: AbortSignal): Promise<void> {
	let found: readonly ProgressEntry[] = [];
	sessions = found;
	isComplete = false;
	for (let hasMore = true; hasMore; ) {
		const page = await practiceApi.progress({ person: who, before: found.at(-1)?.from, limit: PAGE });
		if (signal.aborted) return;
		found = [...found, ...page.sessions];
		sessions = found;
		hasMore = page.has_more;
	}
	isComplete = true;
}

$effect(() => {
	const stop = new AbortController();
	const who = personId;
	void attempt.run(() => load(who, stop.signal));
	return () => stop.abort();
});

const hrefOf = (id: string): string =>
	isOwn ? reportHref(id) : `${reportHref(id)}?person=${encodeURIComponent(personId!)}`;
</script>

<PageHeader
	title={isOwn ? "Your progress" : sessions[0] ? `Progress of ${sessions[0].person_name}` : "Progress"}
	sub={isComplete && sessions.length > 0 ? counted(sessions.length, "session") : ""}
/>

<div class="page vstack max-w-240 gap-3.5">
	{#if !isComplete}
		<Loading problem={attempt.problem}>Analysing …</Loading>
	{:else if sessions.length === 0}
		<EmptyState title="No results yet">
			Results appear after a session with paced breathing in which the pulse or breathing was measured.
			{#snippet actions()}
				<a class="btn btn-primary" href="/">Home</a>
			{/snippet}
		</EmptyState>
	{/if}
	{#if measures.length > 0}
		<div class="grid grid-cols-2 gap-3.5 phone:grid-cols-1">
			{#each measures as measure (measure.key)}
				{@const latest = valuesOf(sessions, measure.key)[0]!}
				<section class="card-surface px-4 py-3 first:col-span-full first:[--chart-height:150px]">
					<div class="flex items-baseline justify-between gap-3">
						<h2>{measure.title}</h2>
						<p class="text-sm text-soft">
							Latest: <b class="text-lg font-semibold text-strong">{numberText(latest, measure.digits)}</b>
							{measure.unit}
						</p>
					</div>
					<ProgressChart {entries} {measure} />
				</section>
			{/each}
		</div>
		<p class="text-sm text-soft">
			Each dot is the paced breathing of one session.
			{sessions.length < MIN_FOR_RANGE
				? `The usual range appears after ${MIN_FOR_RANGE} sessions.`
				: "About two in three sessions lie within the usual range."}
			Values change with sleep, posture, time of day and the sensor. They describe the signal, and are no
			measure of health.
		</p>
	{/if}
	{#if isOwn && otherRooms.length > 0}
		<section class="card-surface px-4 pt-3 pb-1.5">
			<h2>Who sees your practice</h2>
			<p class="text-sm text-soft">
				If you share it, a room's hosts see the results and signals of your past and future practice, but
				never live. You can stop at any time.
			</p>
			{#each otherRooms as room (room.id)}
				<PracticeSharing {room} />
			{/each}
		</section>
	{/if}
	{#if sessions.length > 0}
		<section class="card-surface px-4 pt-3 pb-1">
			<h2>Reports</h2>
			<ul class="divide-y divide-line">
				{#each sessions as { from, id, name, results } (id)}
					<li>
						<a class="hstack min-h-13 gap-3 py-1.5" href={hrefOf(id)} data-testid="progress-session">
							<span class="min-w-0 flex-1 wrap-anywhere">
								<b class="font-semibold text-link">{name}</b>
								<small class="block text-muted">{dateTimeText(from)}</small>
							</span>
							{#if results.coherence.value !== null}
								<span class="text-sm text-soft">Coherence {numberText(results.coherence.value, 0)} %</span>
							{/if}
						</a>
					</li>
				{/each}
			</ul>
		</section>
	{/if}
</div>
