<script lang="ts">
import { DAY_MS, HOUR_MS, LINK_LIMITS, type View } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { type LinkLane, liveLinkApi } from "../../api/live-link-api.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { duration } from "../../text/duration.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import LinkList from "./link-list.svelte";
import { laneName } from "./link-text.ts";
import NewLink from "./new-link.svelte";

interface Props {
	view: Pick<View, "at" | "name"> & { id: string; window_ms: number };
	hasUnsavedChanges: boolean;
	/** Saves the window of a view that has none. */
	prepare: () => Promise<void>;
	close: () => void;
}

/** Lists what a live link to a saved view shows, and creates and revokes such links. */
const { view, hasUnsavedChanges, prepare, close }: Props = $props();

const LIFETIMES_MS = [HOUR_MS, DAY_MS, 7 * DAY_MS, 30 * DAY_MS];

const attempt = new Attempt();
let found = $state.raw<Awaited<ReturnType<typeof liveLinkApi.ofView>>>();
let created = $state.raw<{ id: string; url: string }>();
let lifetimeS = $state<number | null>(LINK_LIMITS.defaultLifetimeS);

const shown = $derived(found?.lanes.filter(({ state }) => state === "shown") ?? []);
const leftOut = $derived(found?.lanes.filter(({ state }) => state !== "shown") ?? []);

async function reload(): Promise<void> {
	found = await liveLinkApi.ofView(view.id);
	if (!found.links.some(({ id }) => id === created?.id)) created = undefined;
}
void attempt.load(reload);

const create = (): Promise<void> =>
	attempt.run(async () => {
		await prepare();
		created = await liveLinkApi.create(view.id, lifetimeS);
		await reload();
	});

function noteOf({ computed, look_back_ms }: LinkLane): string {
	if (!computed) return "";
	return look_back_ms > 0
		? `Only results. They look back ${duration(look_back_ms)} further.`
		: "Only results";
}
</script>

<h2>Share live</h2>
{#if found === undefined}
	<Loading problem={attempt.problem} />
{:else if created}
	<NewLink url={created.url} name={view.name} />
{:else}
	<form onsubmit={create}>
		{#if shown.length > 0}
			<p>
				{#if view.at === undefined}
					Anyone with the link sees the last {duration(view.window_ms)} of these lanes, without signing in:
				{:else}
					Anyone with the link sees these lanes from {dateTimeText(view.at - view.window_ms)} to
					{dateTimeText(view.at)}, without signing in:
				{/if}
			</p>
			<ul class="well grid gap-1 text-sm" data-testid="link-lanes">
				{#each shown as lane, index (index)}
					<li class="wrap-anywhere">{laneName(lane)} <span class="text-caption">{noteOf(lane)}</span></li>
				{/each}
			</ul>
			<p>
				It also shows the view's name and the alarm limits of gauges and bars. It has no notes, and cannot
				switch anything.
			</p>
		{/if}
		{#if leftOut.length > 0}
			<p>A link shows only your own sensors, and no replays. Left out: {leftOut.map(laneName).join(", ")}</p>
		{/if}
		{#if hasUnsavedChanges}
			<p>The link shows the view as it is saved, without your unsaved changes.</p>
		{/if}
		{#if shown.length > 0}
			<label class="field">
				<span>Expires</span>
				<select class="select" name="expires_in_s" bind:value={lifetimeS}>
					{#each LIFETIMES_MS as ms (ms)}
						<option value={ms / 1_000}>In {duration(ms)}</option>
					{/each}
					<option value={null}>Never</option>
				</select>
			</label>
			<Problem message={attempt.problem} />
			<button type="submit" class="btn btn-primary">Create link</button>
		{/if}
	</form>
{/if}
{#if found && found.links.length > 0}
	<h3>Links to this view</h3>
	<LinkList links={found.links} {reload} />
{/if}
<button type="button" class="btn justify-self-end" onclick={close}>Close</button>
