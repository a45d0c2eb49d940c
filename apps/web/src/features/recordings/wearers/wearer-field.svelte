<script lang="ts">
import type { RoomMember } from "@sensocto/protocol";
import type { Assignment } from "@sensocto/protocol/schemas";

interface Props {
	label: string;
	/** Undefined outside a room, where the field takes only a name. */
	members: readonly RoomMember[] | undefined;
	choice: Assignment | undefined;
	change: (choice: Assignment | undefined) => void;
}

/** Chooses a member or a name. */
const { label, members, choice, change }: Props = $props();

/** The option that shows the field for a name. */
const BY_NAME = "name";

const hasList = $derived(members !== undefined || choice?.user_id !== undefined);
const selected = $derived(choice === undefined ? "" : (choice.user_id ?? BY_NAME));

function select(value: string): void {
	if (value === "") change(undefined);
	else change(value === BY_NAME ? { name: "" } : { user_id: value });
}
</script>

{#if hasList}
	<label class="field wrap-anywhere">
		{label}
		<select class="select" bind:value={() => selected, select}>
			<option value="">Not assigned</option>
			{#each members as { id, name } (id)}
				<option value={id}>{name}</option>
			{/each}
			{#if choice?.user_id && !members?.some(({ id }) => id === selected)}
				<option value={selected}>Current wearer</option>
			{/if}
			<option value={BY_NAME}>Enter a name…</option>
		</select>
	</label>
{/if}
{#if !hasList || selected === BY_NAME}
	<label class="field wrap-anywhere">
		{hasList ? "Name or code" : label}
		<input
			class="input"
			maxlength="100"
			autocomplete="off"
			required={hasList}
			placeholder={hasList ? "" : "Name or code (optional)"}
			bind:value={() => choice?.name ?? "", (name) => change({ name })}
		>
	</label>
{/if}
