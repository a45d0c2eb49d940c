<script lang="ts">
import type { Camera, SharedObject3D } from "@sensocto/protocol";
import { throttleLatest } from "../../throttle-latest.ts";
import PlaylistCard from "../playlist/playlist-card.svelte";
import { SharedPlaylist } from "../playlist/shared-playlist.svelte.ts";
import type { PlaylistRoom, SurfaceProps } from "../surface.ts";
import SceneScreen from "./scene-screen.svelte";

const { live, mayForce, now }: SurfaceProps<PlaylistRoom> = $props();

/** Interval for sending camera changes, in ms. */
const SEND_INTERVAL_MS = 200;

const playlist = new SharedPlaylist<SharedObject3D>(() => live, "object3d");
const item = $derived(playlist.item);

const looks = throttleLatest(SEND_INTERVAL_MS, (camera: Camera) => void playlist.act("look", { camera }));
</script>

<PlaylistCard
	{playlist}
	{mayForce}
	{now}
	roomId={live.room?.id ?? ""}
	label="3D scene"
	heading="3D scene"
	invitation="Add a 3D scan or model. Everyone sees it from the same angle."
	entries="Scenes"
	choose="show"
	accept=".ply,.splat,.ksplat,.spz,.sog,.glb"
	testid="scene-file"
	sample={{ create: async () => (await import("./sample-scene.ts")).sampleScene() }}
>
	{#if item}
		{#key item.id}
			<SceneScreen
				{item}
				camera={playlist.shared?.player.camera ?? null}
				hasControl={playlist.hasControl}
				isMine={playlist.isMine}
				download={live.peer?.download}
				turned={looks.put}
			/>
		{/key}
	{/if}
</PlaylistCard>
