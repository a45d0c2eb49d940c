<script lang="ts">
import X from "@lucide/svelte/icons/x";
import type { Annotation } from "@sensocto/protocol";
import { readAnnotatedSensors } from "../../../api/annotation-api.ts";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { timeRangeHref } from "../../../charts/compare/time-range-href.ts";
import { momentText } from "../../../charts/trend/time-text.ts";
import { person as self } from "../../../stores/account/me.svelte.ts";
import { MEMORY_MS, viewClock } from "../../../stores/clock/view-clock.svelte.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import { momentHref } from "../../../stores/navigation/route-match.ts";
import { router } from "../../../stores/navigation/router.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import type { RoomSession } from "../room-session.svelte.ts";

/** `now`: server time in ms. */
const { live, mayChange, now }: { live: RoomSession; mayChange: boolean; now: number } = $props();

/** Time shown before and after an annotation, in ms. */
const AROUND_MS = 30_000;

/** Annotations are paginated because a thousand rows are slow on a phone. */
const PAGE_SIZE = 50;

let listed = $state(PAGE_SIZE);
/** The annotation that was selected last, if it has no signals to open. */
let withoutSignals = $state<string>();
const attempt = new Attempt();
const { isSaved, storageState } = $derived(live.annotations);
const newest = $derived([...live.annotations.values()].toSorted((a, b) => b.at - a.at));

/** Freezes all plots with the given time in the centre. */
const show = (at: number): void => viewClock.seek(at + viewClock.windowMs / 2);

/** Opens the signals of a time that is too old for the plots here. */
async function compare(id: string, at: number): Promise<void> {
	const ids = live.isLobby
		? live.sensors.map(({ sensor_id }) => sensor_id)
		: await readAnnotatedSensors(live.room?.id ?? "", at);
	const sensors = ids.filter((sensorId) => directory.get(sensorId)?.attributes.length);
	withoutSignals = sensors.length === 0 ? id : undefined;
	if (sensors.length === 0) return;
	const from = new Date(at - AROUND_MS).toISOString();
	const to = new Date(Math.min(now, at + AROUND_MS)).toISOString();
	router.navigate(timeRangeHref({ from, to, sensors }, (sensorId) => directory.get(sensorId), now));
}

const remove = (id: string) => attempt.run(() => live.annotations.remove(id));
</script>

{#snippet words(
	data: Annotation["data"],
	at: number,
	author: string,
)}
	{data.text ?? (data.until ? "Time range" : "Annotation")}
	<small>{momentText(at, now)} · {author}</small>
{/snippet}

{#if newest.length > 0 || isSaved === false}
	<section class="card-surface grid gap-2 px-4 py-3.5" aria-label="Annotations">
		<header class="flex flex-wrap items-baseline justify-between gap-x-3">
			<h2>Annotations</h2>
			{#if isSaved !== undefined}
				<small data-testid="marks-saved">
					{#if isSaved}
						Saved
					{:else if !session.announced || storageState === "writing"}
						Saving
					{:else if storageState === "stored"}
						Saved on this device until the server is reachable
					{:else}
						<span class="text-warn">Not saved yet. Keep this page open until the server is reachable.</span>
					{/if}
				</small>
			{/if}
		</header>
		<ul class="max-h-65 overflow-y-auto">
			{#each newest.slice(0, listed) as { id, at, author, data, sensor_id, audience } (id)}
				{@const isOld = now - at > MEMORY_MS}
				<li class="hstack" data-testid="marked">
					{#if isOld && sensor_id !== null}
						<a class="moment" href={momentHref(sensor_id, at, now)}>{@render words(data, at, author.name)}</a>
					{:else}
						<button
							type="button"
							class="moment"
							onclick={() => (isOld ? attempt.run(() => compare(id, at)) : show(at))}
						>
							{@render words(data, at, author.name)}
						</button>
					{/if}
					{#if audience}
						<small>{audience === "hosts" ? "Hosts only" : "Only me"}</small>
					{/if}
					{#if author.id === self.me?.id || mayChange}
						<button
							type="button"
							aria-label="Remove {data.text ?? "this annotation"}"
							onclick={() => remove(id)}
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
	</section>
{/if}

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
