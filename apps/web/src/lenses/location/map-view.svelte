<script lang="ts">
import { reader } from "../../text/reader.ts";
import "leaflet/dist/leaflet.css";
import "./map.css";
import Crosshair from "@lucide/svelte/icons/crosshair";
import Maximize from "@lucide/svelte/icons/maximize";
import Minus from "@lucide/svelte/icons/minus";
import Plus from "@lucide/svelte/icons/plus";
import { untrack } from "svelte";
import { rest } from "../../api/rest-client.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { theme } from "../../stores/account/theme.svelte.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import { formatLength } from "./geodesy.ts";
import type { MapTrack } from "./map-track.ts";
import { TrackMap } from "./track-map.ts";

interface Props {
	tracks: readonly MapTrack[];
	/** Positions from this time on are drawn at full opacity. Epoch ms. */
	brightFromMs: number;
	chosen?: string | undefined;
	follow?: boolean;
	/** Description of the map for screen readers. */
	summary: string;
	onchoose?: (id: string) => void;
	onfollow?: (follow: boolean) => void;
}

const { tracks, brightFromMs, chosen, follow = false, summary, onchoose, onfollow }: Props = $props();

let host: HTMLElement;
let map = $state.raw<TrackMap>();
let caption = $state("");
/** The part of the caption that names the grid's origin. Hidden on phones for lack of space. */
let counted = $state("");
let failed = $state(false);

const setting = new Loaded(
	rest.request<{ tiles: { url: string; attribution: string } | null }>("/api/map-tiles"),
);
const tiles = $derived(setting.value?.tiles);
$effect(() => {
	if (tiles) map?.showTiles(tiles.url);
});

$effect(() => {
	const made = new TrackMap(host, {
		onChoose: (id) => onchoose?.(id),
		onMoved: () => onfollow?.(false),
		onBasemapError: () => (failed = true),
	});
	map = made;
	const observer = new ResizeObserver(() => made.resize());
	observer.observe(host);
	return () => {
		observer.disconnect();
		made.destroy();
	};
});

$effect(() => {
	if (!map) return;
	map.show(tracks, brightFromMs, chosen);
	const followed = follow ? tracks.find((track) => track.id === chosen) : undefined;
	if (followed) map.centre(followed);
	else map.autoFit();
	const anchor =
		tracks.find((track) => track.id === chosen && track.first) ?? tracks.find((track) => track.first);
	const { kind, step } = map.grid;
	const isMetres = kind === "metres" && anchor !== undefined;
	caption = isMetres ? `Grid ${formatLength(step.metres, step.unit)}` : "Grid in degrees";
	counted = isMetres ? `, measured from the start of ${anchor.name}’s trail` : "";
});

/** The track last zoomed to. The map zooms to a followed track once, and then only keeps it centred. */
let zoomedTo: string | undefined;
$effect(() => {
	if (!map || !follow) {
		zoomedTo = undefined;
		return;
	}
	if (zoomedTo === chosen) return;
	zoomedTo = chosen;
	map.fit(untrack(() => tracks).filter((track) => track.id === chosen));
});

$effect(() => {
	theme.resolved;
	map?.restyle();
});
$effect(() => map?.measureIn(reader().system));
</script>

<div class="map relative h-full min-h-60 border border-line rounded-box overflow-hidden isolate">
	<section class="host" bind:this={host} aria-label="Map. Arrow keys move it, plus and minus zoom."></section>
	<div class="grid absolute top-7 right-2.5 z-1000 gap-1.5">
		<button type="button" title="Zoom in" aria-label="Zoom in" onclick={() => map?.zoom(1)}>
			<Plus size={18} aria-hidden="true" />
		</button>
		<button type="button" title="Zoom out" aria-label="Zoom out" onclick={() => map?.zoom(-1)}>
			<Minus size={18} aria-hidden="true" />
		</button>
		<button
			type="button"
			title="Show all tracks"
			aria-label="Show all tracks"
			data-testid="map-fit"
			onclick={() => {
				onfollow?.(false);
				map?.fit();
			}}
		>
			<Maximize size={18} aria-hidden="true" />
		</button>
		{#if onfollow}
			<button
				type="button"
				title={chosen ? "Keep the selected track centred" : "Select a track to follow it"}
				aria-label="Follow the selected track"
				aria-pressed={follow}
				disabled={!chosen}
				data-testid="map-follow"
				onclick={() => onfollow(!follow)}
			>
				<Crosshair size={18} aria-hidden="true" />
			</button>
		{/if}
	</div>
	<p class="caption">
		<span
			>{caption}<span class="phone:hidden">{counted}</span>
			· {failed ? "borders could not be loaded" : "borders: Natural Earth"}</span
		>
		{#if tiles}
			<span>{tiles.attribution}</span>
		{:else if tiles === null && person.isOperator}
			<span><a class="pointer-events-auto underline" href="/help/web-ui#maps">Add streets</a></span>
		{/if}
	</p>
	<p class="hint" role="status" aria-live="off">{summary}</p>
</div>

<style>
.host {
	position: absolute;
	inset: 0;
	background: var(--water);
}

button {
	display: grid;
	place-items: center;
	width: var(--touch);
	height: var(--touch);
	border-radius: 11px;
	border: 1px solid var(--line);
	background: var(--surface-1);
	color: var(--text-1);
}

button[aria-pressed="true"] {
	background: var(--accent);
	color: var(--accent-ink);
}

button:disabled {
	color: var(--text-2);
	opacity: 0.6;
	cursor: default;
}

button:hover:not(:disabled) {
	color: var(--text-0);
}

.caption {
	position: absolute;
	right: 8px;
	bottom: 6px;
	left: 150px;
	z-index: 1000;
	text-align: right;
	font-size: 12px;
	color: var(--text-1);
	pointer-events: none;
}

.caption > span {
	background: color-mix(in srgb, var(--surface-1) 82%, transparent);
	border-radius: 6px;
	padding: 1px 6px;
}

@media (max-width: 760px) {
	.caption {
		left: 100px;
	}
}
</style>
