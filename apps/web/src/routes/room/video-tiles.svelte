<script lang="ts">
import { MediaQuery } from "svelte/reactivity";
import type { Call } from "../../features/calls/call.svelte.ts";
import PersonTile from "../../features/meeting/person-tile.svelte";
import type { Tile } from "../../features/meeting/tiles.ts";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";

interface Props {
	live: RoomSession;
	call: Call;
	/** The people whose camera is on, starting with the user. */
	tiles: readonly Tile[];
	/** Whether the videos are the main thing on the stage. Otherwise they are a strip beside it. */
	isLarge: boolean;
	/** Mutes a participant; undefined unless the user is a host. */
	mute: ((id: string) => void) | undefined;
}

const { live, call, tiles, isLarge, mute }: Props = $props();

const isPhone = new MediaQuery("max-width: 760px");
const isHost = (id: string): boolean => ["owner", "admin"].includes(live.people.get(id)?.role ?? "");
const pinned = $derived(tiles.find(({ id }) => id === call.pinnedId));
const first = $derived(pinned ?? tiles.find(({ other, personId }) => other && isHost(personId)));
const main = $derived(isLarge && tiles.length > 1 ? (isPhone.current ? first : pinned) : undefined);
const columns = $derived(main ? 4 : tiles.length <= 3 ? tiles.length : Math.ceil(Math.sqrt(tiles.length)));
</script>

<ul class:large={isLarge} style:--columns={columns} aria-label="Videos" data-testid="videos">
	{#each first ? [first, ...tiles.filter((tile) => tile !== first)] : tiles as tile (tile.key)}
		<PersonTile {tile} {call} isMain={tile === main} token={live.colorOf(tile.personId)} {mute} />
	{/each}
</ul>

<style>
ul {
	display: grid;
	grid-area: videos;
	grid-auto-rows: 144px;
	align-content: safe center;
	gap: 8px;
	width: clamp(160px, 17vw, 264px);
	min-height: 0;
	padding: 4px 12px;
	padding-right: 4px;
	overflow: auto;
}

.large {
	grid-area: main;
	grid-template-columns: repeat(var(--columns), minmax(0, 1fr));
	grid-auto-rows: minmax(120px, calc(70vw / var(--columns)));
	width: auto;
	padding-right: 12px;
}

ul :global(.main) {
	grid-area: span 3 / span 3;
}

@media (max-width: 760px), (orientation: landscape) and (max-height: 500px) {
	ul:not(.large) {
		grid-auto-flow: column;
		grid-auto-columns: clamp(104px, 20dvh, 170px);
		grid-auto-rows: clamp(72px, 14dvh, 120px);
		justify-content: safe center;
		width: auto;
		padding-inline: 8px;
	}

	.large {
		grid-template-columns: repeat(2, minmax(0, 1fr));
		grid-auto-rows: minmax(120px, 1fr);
		padding-inline: 8px;
	}

	/* The main picture leaves room for the row below it, which has the self-view. */
	.large:has(:global(.main)) {
		grid-template-rows: minmax(min(248px, 100% - 128px), 2fr);
	}

	ul :global(.main) {
		grid-area: auto / span 2;
	}

	.large > :global(:first-child:nth-last-child(odd)),
	.large > :global(:is(:first-child:nth-last-child(2), :last-child:nth-child(2))) {
		grid-column: span 2;
	}
}
</style>
