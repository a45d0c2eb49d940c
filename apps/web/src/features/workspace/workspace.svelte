<script lang="ts">
import type { Snippet } from "svelte";
import type { Lens } from "../../lenses/registry.ts";
import { shareVerdictStyle } from "../../lenses/synchrony/verdict-style.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { StoredNumber } from "../../stores/stored-number.svelte.ts";
import { word } from "../../text/word.ts";
import Divider from "../../ui/divider.svelte";
import OnDemand from "../../ui/on-demand.svelte";
import { shareAnnotations } from "../rooms/annotations/share-annotations.svelte.ts";
import type { RoomSession } from "../rooms/room-session.svelte.ts";
import HeldControl from "../rooms/surfaces/control/held-control.svelte";
import { enabledSurfaces, findSurface, SURFACES } from "../rooms/surfaces/registry.ts";

interface Props {
	live: RoomSession;
	lens: Lens | undefined;
	/** Whether only the signals are shown. */
	isFolded?: boolean;
	/** The signals. */
	children: Snippet;
}

const { live, lens, isFolded = false, children }: Props = $props();

const panel = $derived(router.query.get("panel") ?? "signals");

shareAnnotations(() => live);
shareVerdictStyle(() => ({ isPaced: live.isPaced, isPlain: !live.isLobby && !live.mayChange }));

// Report the current view, so that other users can see it and follow.
$effect(() => live.look({ panel: panel === "signals" ? (lens?.id ?? null) : panel }));

const hasDashboard = $derived(panel === "dashboard" && !live.isLobby);
const panels = $derived([
	{ id: "signals", label: "Signals" },
	...enabledSurfaces(live.room)
		.filter(({ name }) => name !== "dashboard" || live.dashboard || hasDashboard)
		.map(({ label, name }) => ({ id: name, label: word(label) })),
	{ id: "people", label: "Members" },
]);

/** Width of the side panel, in px. */
const side = new StoredNumber("room-side", 340);
</script>

{#if !isFolded}
	<nav class="panels" class:bar={!live.isLobby} aria-label="Room sections">
		{#each panels as { id, label } (id)}
			<button
				type="button"
				class="chip"
				aria-pressed={panel === id}
				onclick={() => router.setQuery({ panel: id === "signals" ? null : id })}
			>
				{label}
			</button>
		{/each}
	</nav>
{/if}

{#each SURFACES as { name: surface } (surface)}
	<HeldControl {live} {surface} hidden={isFolded ? "everywhere" : panel === surface ? "nowhere" : "phones"} />
{/each}

<div
	class="room"
	class:folded={isFolded}
	class:on-surface={findSurface(panel) !== undefined && !hasDashboard}
	data-panel={isFolded || hasDashboard ? "signals" : panel}
	style:--side="{side.value}px"
>
	<div class="signals">
		{#if hasDashboard}
			<div class="page">
				<OnDemand load={() => import("../rooms/surfaces/dashboard/dashboard-panel.svelte")}>
					{#snippet children(DashboardPanel)}
						<DashboardPanel {live} />
					{/snippet}
				</OnDemand>
			</div>
		{:else}
			{@render children()}
		{/if}
	</div>
	{#if !isFolded}
		<div class="edge">
			<Divider label="Side panel width" min={280} max={900} bind:width={side.value} />
		</div>
		<aside class="vstack">
			<OnDemand load={() => import("./room-side.svelte")}>
				{#snippet children(RoomSide)}
					<RoomSide {live} {panel} />
				{/snippet}
			</OnDemand>
		</aside>
	{/if}
</div>

<style>
.room {
	display: grid;
	grid-template-columns: minmax(0, 1fr) auto min(var(--side), 60vw);
	align-items: start;
}

.folded {
	grid-template-columns: minmax(0, 1fr);
}

aside {
	gap: 14px;
	padding: 14px 22px 28px 0;
}

.edge {
	display: grid;
	align-self: stretch;
}

.panels {
	display: none;
}

/* A video or a scene swaps places with the signals. Moving its element instead would restart the player. */
@media (min-width: 1101px) {
	.room:has(:global(.part.main)) {
		aside {
			order: -2;
			padding-inline: 22px 0;
		}

		.edge {
			order: -1;
		}
	}

	aside > :global(:is(.main, .selected:not([data-part="people"]))) {
		order: -1;
	}

	aside :global(:is(video, iframe, .come, .screen)) {
		width: 100%;
		max-height: 56dvh;
	}
}

@media (max-width: 1100px) {
	.panels {
		display: flex;
		flex-wrap: wrap;
		gap: 5px;
		padding: 12px 14px 0;
	}

	.panels .chip {
		justify-content: center;
		min-width: 44px;
		padding-inline: min(14px, 2.5vw);
	}

	.room {
		grid-template-columns: minmax(0, 1fr);
	}

	aside {
		padding: 12px 14px calc(92px + env(safe-area-inset-bottom));
	}

	.edge,
	.room[data-panel="signals"] aside,
	.room[data-panel="people"] .signals,
	.room:is(.on-surface, [data-panel="people"]) aside > :global(.part:not(.selected)) {
		display: none;
	}

	/* Show a surface above the signals that it affects. */
	.room.on-surface aside {
		order: -1;
		padding-bottom: 0;
	}
}

/* On phones, a room's sections replace the main navigation. The header links back to the list of rooms. */
@media (max-width: 760px) {
	:global(.app:has(.panels.bar) > nav) {
		display: none;
	}

	.bar {
		position: fixed;
		inset: auto 0 0;
		z-index: 20;
		flex-wrap: nowrap;
		gap: 0;
		overflow-x: auto;
		padding: 2px 4px calc(2px + env(safe-area-inset-bottom));
		background: var(--surface-1);
		border-top: 1px solid var(--line);
	}

	.bar .chip {
		flex: 1 0 auto;
		padding-inline: 6px;
		border-color: transparent;
		border-radius: 12px;
	}

	/* With a dashboard, six sections share the bar. */
	.bar:has(> :nth-child(6)) .chip {
		padding-inline: 3px;
		font-size: 12px;
	}
}
</style>
