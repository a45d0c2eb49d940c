<script lang="ts">
import Check from "@lucide/svelte/icons/check";
import Trash2 from "@lucide/svelte/icons/trash-2";
import { tick } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import Problem from "../../ui/problem.svelte";
import type { EditorDraft } from "./editor-draft.svelte.ts";
import { scenarioNameProblem } from "./scenario-name.ts";
import type { SimulatorBoard } from "./simulator-board.svelte.ts";
import YamlArea from "./yaml-area.svelte";

interface Props {
	draft: EditorDraft;
	board: SimulatorBoard;
	/** Title of the built-in scenario that this is a copy of. */
	copyOf?: string | undefined;
}

const { draft, board, copyOf }: Props = $props();

let area: YamlArea;
const attempt = new Attempt();
let done = $state("");

const readyMade = $derived(
	board.scenarios.filter((each) => each.source === "ready-made").map((each) => each.name),
);
const nameProblem = $derived(scenarioNameProblem(draft.name, readyMade));
const own = $derived(board.scenarios.find((each) => each.name === draft.name && each.source === "custom"));
const blocked = $derived(nameProblem !== undefined);

const problemCount = (count: number): string =>
	count === 1 ? "1 error found in the scenario." : `${count} errors found in the scenario.`;

/** Saves the draft and then calls `next`. It asks first if another scenario has the draft's name. */
function save(next: () => Promise<void>): Promise<void> {
	const question = {
		title: `Replace “${draft.name}”?`,
		loss: "Another scenario has this name. Its text is permanently replaced with this one.",
		action: "Replace",
	};
	done = "";
	return attempt.run(() => draft.save().then(next), {
		question: own && own.name !== router.query.get("edit") ? question : undefined,
	});
}

async function stay(): Promise<void> {
	done = `Saved as “${draft.name}”.`;
	await board.refresh();
	router.setQuery({ edit: draft.name });
}

/** Stops the saved scenario if it is running, and leaves the editor after `request`. */
async function leaveAfter(request: "start" | "remove"): Promise<void> {
	await board.change(async (api) => {
		if (own?.running) await api.stop(draft.name);
		await api[request](draft.name);
	});
	draft.revert();
	await tick();
	router.navigate("/simulator");
}

const remove = () =>
	attempt.run(() => leaveAfter("remove"), {
		question: {
			title: `Delete “${draft.name}”?`,
			loss: own?.running
				? "The running scenario is stopped and permanently deleted. Its recorded data is kept."
				: "The scenario is permanently deleted. Its recorded data is kept.",
			action: "Delete",
		},
	});
</script>

<section class="page" aria-label="Scenario editor">
	<p class="max-w-[90ch] mb-3.5 text-soft">
		{#if copyOf}
			This is the built-in scenario “{copyOf}”. Edit it and save it as your own copy.
		{:else}
			Connectors contain sensors, and sensors contain attributes. Use <code>count: N</code> with
			<code>{"{n}"}</code>
			in a name to create several.
		{/if}
		All data from a scenario is labelled “simulated”, or “replayed” for recordings.
	</p>
	<div class="columns">
		<div class="text">
			<label class="name grid gap-1 text-soft text-sm">
				<span>Name</span>
				<input
					class="input"
					bind:value={draft.name}
					aria-invalid={nameProblem !== undefined}
					aria-describedby="scenario-name-problem"
					data-testid="scenario-name"
					autocapitalize="off"
					spellcheck="false"
				>
			</label>
			<p id="scenario-name-problem" class="problem min-h-5.25 text-crit text-sm">{nameProblem ?? ""}</p>
			<YamlArea
				bind:this={area}
				text={draft.text}
				problems={draft.problems}
				describedBy="scenario-verdict"
				onchange={(text) => {
					attempt.clear();
					draft.write(text);
				}}
			/>
		</div>
		<div class="side grid content-start gap-3.5 pt-6">
			<div class="actions flex flex-wrap gap-2">
				<button
					type="button"
					class="btn btn-primary"
					disabled={blocked}
					onclick={() => save(() => leaveAfter("start"))}
					data-testid="scenario-run"
				>
					Save and run
				</button>
				<button
					type="button"
					class="btn"
					disabled={blocked}
					onclick={() => save(stay)}
					data-testid="scenario-save"
				>
					Save
				</button>
				<button
					type="button"
					class="btn"
					onclick={() => attempt.run(() => draft.validate())}
					data-testid="scenario-validate"
				>
					<Check size={18} aria-hidden="true" />Check
				</button>
				{#if draft.dirty}
					<button
						type="button"
						class="btn"
						onclick={() => {
							attempt.clear();
							draft.revert();
						}}
						data-testid="scenario-revert"
					>
						Undo all changes
					</button>
				{/if}
				<a class="btn btn-ghost" href="/simulator">Back to the scenarios</a>
			</div>
			<div id="scenario-verdict" class="card-surface verdict" role="status" data-testid="scenario-verdict">
				{#if draft.problems.length > 0}
					<p class="text-crit">▲ {problemCount(draft.problems.length)}</p>
					<ol>
						{#each draft.problems as problem, index (index)}
							<li>
								<button
									type="button"
									class="grid gap-0.5 w-full p-2 rounded-lg bg-surface-2 text-left"
									onclick={() => area.goTo(problem.line, problem.column)}
								>
									<b class="text-crit font-semibold">Line {problem.line}:{problem.column}</b>
									<span lang="en">{problem.message}</span>
									{#if problem.path}
										<code>{problem.path}</code>
									{/if}
								</button>
							</li>
						{/each}
					</ol>
				{:else if attempt.problem}
					<Problem message={attempt.problem} />
				{:else if draft.summary}
					<p class="text-ok font-semibold">✓ Valid</p>
					<p>
						{draft.summary.connectors}
						connectors, {draft.summary.sensors} sensors, {draft.summary.attributes} attributes.
					</p>
				{:else if done}
					<p class="text-ok font-semibold">✓ {done}</p>
				{:else}
					<p>
						Select Check to validate the scenario without running it. Errors are listed with line and column.
					</p>
				{/if}
			</div>
			{#if own}
				<button
					type="button"
					class="btn btn-ghost delete justify-self-start text-crit"
					onclick={remove}
					data-testid="scenario-delete"
				>
					<Trash2 size={18} aria-hidden="true" />Delete this scenario
				</button>
			{/if}
		</div>
	</div>
</section>

<style>
code {
	font-size: 12.5px;
	color: var(--text-0);
}

.columns {
	display: grid;
	grid-template-columns: minmax(0, 1fr) 320px;
	gap: 18px;
}

.name input {
	width: min(100%, 360px);
	background: var(--surface-1);
}

.actions :global(.btn),
.delete {
	min-height: var(--touch);
}

.verdict {
	padding: 12px 14px;
	color: var(--text-1);
	overflow-wrap: anywhere;
}

ol {
	display: grid;
	gap: 4px;
	margin-top: 8px;
	max-height: 50dvh;
	overflow: auto;
}

li button:hover {
	background: var(--surface-3);
}

li code {
	color: var(--text-2);
}

@media (max-width: 960px) {
	.columns {
		grid-template-columns: minmax(0, 1fr);
	}

	.side {
		padding-top: 0;
	}
}
</style>
