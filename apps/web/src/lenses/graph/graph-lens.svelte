<script lang="ts">
import type { SynchronyKind } from "@sensocto/protocol";
import { avatarText } from "../../charts/series-color.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { peopleNames } from "../../stores/people-names.svelte.ts";
import { numberText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import { viewColors } from "../../tiles/view-colors.ts";
import SignalWatch from "../location/signal-watch.svelte";
import { peopleOf } from "../people/people-of.ts";
import { personNames } from "../people/person-names.ts";
import type { LensProps } from "../registry.ts";
import { groupSensors, watchedGroup } from "../synchrony/group-sensors.ts";
import { verdictLabel } from "../synchrony/sync-labels.ts";
import { SynchronyFeed } from "../synchrony/synchrony-feed.svelte.ts";
import { viewVerdictStyle } from "../synchrony/verdict-style.ts";
import { bondsOf, bondsWith } from "./bonds.ts";
import { bondPath, ringLayout } from "./ring-layout.ts";

const { entries, sensors }: LensProps = $props();

/** Maximum number of people on the ring. More avatars would be hard to distinguish. */
const MAX_PEOPLE = 24;
const KINDS: readonly { kind: SynchronyKind; label: string }[] = [
	{ kind: "respiration", label: "Breathing" },
	{ kind: "heart rate", label: "Hearts" },
];

let width = $state(0);
let chosenId = $state<string>();

const kind = $derived<SynchronyKind>(router.query.get("by") === "hearts" ? "heart rate" : "respiration");
const everybody = $derived(peopleOf(sensors));
const people = $derived.by(() => {
	const shown = everybody.slice(0, MAX_PEOPLE);
	const leads = shown.map(({ lead }) => lead.sensorId);
	const names = personNames(leads, sensors, (id) => peopleNames.of(id));
	return shown.map((person) => ({ ...person, name: names.get(person.lead.sensorId) ?? person.name }));
});
peopleNames.follow(() => people.flatMap((person) => person.sensors));
const colorOf = viewColors();
const size = $derived({ width, height: Math.min(560, Math.max(360, width * 0.62)) });
const places = $derived(
	ringLayout(
		people.map((person) => person.sensors.length),
		size,
	),
);

const feed = new SynchronyFeed();
const roomId = $derived(router.match?.page === "room" ? router.match.params.id : undefined);
const isWhole = $derived(roomId !== undefined || (router.match?.page === "lobby" && !router.query.get("q")));
const group = $derived(groupSensors(entries, isWhole)?.join("\n"));
$effect(() => feed.watch(kind, watchedGroup(group, roomId)));

const bonds = $derived(bondsOf(feed.latest?.pairs ?? [], people));
const verdictStyle = viewVerdictStyle();
const verdict = $derived(feed.latest && verdictLabel(feed.latest, verdictStyle()));
const chosen = $derived(people.findIndex(({ lead }) => lead.sensorId === chosenId));
const isAside = (person: number): boolean =>
	chosen >= 0 && person !== chosen && !bondsWith(bonds, chosen).some(({ other }) => other === person);
const token = (person: number): string => colorOf(people[person]?.lead.sensorId ?? "");

/** Returns the names and bond strengths of the people who are in sync with a person. */
function partnersText(person: number): string {
	const company = bondsWith(bonds, person).filter(({ bond }) => bond.isClose);
	if (company.length === 0) return "no one right now";
	return company
		.map(({ bond, other }) => `${people[other]?.name} (${numberText(bond.strength, 2)})`)
		.join(", ");
}
</script>

<section class="card-surface graph vstack" aria-label="Synchrony between people">
	{#each feed.latest?.members ?? [] as member (member.sensor_id)}
		<SignalWatch sensorId={member.sensor_id} attributeId={member.attribute_id} />
	{/each}
	<header class="cluster gap-x-4.5 gap-y-2">
		<fieldset class="gap-2 cluster">
			<legend class="hint">Signal to compare</legend>
			{#each KINDS as { kind: one, label } (one)}
				<button
					type="button"
					class="chip"
					aria-pressed={kind === one}
					onclick={() => router.setQuery({ by: one === "heart rate" ? "hearts" : null })}
				>
					{word(label)}
				</button>
			{/each}
		</fieldset>
		<p data-testid="graph-verdict">
			{#if viewClock.mode !== "live"}
				<span aria-hidden="true">‖</span>
				frozen
			{:else if verdict}
				<span style:color="var({verdict.token})" aria-hidden="true">{verdict.sign}</span>
				{verdict.text}
			{:else}
				<span aria-hidden="true">◌</span>
				collecting data
			{/if}
		</p>
	</header>

	<div
		class="picture relative overflow-hidden bg-plot"
		bind:clientWidth={width}
		style:height="{size.height}px"
	>
		<svg {...size} aria-hidden="true">
			{#each bonds as bond (`${bond.a} ${bond.b}`)}
				{@const [from, to] = [places[bond.a], places[bond.b]]}
				{#if from && to}
					<path
						d={bondPath(from.at, to.at, size)}
						class:close={bond.isClose}
						class:sure={bond.isClose && feed.latest?.verdict === "in sync"}
						class:aside={chosen >= 0 && bond.a !== chosen && bond.b !== chosen}
						stroke-width={1 + 2 * bond.strength ** 2}
					/>
				{/if}
			{/each}
			{#each places as place, person (person)}
				<g style:color="var({token(person)})" class:aside={isAside(person)}>
					{#each place.sensors as sensor, index (index)}
						<line x1={place.at.x} y1={place.at.y} x2={sensor.x} y2={sensor.y} />
						<circle cx={sensor.x} cy={sensor.y} r="4" />
					{/each}
				</g>
			{/each}
		</svg>
		{#each people as person, index (person.lead.sensorId)}
			{@const at = places[index]?.at}
			<button
				type="button"
				class="person touch-square"
				class:aside={isAside(index)}
				class:low={at !== undefined && at.y > size.height / 2 + 1}
				style:left="{at?.x}px"
				style:top="{at?.y}px"
				aria-pressed={index === chosen}
				data-testid="graph-person"
				onclick={() => (chosenId = index === chosen ? undefined : person.lead.sensorId)}
			>
				<span class="initials size-8 text-sm" style:background="var({token(index)})" aria-hidden="true"
					>{avatarText(person.name)}</span
				>
				<span class="name truncate">{person.name}</span>
				<span class="hint">in step with {partnersText(index)}</span>
			</button>
		{/each}
	</div>

	<div class="touch-target text-soft text-sm" aria-live="polite" data-testid="graph-about">
		{#if people[chosen]}
			<p><b>{people[chosen].name}</b> is in step with {partnersText(chosen)}.</p>
			<ul class="flex flex-wrap gap-x-4">
				{#each people[chosen].sensors as sensor (sensor.sensor_id)}
					<li><a href={sensorHref(sensor.sensor_id)}>{sensor.sensor_name}</a></li>
				{/each}
			</ul>
		{:else}
			<p>
				Thick lines connect people with a nearly constant lag. They are orange while the group is in sync;
				otherwise the match may be chance. Dots are a person's sensors. Select a person to see theirs.
				{#if everybody.length > people.length}
					Not everyone fits here. Use the filter to see the others.
				{/if}
			</p>
		{/if}
	</div>
	<details>
		<summary class="inline-flex items-center min-h-8 text-link text-sm" data-testid="graph-table">
			As a table
		</summary>
		<table class="facts-table text-sm">
			<thead>
				<tr>
					<th scope="col">Person</th>
					<th scope="col">Sensors</th>
					<th scope="col">In step with</th>
				</tr>
			</thead>
			<tbody>
				{#each people as person, index (person.lead.sensorId)}
					<tr>
						<th scope="row"><a href={sensorHref(person.lead.sensorId)}>{person.name}</a></th>
						<td>{person.sensors.map(({ sensor_name }) => sensor_name).join(", ")}</td>
						<td>{partnersText(index)}</td>
					</tr>
				{/each}
			</tbody>
		</table>
	</details>
</section>

<style>
.graph {
	position: relative;
	isolation: isolate;
	gap: 10px;
	padding: 14px 18px 8px;
}

.picture {
	border-radius: 10px;
}

path {
	fill: none;
	stroke: var(--line);
	stroke-linecap: round;
}

path.close {
	stroke: var(--text-2);
	opacity: 0.65;
}

/* Highlight only significant synchrony, so that chance does not look like a finding. */
path.sure {
	stroke: var(--accent);
}

line {
	stroke: currentColor;
	opacity: 0.5;
}

circle {
	fill: currentColor;
}

.aside {
	opacity: 0.25;
}

.person {
	position: absolute;
	display: flex;
	flex-direction: column;
	align-items: center;
	padding: 6px 0 0;
	transform: translate(-50%, -22px);
}

/* Sensors fan outwards, so people in the lower half have their name above the avatar. */
.person.low {
	flex-direction: column-reverse;
	padding: 0 0 6px;
	transform: translate(-50%, calc(22px - 100%));
}

.person[aria-pressed="true"] .initials {
	outline: 2px solid var(--accent);
	outline-offset: 2px;
}

.name {
	max-width: 96px;
	padding: 0 4px;
	border-radius: 5px;
	background: var(--plot);
	color: var(--text-0);
	font-size: 12px;
}

li a,
th a {
	display: inline-flex;
	align-items: center;
	min-height: 32px;
	color: var(--accent-text);
}

@media (max-width: 760px) {
	.graph {
		padding: 12px 12px 6px;
	}

	summary,
	li a,
	th a {
		min-height: var(--touch);
	}

	.name {
		max-width: 72px;
	}
}
</style>
