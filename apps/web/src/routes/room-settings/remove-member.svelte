<script lang="ts">
import UserMinus from "@lucide/svelte/icons/user-minus";
import type { RoomView } from "@sensocto/protocol";
import DialogButton from "../../ui/dialog-button.svelte";

/** Removes a member from the room after a confirmation. */
const { name, room, remove }: { name: string; room: RoomView; remove: () => void } = $props();
</script>

<DialogButton label="Remove {name}" icon={UserMinus} text="Remove" testid="remove-member">
	{#snippet children(close)}
		<h2>Remove {name}?</h2>
		<p>
			They leave the room and its call immediately. The room gets a new code, so its old invite links stop
			working. Other members stay in the room.
		</p>
		{#if room.is_public && !room.waiting_room}
			<p class="text-warn">
				This room is open to everyone on this server, so they can return under another name. To prevent that,
				turn on the waiting room.
			</p>
		{/if}
		<div class="modal-action">
			<button type="button" class="btn" onclick={close}>Cancel</button>
			<button
				type="button"
				class="btn btn-error"
				onclick={() => {
					remove();
					close();
				}}
			>
				Remove
			</button>
		</div>
	{/snippet}
</DialogButton>
