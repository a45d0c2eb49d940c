<script lang="ts">
import { tick } from "svelte";
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import Problem from "../../ui/problem.svelte";

// Lets a guest correct their name. It renders nothing for anyone else, or for a sign-in with a host's link.

const attempt = new Attempt();
/** Undefined while the form is closed. */
let name = $state<string>();
let opener = $state<HTMLButtonElement>();

async function close(): Promise<void> {
	name = undefined;
	await tick();
	opener?.focus();
}

function save(): Promise<void> {
	return attempt.run(async () => {
		await accountApi.renameGuest(name!);
		await person.refresh();
		await close();
	});
}
</script>

{#if name !== undefined}
	<form class="flex! flex-wrap items-end gap-2" onsubmit={save}>
		<label class="grid basis-full! gap-1">
			<span>Your name</span>
			<input
				class="input w-full"
				required
				maxlength="50"
				name="name"
				autocomplete="name"
				bind:value={name}
				{@attach (input) => input.focus()}
			>
		</label>
		<button type="submit" class="btn btn-primary" disabled={name.trim() === ""}>Save</button>
		<button type="button" class="btn" onclick={close}>Cancel</button>
		<Problem message={attempt.problem} class="basis-full" />
	</form>
{:else if person.me?.is_guest && !person.me.restricted_to}
	<button type="button" class="btn" bind:this={opener} onclick={() => (name = person.me!.display_name)}>
		Change my name
	</button>
{/if}
