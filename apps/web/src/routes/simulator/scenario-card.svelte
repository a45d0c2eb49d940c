<script lang="ts">
import CirclePause from "@lucide/svelte/icons/circle-pause";
import CirclePlay from "@lucide/svelte/icons/circle-play";
import CircleStop from "@lucide/svelte/icons/circle-stop";
import Code from "@lucide/svelte/icons/code";
import { Attempt } from "../../api/attempt.svelte.ts";
import type { SimulatorScenario } from "../../api/simulator-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";
import RunControls from "./run-controls.svelte";
import { runLabel } from "./run-label.ts";
import type { SimulatorBoard } from "./simulator-board.svelte.ts";
import { speedText } from "./speed-text.ts";

interface Props {
	scenario: SimulatorScenario;
	board: SimulatorBoard;
	/** Highlights the scenario as the suggested one to start. */
	suggested?: boolean;
}

const { scenario, board, suggested = false }: Props = $props();

/** Texts of built-in scenarios are translated. Texts of custom scenarios are not. */
const translate = $derived(scenario.source === "custom" ? (text: string) => text : word);
const title = $derived(translate(scenario.title || scenario.name));
const attempt = new Attempt();
const count = $derived(counted(scenario.sensors, "sensor"));
const since = $derived(scenario.started_at === null ? Number.NaN : new Date(scenario.started_at).getTime());
const words = $derived.by(() => {
	pulse.tick;
	return runLabel(scenario, Number.isNaN(since) ? undefined : session.serverNow() - since);
});
const started = $derived(
	scenario.running && !Number.isNaN(since) ? `Started ${dateTimeText(since)}` : undefined,
);
const canPause = $derived(
	scenario.running && (scenario.paused || scenario.connectors.some(({ control }) => control === "running")),
);

const act = (action: "start" | "stop" | "pause" | "resume") =>
	attempt.run(() => board.change((api) => api[action](scenario.name)));
</script>

<article
	class="card-surface flex flex-col gap-2 min-w-0 px-4 pt-3.75 pb-3.5"
	class:running={scenario.running}
	data-testid="scenario-{scenario.name}"
>
	<div class="hstack gap-2.5">
		<h2 class="mr-auto wrap-anywhere">{title}</h2>
		{#if scenario.source === "custom"}
			<span class="tag">custom</span>
		{/if}
	</div>
	<p class="text-soft wrap-anywhere">{translate(scenario.description) || "No description."}</p>
	<p class="flex flex-wrap gap-y-1.5 gap-x-4 text-muted text-note">
		<span class="state" class:on={words.on} title={started}>
			<span aria-hidden="true">{words.sign}</span>
			{words.text}
		</span>
		<span>{count}</span>
		{#if scenario.running && scenario.speed !== 1}
			<span>{speedText(scenario.speed)} speed</span>
		{/if}
	</p>
	{#if person.isOperator && scenario.running && scenario.connectors.length > 0}
		<RunControls {scenario} {board} {attempt} />
	{/if}
	<Problem message={attempt.problem} />
	{#if person.isOperator}
		<div class="actions flex flex-wrap gap-2 mt-auto pt-1.5">
			{#if canPause}
				<button
					type="button"
					class="btn"
					data-testid="pause-{scenario.name}"
					onclick={() => act(scenario.paused ? "resume" : "pause")}
				>
					{#if scenario.paused}
						<CirclePlay size={18} aria-hidden="true" />
					{:else}
						<CirclePause size={18} aria-hidden="true" />
					{/if}
					{scenario.paused ? "Resume" : "Pause"}
					<span class="hint">{title}</span>
				</button>
			{/if}
			<button
				type="button"
				class="btn"
				class:btn-primary={suggested}
				data-testid="{scenario.running ? "stop" : "start"}-{scenario.name}"
				onclick={() => act(scenario.running ? "stop" : "start")}
			>
				{#if scenario.running}
					<CircleStop size={18} aria-hidden="true" />
				{:else}
					<CirclePlay size={18} aria-hidden="true" />
				{/if}
				{scenario.running ? "Stop" : "Start"}
				<span class="hint">{title}</span>
			</button>
			<a class="btn btn-ghost" href="/simulator?edit={encodeURIComponent(scenario.name)}">
				<Code size={18} aria-hidden="true" />{scenario.source === "custom" ? "Edit" : "View source"}
				<span class="hint">{title}</span>
			</a>
		</div>
	{/if}
</article>

<style>
.running {
	border-color: color-mix(in srgb, var(--ok) 45%, var(--line));
}

.state.on span {
	color: var(--ok);
}

@media (max-width: 760px) {
	.actions .btn {
		padding-inline: 13px;
	}
}
</style>
