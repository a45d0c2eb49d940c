<script lang="ts">
import type { DashboardOverview, SystemLoad } from "@sensocto/protocol";
import { word } from "../../text/word.ts";
import ChoiceBar from "./choice-bar.svelte";
import { loadText, percent, SIGNAL_MEANINGS } from "./dashboard-text.ts";

interface Props {
	load: NonNullable<DashboardOverview["load"]>;
	/** Target pressure, or null. */
	setPoint: number | null;
	/** Recent pressure readings, oldest first. */
	course: readonly number[];
	oninject: (label: SystemLoad | null) => void;
}

const { course, load, oninject, setPoint }: Props = $props();

const WIDTH = 240;
const HEIGHT = 56;

const signals = $derived(Object.entries(load.signals));
const line = $derived(
	course
		.map((value, i) => `${((i + 120 - course.length) / 119) * WIDTH},${HEIGHT - Math.min(1, value) * HEIGHT}`)
		.join(" "),
);
const choices = [
	{ value: "auto", label: "Measured" },
	{ value: "normal", label: "Normal" },
	{ value: "elevated", label: "Elevated" },
	{ value: "high", label: "High" },
	{ value: "critical", label: "Critical" },
] as const;
</script>

<section class="card-surface" aria-labelledby="load-title" data-testid="load-card">
	<header>
		<h2 id="load-title">Load</h2>
		<span class="tag label {load.label}" data-testid="load-label">{word(load.label)}</span>
	</header>
	<div class="hstack gap-4">
		<span class="figure">{percent(load.pressure)}</span>
		<svg
			class="flex-1 min-w-0 h-14 bg-plot rounded-lg"
			viewBox="0 0 {WIDTH} {HEIGHT}"
			preserveAspectRatio="none"
			role="img"
			aria-label="Pressure over the last four minutes"
		>
			{#if setPoint !== null}
				<line class="aim" x1="0" x2={WIDTH} y1={HEIGHT * (1 - setPoint)} y2={HEIGHT * (1 - setPoint)} />
			{/if}
			<polyline points={line} />
		</svg>
	</div>
	<p>{loadText(load)}</p>
	<ul class="grid gap-1" aria-label="Load indicators">
		{#each signals as [name, value] (name)}
			<li class:first={name === load.bottleneck} title={word(SIGNAL_MEANINGS[name] ?? "")}>
				<span>{word(name)}</span>
				<progress class="level-bar" max="1" {value} aria-label={word(name)}></progress>
				<span class="text-right">{percent(value)}</span>
			</li>
		{/each}
	</ul>
	<details>
		<summary class="text-soft">What these mean</summary>
		<p class="mt-2">
			Pressure is the highest of these values, smoothed over several seconds. The dashed line is the budget's
			target. The load is elevated from 50 %, high from 70 % and critical from 85 %.
		</p>
		<dl>
			{#each signals as [name] (name)}
				<dt class="text-muted">{word(name)}</dt>
				<dd>{word(SIGNAL_MEANINGS[name] ?? "")}</dd>
			{/each}
		</dl>
	</details>
	<ChoiceBar
		label="Load level"
		{choices}
		chosen={load.injected ? load.label : "auto"}
		onchoose={(value) => oninject(value === "auto" ? null : value)}
		testid="inject"
	/>
	<p class="note">
		Any option other than “Measured” overrides the load level. Devices send as they would under that load
		until you select “Measured” again.
	</p>
</section>

<style>
.figure {
	font-size: 34px;
	font-weight: 650;
	min-width: 92px;
}

polyline,
line {
	vector-effect: non-scaling-stroke;
}

polyline {
	fill: none;
	stroke: var(--accent);
	stroke-width: 1.6;
}

.aim {
	stroke: var(--text-2);
	stroke-dasharray: 3 4;
}

.label.normal {
	color: var(--ok);
}

.label.elevated,
.label.high {
	color: var(--warn);
}

.label.critical {
	color: var(--crit);
}

li {
	display: grid;
	grid-template-columns: 132px 1fr 46px;
	align-items: center;
	gap: 10px;
	color: var(--text-1);
}

li.first {
	color: var(--text-0);
	font-weight: 600;
}

progress {
	--level: var(--text-2);
}

.first progress::-webkit-progress-value {
	background: var(--accent);
}

dl {
	display: grid;
	grid-template-columns: 132px 1fr;
	gap: 4px 10px;
	margin-top: 8px;
}

@media (max-width: 760px) {
	li {
		grid-template-columns: 134px 1fr 44px;
	}

	summary {
		line-height: 44px;
	}
}
</style>
