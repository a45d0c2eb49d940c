<script lang="ts">
import type { SharedMedia, SharedObject3D } from "@sensocto/protocol";
import { onMount } from "svelte";
import { SvelteSet } from "svelte/reactivity";
import { router } from "../../stores/navigation/router.svelte.ts";
import { word } from "../../text/word.ts";
import AnnotationsPanel from "../rooms/annotations/annotations-panel.svelte";
import type { RoomSession } from "../rooms/room-session.svelte.ts";
import { followRoomClock } from "../rooms/room-time.svelte.ts";
import { loadPanel } from "../rooms/surfaces/panels.ts";
import type { Shared } from "../rooms/surfaces/playlist/shared-playlist.svelte.ts";
import { enabledSurfaces } from "../rooms/surfaces/registry.ts";
import SurfacePanel from "../rooms/surfaces/surface-panel.svelte";
import PeoplePanel from "./people-panel.svelte";

interface Props {
	live: RoomSession;
	/** The selected section. Narrow screens show only this one. */
	panel: string;
}

const { live, panel }: Props = $props();

const TICK_MS = 500;
/** Delay before the unused panels are loaded, in ms. Their playlists can also be edited during an outage. */
const PRELOAD_AFTER_MS = 3_000;

const enabled = $derived(enabledSurfaces(live.room));
/** The dashboard takes the place of the signals. */
const surfaces = $derived(enabled.filter(({ name }) => name !== "dashboard"));
/** The surfaces that the user has opened or that have been in use. They stay, so that the panel does not jump. */
const opened = new SvelteSet<string>();
$effect(() => {
	for (const { name } of surfaces)
		if (
			name === panel ||
			(name === "pacer" && live.isPaced) ||
			live.surface<Partial<Shared>>(name)?.items?.length
		)
			opened.add(name);
});
const unused = $derived(surfaces.filter(({ name }) => !opened.has(name)));

/** The surfaces that have a picture. Music needs no space. */
const pictures = $derived(
	surfaces.filter(({ name }) => {
		const shared = live.surface<Partial<SharedMedia | SharedObject3D>>(name);
		return shared?.items?.some(({ id, kind }) => id === shared.player?.item_id && kind !== "audio");
	}),
);
/** The surface that the room has used last. It stays, so that a pause does not change the layout. */
let lastUsed = $state<string>();
$effect(() => {
	if (live.surface<SharedMedia>("media")?.player.state === "playing") lastUsed = "media";
	else if (live.surface<SharedObject3D>("object3d")?.control.holder) lastUsed = "object3d";
});
/** The surface that takes the main area of a wide screen. */
const main = $derived(pictures.find(({ name }) => name === (router.query.get("panel") ?? lastUsed)));
const offered = $derived([
	...(main || panel === "dashboard" ? [{ name: "signals", label: "Signals" }] : []),
	...surfaces.filter(
		(surface) => surface !== main && (unused.includes(surface) || pictures.includes(surface)),
	),
	...enabled.filter(
		({ name }) => name === "dashboard" && name !== panel && (live.dashboard || live.mayChange),
	),
]);

onMount(() => {
	// A panel reports a failure when it is opened.
	const timer = setTimeout(
		() => Promise.allSettled(unused.map(({ name }) => loadPanel(name))),
		PRELOAD_AFTER_MS,
	);
	return () => clearTimeout(timer);
});

const clock = followRoomClock(() => live);
let now = $state(clock.now());
$effect(() => {
	const timer = setInterval(() => (now = clock.now()), TICK_MS);
	return () => clearInterval(timer);
});
</script>

{#if offered.length > 0}
	<div class="cluster -order-2 gap-2 text-soft max-[1100px]:hidden">
		Show…
		{#each offered as { label, name } (name)}
			<button type="button" class="chip" onclick={() => router.setQuery({ panel: name })}>
				{word(label)}
			</button>
		{/each}
	</div>
{/if}
{#each surfaces.filter((surface) => !unused.includes(surface)) as { name } (name)}
	<div
		class="part vstack gap-3.5"
		class:selected={panel === name}
		data-part={name}
		class:main={main?.name === name}
	>
		<SurfacePanel {name} {live} mayForce={live.mayChange} {clock} {now} />
	</div>
{/each}
<div class="part vstack gap-3.5" class:selected={panel === "people"} data-part="people">
	<PeoplePanel {live} />
	<AnnotationsPanel {live} mayChange={live.mayChange && live.mayWrite} {now} />
</div>
