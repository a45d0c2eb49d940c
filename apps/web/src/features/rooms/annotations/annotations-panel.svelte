<script lang="ts">
import { readAnnotatedSensors } from "../../../api/annotation-api.ts";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { timeRangeHref } from "../../../charts/compare/time-range-href.ts";
import { person as self } from "../../../stores/account/me.svelte.ts";
import { MEMORY_MS, viewClock } from "../../../stores/clock/view-clock.svelte.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import { momentHref } from "../../../stores/navigation/moment-href.ts";
import { router } from "../../../stores/navigation/router.svelte.ts";
import { readSensor } from "../../../stores/past-sensor.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import type { RoomSession } from "../room-session.svelte.ts";
import AnnotationList from "./annotation-list.svelte";

/** `now`: server time in ms. */
const { live, mayChange, now }: { live: RoomSession; mayChange: boolean; now: number } = $props();

/** Time shown before and after an annotation, in ms. */
const AROUND_MS = 30_000;

/** The annotation that was selected last, if it has no signals to open. */
let withoutSignals = $state<string>();
const attempt = new Attempt();
const { isSaved, storageState } = $derived(live.annotations);
const annotations = $derived([...live.annotations.values()]);
const isOld = (at: number): boolean => now - at > MEMORY_MS;
const isOwn = (sensorId: string | null): boolean =>
	sensorId !== null && self.me !== undefined && directory.get(sensorId)?.owner_id === self.me.id;

/** Freezes all plots with the given time in the centre. */
const show = (at: number): void => viewClock.seek(at + viewClock.windowMs / 2);

/** Opens the signals of a time that is too old for the plots here. */
async function compare(id: string, at: number): Promise<void> {
	const ids = live.isLobby
		? live.sensors.map(({ sensor_id }) => sensor_id)
		: await readAnnotatedSensors(live.room?.id ?? "", at);
	// The directory omits a sensor whose sharing is paused.
	const found = await Promise.all(
		ids.map((each) => directory.get(each) ?? readSensor(each).catch(() => undefined)),
	);
	const find = (sensorId: string) => found[ids.indexOf(sensorId)];
	const sensors = ids.filter((sensorId) => find(sensorId)?.attributes.length);
	withoutSignals = sensors.length === 0 ? id : undefined;
	if (sensors.length === 0) return;
	const from = new Date(at - AROUND_MS).toISOString();
	const to = new Date(Math.min(now, at + AROUND_MS)).toISOString();
	router.navigate(timeRangeHref({ from, to, sensors }, find, now));
}
</script>

{#if annotations.length > 0 || isSaved === false}
	<section class="card-surface grid gap-2 px-4 py-3.5" aria-label="Annotations">
		<header class="flex flex-wrap items-baseline justify-between gap-x-3">
			<h2>Annotations</h2>
			{#if isSaved !== undefined}
				<small class="text-muted" data-testid="marks-saved">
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
		<AnnotationList
			{annotations}
			{now}
			remove={(id) => live.annotations.remove(id)}
			{withoutSignals}
			mayRemove={({ author, sensor_id }) => author.id === self.me?.id || mayChange || isOwn(sensor_id)}
			hrefOf={({ at, sensor_id }) =>
				isOld(at) && sensor_id !== null ? momentHref(sensor_id, at, now) : undefined}
			select={({ at, id }) => (isOld(at) ? attempt.run(() => compare(id, at)) : show(at))}
		/>
		<Problem message={attempt.problem} />
	</section>
{/if}
