<script lang="ts">
import type { Camera, Object3DItem } from "@sensocto/protocol";
import { untrack } from "svelte";
import { ApiError } from "../../../../api/api-error.ts";
import { sentenceCase } from "../../../../text/readable-name.ts";
import { word } from "../../../../text/word.ts";
import Loading from "../../../../ui/loading.svelte";
import type { SceneLoading } from "./read-scene-file.ts";
import type { SceneView } from "./scene-view.ts";

interface Props {
	item: Object3DItem;
	/** The shared camera; null for the front view. */
	camera: Camera | null;
	/** Whether local camera changes are shared with the room. */
	isMine: boolean;
	/** Whether this user has control. Otherwise the view follows the shared camera, which another server may move. */
	hasControl: boolean;
	download: SceneLoading["download"];
	turned: (camera: Camera) => void;
}

const { item, camera, hasControl, isMine, download, turned }: Props = $props();

const SIDES = ["front", "side", "top"] as const;

let place = $state<HTMLElement>();
let view = $state.raw<SceneView>();
let progress = $state(0);
let problem = $state("");
/** Set when the user moves the camera while another user has control. The tab then keeps its own view. */
let isAway = $state(false);
let width = $state(0);
/**
 * Whether the panel has been visible. Until then, neither the scene nor three.js is loaded, as on a phone that shows
 * another section of the room.
 */
let wasShown = $state(false);

$effect(() => {
	if (width > 0) wasShown = true;
});

$effect(() => {
	const at = place;
	if (at === undefined || !wasShown) return;
	const ending = new AbortController();
	let made: SceneView | undefined;
	const open = async (): Promise<void> => {
		// three.js is larger than the rest of the app, so it is loaded with the first scene.
		const { SceneView } = await import("./scene-view.ts");
		if (ending.signal.aborted) return;
		made = new SceneView(at, turn);
		await made.show(
			untrack(() => item),
			{
				download,
				signal: ending.signal,
				onProgress: (part) => {
					progress = part;
				},
			},
		);
		view = made;
	};
	open().catch((error: unknown) => {
		if (!ending.signal.aborted) problem = ApiError.from(error).message;
	});
	return () => {
		ending.abort();
		made?.close();
	};
});

$effect(() => {
	if (view !== undefined && !isAway && !hasControl) view.glide(camera ?? view.lookFrom("front"));
});

// A user who joins starts with the shared camera, even if no one has control.
$effect(() => {
	if (view !== undefined) untrack(() => camera !== null && view?.place(camera));
});

function lookFrom(side: (typeof SIDES)[number]): void {
	const look = view?.lookFrom(side);
	if (look === undefined) return;
	view?.glide(look);
	turn(look);
}

function turn(look: Camera): void {
	isAway = !isMine;
	if (isMine) turned(look);
}
</script>

<div
	class="screen"
	bind:this={place}
	bind:clientWidth={width}
	data-testid="scene"
	data-loaded={view !== undefined}
>
	{#if problem || view === undefined}
		<Loading class="grid absolute inset-0 place-items-center p-4 text-center" {problem}
			>Loading {item.title}: {Math.round(progress * 100)} %</Loading
		>
	{/if}
</div>
<div class="flex flex-wrap gap-2">
	{#each SIDES as side (side)}
		<button type="button" class="chip" disabled={view === undefined} onclick={() => lookFrom(side)}>
			{sentenceCase(word(side))}
		</button>
	{/each}
	{#if isAway && !isMine}
		<button type="button" class="chip" onclick={() => (isAway = false)}>Back to shared view</button>
	{/if}
</div>

<style>
.screen {
	position: relative;
	aspect-ratio: 4 / 3;
	border-radius: 8px;
	overflow: hidden;
	background: var(--surface-2);
	touch-action: none;
}

.screen :global(canvas) {
	display: block;
	width: 100%;
	height: 100%;
}
</style>
