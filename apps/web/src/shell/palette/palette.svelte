<script lang="ts">
import { untrack } from "svelte";
import { ApiError } from "../../api/api-error.ts";
import { rest } from "../../api/rest-client.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { word } from "../../text/word.ts";
import { LoadedCode } from "../../ui/loaded-code.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { ownItems } from "./palette-items.ts";
import { type Found, foundItem, matching, type PaletteItem } from "./palette-match.ts";

const { close }: { close: () => void } = $props();

let dialog = $state<HTMLDialogElement>();
let text = $state("");
let found = $state.raw<readonly PaletteItem[]>([]);
let problem = $state("");
let at = $state(0);
/** The query to which `found` belongs. */
let foundFor = $state("");
/** Whether Enter was pressed before the results had arrived. */
let isEntered = $state(false);

const own = $derived(
	ownItems().map((item) => ({ ...item, title: word(item.title), detail: word(item.detail) })),
);
// Every page contains the palette, so the saved views load on demand.
const saved = new LoadedCode(() => import("../../features/viewer/saved/saved-views.svelte.ts"));
const views = $derived(
	(saved.value?.savedViews.all ?? []).map(({ href, id, name }) => ({
		id: ["view", id ?? name].join(" "),
		title: name,
		detail: word("saved view"),
		href,
	})),
);
const topicModule = new LoadedCode(() => import("./topic-items.ts"));
const topics = $derived(text.trim() === "" ? [] : (topicModule.value?.topicItems() ?? []));
const foundViews = $derived(matching(views, text));
const items = $derived([
	...foundViews,
	...found.filter((item) => !foundViews.some(({ id }) => id === item.id)),
	...matching(own, text),
	...matching(topics, text),
]);
const isCurrent = $derived(foundFor === text.trim());
const active = $derived(items[Math.min(at, items.length - 1)]);

$effect(() => dialog?.showModal());
$effect(() => void saved.value?.savedViews.refresh());

// Each keystroke starts a new search and discards the previous one.
$effect(() => {
	const term = text.trim();
	at = 0;
	isEntered = false;
	if (term === "") {
		[found, foundFor] = [[], ""];
		return;
	}
	const controller = new AbortController();
	rest
		.request<{ results: Found[] }>(`/api/search?q=${encodeURIComponent(term)}`, {
			signal: controller.signal,
		})
		.then(({ results }) => {
			[found, foundFor] = [results.map(foundItem), term];
			problem = "";
		})
		.catch((error: unknown) => {
			if (controller.signal.aborted) return;
			[found, foundFor] = [[], term];
			problem = ApiError.from(error).message;
		});
	return () => controller.abort();
});

$effect(() => {
	if (active)
		document.getElementById(`palette-${items.indexOf(active)}`)?.scrollIntoView({ block: "nearest" });
});

$effect(() => {
	if (!isEntered || !isCurrent) return;
	isEntered = false;
	untrack(() => choose(active));
});

let isDone = false;

/**
 * Closes the palette, at most once. It does not wait for the dialog's asynchronous `close` event, because the next
 * dialog may already be open when that event fires.
 */
function end(): void {
	if (isDone) return;
	isDone = true;
	dialog?.close();
	close();
}

function choose(item: PaletteItem | undefined): void {
	if (item === undefined) return;
	end();
	item.run?.();
	if (item.href !== undefined) router.navigate(item.href);
}

function onkeydown(event: KeyboardEvent): void {
	const last = items.length - 1;
	if (event.key === "ArrowDown") at = at >= last ? 0 : at + 1;
	else if (event.key === "ArrowUp") at = at <= 0 ? last : at - 1;
	else if (event.key === "Enter") isEntered = true;
	else return;
	event.preventDefault();
}
</script>

<dialog class="modal" bind:this={dialog} aria-label="Search" onclose={end}>
	<div class="modal-box box">
		<input
			type="text"
			role="combobox"
			aria-label="Search sensors, signals, rooms, people, pages and actions"
			aria-expanded="true"
			aria-controls="palette-list"
			aria-activedescendant={active ? `palette-${items.indexOf(active)}` : undefined}
			placeholder="Sensors, signals, rooms, people, pages"
			autocomplete="off"
			spellcheck="false"
			maxlength="100"
			data-testid="palette-input"
			bind:value={text}
			{onkeydown}
		>
		<div class="found p-2 overflow-y-auto" id="palette-list" role="listbox" aria-label="Results">
			{#each items as item, index (item.id)}
				<button
					class="hstack touch-target"
					type="button"
					tabindex="-1"
					id="palette-{index}"
					role="option"
					aria-selected={item === active}
					onclick={() => choose(item)}
					onpointermove={() => (at = index)}
				>
					<span class="truncate">{item.title}</span>
					<small class="flex-none text-soft">{item.detail}</small>
				</button>
			{/each}
		</div>
		{#if problem}
			<Problem class="px-5 pt-2 pb-4.5" message={problem} />
		{:else if items.length === 0}
			<p class="px-5 pt-2 pb-4.5 text-soft" role="status">Nothing matches “{text}”.</p>
			<a class="btn mx-5 mb-4.5" href="/help?q={encodeURIComponent(text)}" onclick={end}>Search the manual</a>
		{/if}
	</div>
	<form method="dialog" class="modal-backdrop">
		<button type="submit" aria-label="Close the search" tabindex="-1"></button>
	</form>
</dialog>

<style>
.modal {
	place-items: start center;
	padding-top: 12dvh;
}

.box {
	display: flex;
	flex-direction: column;
	max-height: 70dvh;
	padding: 0;
	background: var(--surface-1);
	border: 1px solid var(--line);
}

input {
	flex: none;
	min-height: 56px;
	padding: 0 20px;
	font-size: 16px;
	color: var(--text-0);
	background: none;
	border-bottom: 1px solid var(--line);
	outline: none;
}

input::placeholder {
	color: var(--text-2);
	opacity: 1;
}

.found button {
	width: 100%;
	text-align: left;
	justify-content: space-between;
	gap: 14px;
	padding: 0 12px;
	border-radius: 10px;
}

.found [aria-selected="true"] {
	background: var(--surface-3);
}
</style>
