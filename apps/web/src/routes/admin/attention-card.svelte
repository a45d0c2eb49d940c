<script lang="ts">
import type { DashboardOverview } from "@sensocto/protocol";
import { sparesBattery } from "../../stores/device-battery.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { duration } from "../../text/duration.ts";
import { word } from "../../text/word.ts";
import ExampleSignal from "./example-signal.svelte";

const { overview }: { overview: DashboardOverview } = $props();

const WORDS: Readonly<Record<string, string>> = {
	view: "viewed",
	hover: "hovered",
	focus: "focused",
	pin: "pinned",
	novelty: "unusual",
	predicted: "expected",
	background: "in the background",
};

let showsSignal = $state(false);

/** Whether a low battery makes the device's send window longer than its attention level requires. */
function isSparing(sensorId: string): boolean {
	const sensor = directory.get(sensorId);
	return sensor !== undefined && sparesBattery(sensor);
}

function kindsText(kinds: Record<string, number>): string {
	return Object.entries(kinds)
		.filter(([, count]) => count > 0)
		.map(([kind, count]) => `${word(WORDS[kind] ?? kind)}${count > 1 ? ` ×${count}` : ""}`)
		.join(", ");
}
</script>

<section class="card-surface" aria-labelledby="attention-title" data-testid="attention-card">
	<header>
		<h2 id="attention-title">Attention</h2>
		<span class="tag">{overview.sensors.attended} of {overview.sensors.online} sensors</span>
	</header>
	{#if showsSignal}
		<ExampleSignal />
	{:else if overview.sensors.online > 0}
		<p><button type="button" class="btn" onclick={() => (showsSignal = true)}>View a signal here</button></p>
	{/if}
	{#if overview.attention.length === 0}
		<p>No sensor is being viewed, so devices send at their lowest rate.</p>
	{:else}
		<div class="scroll max-h-82.5 overflow-auto">
			<table class="facts-table">
				<thead>
					<tr>
						<th scope="col">Sensor</th>
						<th scope="col">Level</th>
						<th scope="col">Why</th>
						<th scope="col" class="number">Viewers</th>
						<th scope="col" class="number">Weight</th>
						<th scope="col" class="number">Window</th>
					</tr>
				</thead>
				<tbody>
					{#each overview.attention as row (row.sensor_id)}
						<tr>
							<td class="who"><a class="text-link" href={sensorHref(row.sensor_id)}>{row.sensor_name}</a></td>
							<td data-name="Level">{word(row.level)}</td>
							<td data-name="Why">{kindsText(row.kinds)}</td>
							<td data-name="Viewers" class="number">{row.viewers}</td>
							<td data-name="Weight" class="number">{Math.round(row.weight)}</td>
							<td data-name="Window" class="number">
								{duration(row.window_ms)}
								{#if isSparing(row.sensor_id)}
									<small class="block text-caption">battery low</small>
								{/if}
							</td>
						</tr>
					{/each}
				</tbody>
			</table>
		</div>
		<p class="note">
			Weight sets the priority when streams compete for the budget. A device buffers its samples for one
			window, then sends them.
		</p>
	{/if}
</section>

<style>
/* On a phone, each sensor is a block: its name, then its labelled values. */
@media (max-width: 760px) {
	.scroll {
		max-height: none;
	}

	thead {
		position: absolute;
		clip-path: inset(50%);
	}

	tr {
		display: grid;
		grid-template-columns: repeat(3, minmax(0, 1fr));
		gap: 6px 14px;
		padding: 6px 0 10px;
		border-top: 1px solid var(--line);
	}

	thead tr {
		border: 0;
	}

	td,
	td.number {
		padding: 0;
		text-align: left;
		white-space: normal;
	}

	td[data-name]::before {
		content: attr(data-name);
		display: block;
		color: var(--text-2);
		font-size: 12.5px;
	}

	.who {
		grid-column: 1 / -1;
	}

	td[data-name="Why"] {
		grid-column: 2 / -1;
	}

	a {
		display: inline-flex;
		align-items: center;
		min-width: var(--touch);
		min-height: var(--touch);
	}
}
</style>
