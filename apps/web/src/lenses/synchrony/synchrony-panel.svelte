<script lang="ts">
import type { SynchronyKind, SynchronyMember } from "@sensocto/protocol";
import type { Snippet } from "svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { peopleNames } from "../../stores/people-names.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { numberText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import SignalWatch from "../location/signal-watch.svelte";
import { personNames } from "../people/person-names.ts";
import { watchedGroup } from "./group-sensors.ts";
import { trendAt } from "./index-trend.ts";
import MemberTable from "./member-table.svelte";
import PairList from "./pair-list.svelte";
import PhaseCircle from "./phase-circle.svelte";
import SaveIndex from "./save-index.svelte";
import { indexSeries, StoredIndex } from "./stored-index.svelte.ts";
import { INDEX_EXPLANATION, measuredVerdict, memberText, scopeText, verdictLabel } from "./sync-labels.ts";
import { SynchronyFeed } from "./synchrony-feed.svelte.ts";
import TrendStrip from "./trend-strip.svelte";
import { viewVerdictStyle } from "./verdict-style.ts";

interface Props {
	kind: SynchronyKind;
	/** Sensor ids of the group. Defaults to all sensors of the lobby or room. */
	sensors?: readonly string[] | undefined;
	/** The group's room. Undefined for the lobby. */
	roomId?: string | undefined;
	title: string;
	/** Controls for selecting the group. */
	children?: Snippet;
}

const { kind, sensors, roomId, title, children }: Props = $props();

/** An update older than this is shown as stale. */
const STALE_MS = 5_000;
/** A frozen view shows the last live update if the frozen time is within this many ms of that update's arrival. */
const NEAR_MS = 2_000;

const feed = new SynchronyFeed();
const group = $derived(sensors?.join("\n"));

$effect(() => feed.watch(kind, watchedGroup(group, roomId)));

let receivedAt = $state(0);
$effect(() => {
	receivedAt = feed.latest === undefined ? 0 : session.serverNow();
});
const held = $derived(viewClock.mode !== "live");
/**
 * The frozen time if it is too far from the last live update, so that the stored index is needed; otherwise undefined.
 */
const pastAt = $derived.by(() => {
	pulse.tick;
	return held && Math.abs(viewClock.end() - receivedAt) > NEAR_MS ? viewClock.end() : undefined;
});
const stored = new StoredIndex(
	() => indexSeries(kind, roomId),
	() => (sensors === undefined ? pastAt : undefined),
);
const past = $derived(
	pastAt === undefined ? undefined : trendAt(stored.points.length > 0 ? stored.points : feed.trend, pastAt),
);

const update = $derived(
	feed.latest && !past ? { ...feed.latest, members: byName(feed.latest.members) } : undefined,
);
const index = $derived((past ?? update)?.index ?? null);
const verdictStyle = viewVerdictStyle();
const verdict = $derived(update && verdictLabel(update, verdictStyle()));
const counted = $derived(update?.members.filter(({ accepted }) => accepted).length ?? 0);
const left = $derived(update?.members.filter(({ accepted }) => !accepted) ?? []);
const order = new Intl.Collator(undefined, { numeric: true, sensitivity: "base" });

/** Sorts members by name, so that related names are adjacent, including on the circle. */
function byName(members: readonly SynchronyMember[]): SynchronyMember[] {
	return [...members].sort((a, b) => order.compare(name(a.sensor_id), name(b.sensor_id)));
}

const memberIds = $derived(feed.latest?.members.map(({ sensor_id }) => sensor_id) ?? []);
const compared = $derived(memberIds.flatMap((id) => directory.get(id) ?? []));
peopleNames.follow(() => compared);
const names = $derived(personNames(memberIds, compared, (id) => peopleNames.of(id)));
const name = (sensorId: string): string => names.get(sensorId) ?? sensorId;

const now = $derived(pulse.poll(() => session.serverNow()));

const old = $derived(update !== undefined && !held && now - receivedAt > STALE_MS);
</script>

<section class="card-surface panel" aria-label={title} data-testid="synchrony" class:old>
	{#each update?.members ?? [] as member (member.sensor_id)}
		<SignalWatch sensorId={member.sensor_id} attributeId={member.attribute_id} />
	{/each}
	{#if children}
		<div class="choice col-span-full min-w-0">{@render children()}</div>
	{/if}
	<PhaseCircle {kind} {update} {name} />
	<div class="grid content-start gap-1.75 min-w-0">
		<h2>{title}</h2>
		<p
			class="index"
			class:unknown={index === null}
			class:tentative={update?.p_value == null}
			data-testid="sync-index"
		>
			{index === null ? "—" : numberText(index, 2)}
			<small>group index</small>
		</p>
		<p class="text-lg font-semibold" data-testid="sync-verdict">
			{#if held}
				<span aria-hidden="true">‖</span>
				frozen
			{:else if old}
				<span aria-hidden="true">○</span>
				no data for {Math.round((now - receivedAt) / 1000)} s
			{:else if verdict}
				<span style:color="var({verdict.token})" aria-hidden="true">{verdict.sign}</span>
				{verdict.text}
			{:else}
				<span aria-hidden="true">◌</span>
				collecting data
			{/if}
		</p>
		<p class="text-soft text-sm">
			{update ? scopeText(update) : past ? "Only the group index is stored in the history." : word("loading")}
		</p>
		<p class="max-w-[62ch] mb-1.25 text-muted text-sm">
			{word(INDEX_EXPLANATION[kind])}
		</p>
		<TrendStrip
			trend={past?.trend ?? feed.trend}
			end={pastAt ?? feed.trend.at(-1)?.at ?? 0}
			isPast={pastAt !== undefined}
		/>
		{#if left.length > 0}
			<p class="text-soft text-sm">
				Excluded:
				{left
					.slice(0, 4)
					.map((member) => `${name(member.sensor_id)} (${memberText(member)})`)
					.join(", ")}{left.length > 4 ? word(" and others") : ""}.
			</p>
		{/if}
	</div>
	{#if !past}
		<PairList pairs={update?.pairs ?? []} people={counted} {name} />
	{/if}
	<div class="flex col-span-full flex-wrap gap-x-6 min-w-0">
		{#if update && !verdictStyle().isPlain}
			<details>
				<summary
					class="inline-flex items-center min-h-8 text-link text-sm phone:touch-square"
					data-testid="sync-details"
				>
					Details
				</summary>
				<p class="font-semibold" data-testid="sync-test">{measuredVerdict(update).text}</p>
				<p class="mb-2 text-muted text-sm">
					“In sync” appears only if time-shifted copies of the same rhythms almost never match as closely.
				</p>
				<MemberTable {kind} {update} {name} />
			</details>
		{/if}
		<!-- The index of a subgroup is not stored. Only operators may read the lobby's index. -->
		{#if sensors === undefined && (roomId !== undefined || person.isOperator)}
			<SaveIndex {kind} {roomId} {title} />
		{/if}
	</div>
</section>

<style>
.panel {
	position: relative;
	isolation: isolate;
	display: grid;
	grid-template-columns: minmax(240px, 330px) minmax(260px, 1fr) minmax(230px, 300px);
	gap: 18px 30px;
	padding: 18px 22px 12px;
	margin-bottom: 14px;
}

.index {
	font-size: 58px;
	line-height: 1.05;
	font-weight: 650;
	letter-spacing: -0.03em;
}

.index small {
	font-size: 13px;
	font-weight: 400;
	letter-spacing: 0;
	color: var(--text-2);
}

.unknown {
	color: var(--text-2);
	font-weight: 300;
}

/* Dim an index that has no p-value yet, so that chance does not look like a finding. */
.tentative {
	color: var(--text-2);
}

.old .index {
	color: var(--stale);
}

.choice:empty {
	display: none;
}

/* The open table takes the full width, which moves the link below it. */
details[open] {
	flex: 1 0 100%;
	min-width: 0;
}

@container (max-width: 900px) {
	.panel {
		grid-template-columns: minmax(220px, 300px) minmax(0, 1fr);
	}

	.panel :global(section) {
		grid-column: 1 / -1;
	}
}

@container (max-width: 640px) {
	.panel {
		grid-template-columns: minmax(0, 1fr);
	}
}

@media (max-width: 760px) {
	.panel {
		padding: 14px 14px 6px;
	}
}
</style>
