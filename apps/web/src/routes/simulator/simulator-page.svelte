<script lang="ts">
import Plus from "@lucide/svelte/icons/plus";
import { untrack } from "svelte";
import { ApiError } from "../../api/api-error.ts";
import { tabStorage } from "../../api/browser-storage.ts";
import { simulatorApi } from "../../api/simulator-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { counted } from "../../text/counted.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import { EditorDraft } from "./editor-draft.svelte.ts";
import ScenarioCard from "./scenario-card.svelte";
import ScenarioEditor from "./scenario-editor.svelte";
import { copyName } from "./scenario-name.ts";
import { SimulatorBoard } from "./simulator-board.svelte.ts";
import { STARTER_SCENARIO } from "./starter-scenario.ts";
import { UnsavedDrafts } from "./unsaved-drafts.ts";

const board = new SimulatorBoard();
$effect(() => board.watch());

const editing = $derived(router.query.get("edit"));
let draft = $state.raw<EditorDraft | undefined>(undefined);
let copyOf = $state<string | undefined>(undefined);
let openError = $state.raw<ApiError | undefined>(undefined);

const running = $derived(board.scenarios.filter((scenario) => scenario.running));
const sensors = $derived(running.reduce((sum, scenario) => sum + scenario.sensors, 0));
const sub = $derived(
	!board.loaded
		? ""
		: running.length === 0
			? "nothing running"
			: `${running.length} running · ${counted(sensors, "sensor")}`,
);

/** The scenario that is highlighted while none is running. */
const suggested = $derived(
	board.scenarios.find((scenario) => scenario.name === "demo")?.name ?? board.scenarios[0]?.name,
);

const unsaved = new UnsavedDrafts(tabStorage);

/** Opens a scenario text in the editor and restores its unsaved changes. */
function edit(address: string, name: string, text: string): void {
	const opened = new EditorDraft(name, text);
	const changed = unsaved.get(address);
	if (changed !== undefined) {
		opened.name = changed.name;
		opened.write(changed.text);
	}
	draft = opened;
}

/** Opens the scenario named in the URL. A draft that is already open under that name is kept. */
async function open(name: string): Promise<void> {
	openError = undefined;
	copyOf = undefined;
	if (name === "new") {
		edit(
			name,
			copyName(
				"my-scenario",
				board.scenarios.map((each) => each.name),
			),
			STARTER_SCENARIO,
		);
		return;
	}
	try {
		const { yaml } = await simulatorApi.read(name);
		if (router.query.get("edit") !== name) return;
		const known = board.scenarios.find((each) => each.name === name);
		const isCopy = known?.source === "ready-made";
		copyOf = isCopy ? known.title || name : undefined;
		edit(
			name,
			isCopy
				? copyName(
						name,
						board.scenarios.map((each) => each.name),
					)
				: name,
			yaml,
		);
	} catch (thrown) {
		openError = ApiError.from(thrown);
	}
}

const ready = $derived(board.loaded);
let opened: string | null = null;
$effect(() => {
	if (!ready || editing === opened) return;
	opened = editing;
	// Saving a draft puts its name in the URL. That URL change must not reload the text in the editor.
	if (editing !== null && untrack(() => draft?.name === editing)) return;
	draft = undefined;
	openError = undefined;
	if (editing !== null) void untrack(() => open(editing));
});
// Must run after the effect above, which closes the draft of the previous URL.
$effect(() => {
	if (editing === null || draft === undefined) return;
	unsaved.keep(editing, draft.dirty ? { name: draft.name, text: draft.text } : undefined);
});
</script>

<PageHeader title={editing === null ? "Simulator" : "Scenario"} sub={editing === null ? sub : ""} />

{#if editing !== null}
	{#if openError}
		<EmptyState title="This scenario could not be opened">
			<span role="alert">{openError.message}</span>
			{#snippet actions()}
				<a class="btn btn-primary" href="/simulator">Back to the scenarios</a>
			{/snippet}
		</EmptyState>
	{:else if draft}
		<ScenarioEditor {draft} {board} {copyOf} />
	{:else}
		<Loading class="page text-soft">Opening the scenario …</Loading>
	{/if}
{:else if board.loaded && !board.enabled}
	<EmptyState title="The simulator is switched off">
		To use simulated devices, start the server with <code>SIMULATOR_ENABLED=true</code>. Real devices can
		still connect.
		{#snippet actions()}
			<a class="btn btn-primary" href="/sensors">See the sensors</a>
		{/snippet}
	</EmptyState>
{:else if !board.loaded}
	{#if board.error}
		<EmptyState title="Could not load the scenarios">
			<span role="alert">{board.error.message}</span>
			{#snippet actions()}
				<button type="button" class="btn btn-primary" onclick={() => board.refresh()}>Try again</button>
			{/snippet}
		</EmptyState>
	{:else}
		<Loading class="page text-soft">Loading scenarios …</Loading>
	{/if}
{:else}
	<div class="page">
		<div class="cluster justify-between gap-y-3 gap-x-5 mb-4 text-soft">
			<p class="max-w-[80ch]">
				A scenario is a group of devices that this server simulates. They use the same protocol as real
				devices and always show a <span class="tag">simulated</span> or
				<span class="tag">replayed</span>
				badge.
			</p>
			{#if person.isOperator}
				<a class="btn" href="/simulator?edit=new" data-testid="scenario-new"
					><Plus size={18} aria-hidden="true" />New scenario</a
				>
			{:else}
				<p class="max-w-[80ch]">
					Only operators can start scenarios here. You can add simulated people to your own rooms.
				</p>
			{/if}
		</div>
		{#each unsaved.all as [address, { name }] (address)}
			<p class="cluster gap-y-2 gap-x-3 mb-3">
				“{name}” has unsaved changes.
				<a class="btn" href="/simulator?edit={encodeURIComponent(address)}" data-testid="scenario-go-on">
					Continue editing
				</a>
			</p>
		{/each}
		{#if board.error}
			<p class="mb-3 text-warn" role="alert">▲ {board.error.message} What you see may be out of date.</p>
		{/if}
		{#if board.scenarios.length === 0}
			<EmptyState title="No scenarios">
				No built-in scenarios were found on the server. Create your own.
				{#snippet actions()}
					<a class="btn btn-primary" href="/simulator?edit=new">New scenario</a>
				{/snippet}
			</EmptyState>
		{/if}
		<section class="scenarios card-grid-310 gap-3.5" aria-label="Scenarios">
			{#each board.scenarios as scenario (scenario.name)}
				<ScenarioCard {scenario} {board} suggested={running.length === 0 && scenario.name === suggested} />
			{/each}
		</section>
	</div>
{/if}

<style>
/* An expanded card grows without stretching the others in its row. */
.scenarios:has(:global(details[open])) {
	align-items: start;
}
</style>
