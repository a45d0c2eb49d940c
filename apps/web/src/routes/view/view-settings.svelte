<script lang="ts">
import { VIEW_LIMITS } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomHref } from "../../api/room-api.ts";
import { type SavedView, viewApi } from "../../api/view-api.ts";
import SaveViewForm from "../../features/viewer/saved/save-view-form.svelte";
import { deletionOf, savedViews } from "../../features/viewer/saved/saved-views.svelte.ts";
import type { ViewerState } from "../../features/viewer/viewer-state.svelte.ts";
import { myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import Problem from "../../ui/problem.svelte";

interface Props {
	viewer: ViewerState;
	saved: SavedView;
	onsaved: (view: SavedView) => void;
	close: () => void;
}

/** Renames, copies or deletes a saved view, or shows it in a room. */
const { viewer, saved, onsaved, close }: Props = $props();

const attempt = new Attempt();
let step = $state<"settings" | "copy" | "room">("settings");
let name = $state(untrack(() => saved.name));
let wall = $state(untrack(() => saved.wall === true));

const copyName = $derived(`Copy of ${saved.name}`);

const save = (): Promise<void> =>
	attempt.run(async () => {
		onsaved(await savedViews.replace(saved.id, { ...saved, name: name.toWellFormed(), wall }));
		close();
	});

const remove = (): Promise<void> =>
	attempt.run(
		async () => {
			await savedViews.remove(saved);
			router.navigate("/", { replace: true });
		},
		{ question: deletionOf(saved.name) },
	);

const showIn = (roomId: string): Promise<void> =>
	attempt.run(async () => {
		await viewApi.showInRoom(roomId, saved.id);
		router.navigate(`${roomHref(roomId)}?panel=dashboard`);
	});
</script>

{#if step === "copy"}
	<SaveViewForm {viewer} suggestedName={copyName} {close} />
{:else if step === "room"}
	<h2>Show in a room</h2>
	<p>
		It replaces the room's dashboard. Each member sees only the lanes of the sensors that are shared with
		them.
	</p>
	<div class="vstack gap-1.5">
		{#each myRooms.hosted as room (room.id)}
			<button type="button" class="btn h-auto wrap-anywhere" onclick={() => showIn(room.id)}>
				{room.name}
			</button>
		{/each}
	</div>
	<Problem message={attempt.problem} />
	<button type="button" class="btn justify-self-end" onclick={close}>Cancel</button>
{:else}
	<form onsubmit={save}>
		<h2>Manage view</h2>
		<label class="field">
			<span>Name</span>
			<input class="input" name="name" maxlength={VIEW_LIMITS.nameLength} required bind:value={name}>
		</label>
		<label class="hstack touch-target gap-3">
			<input type="checkbox" class="checkbox" bind:checked={wall}>
			Open as a wall display
		</label>
		<div class="cluster gap-1.5">
			<button type="button" class="btn" onclick={() => (step = "copy")}>Save as a copy</button>
			{#if myRooms.hosted.length > 0}
				<button type="button" class="btn" onclick={() => (step = "room")}>Show in a room</button>
			{/if}
		</div>
		<Problem message={attempt.problem} />
		<div class="modal-action mt-0">
			<button type="button" class="btn btn-ghost mr-auto text-crit" onclick={remove}>Delete …</button>
			<button type="button" class="btn" onclick={close}>Cancel</button>
			<button type="submit" class="btn btn-primary">Save</button>
		</div>
	</form>
{/if}
