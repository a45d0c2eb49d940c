<script lang="ts">
import { roomApi, roomHref } from "../../api/room-api.ts";
import AccountForm from "../../features/account/account-form.svelte";
import { router } from "../../stores/navigation/router.svelte.ts";

let name = $state("");
let description = $state("");
let isPublic = $state(false);

async function send(): Promise<void> {
	const room = await roomApi.make({
		name: name.trim(),
		description: description.trim() || null,
		is_public: isPublic,
	});
	router.navigate(roomHref(room.id), { replace: true });
}
</script>

<AccountForm title="New room" action="Create room" {send}>
	<label>
		Name
		<input class="input" maxlength="100" required name="name" bind:value={name} data-testid="room-name">
	</label>
	<label>
		Description (optional)
		<input class="input" maxlength="500" name="description" bind:value={description}>
	</label>
	<label class="switch">
		<input type="checkbox" class="toggle" bind:checked={isPublic}>
		<span>
			Open to everyone on this server <small>Otherwise, people need the room code to join.</small>
		</span>
	</label>
	{#snippet foot()}
		<a class="btn btn-ghost" href="/rooms">Back</a>
	{/snippet}
</AccountForm>

<style>
.switch {
	display: flex;
	gap: 12px;
	align-items: center;
	min-height: var(--touch);
}

small {
	display: block;
	color: var(--text-2);
}
</style>
