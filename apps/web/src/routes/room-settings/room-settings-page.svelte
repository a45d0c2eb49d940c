<script lang="ts">
import { type RoomMember, type RoomRole, type RoomView, roomTopic } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi, roomHref } from "../../api/room-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import KindsCard from "../../features/rooms/kinds/kinds-card.svelte";
import { SURFACES } from "../../features/rooms/surfaces/registry.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { word } from "../../text/word.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import SettingsCard from "../../ui/settings-card.svelte";
import type { PageProps } from "../pages.ts";
import DeviceLink from "./device-link.svelte";
import NewInviteLink from "./new-invite-link.svelte";
import OtherServers from "./other-servers.svelte";
import PrivacyCard from "./privacy-card.svelte";

const { params }: PageProps = $props();

const reading = new Attempt();
const saving = new Attempt();
const managing = new Attempt();
const renewing = new Attempt();
const ending = new Attempt();
let room = $state.raw<RoomView>();
let members = $state.raw<readonly RoomMember[]>([]);
let name = $state("");
let description = $state("");
let saved = $state(false);
let removed = $state(false);
let hasRemovedMember = $state(false);

const id = $derived(params.id ?? "");
const isOwner = $derived(room?.my_role === "owner");
const isRemote = $derived(room !== undefined && room.led_elsewhere !== null);
const ROLES: readonly (readonly [RoomRole, string])[] = [
	["admin", "Admin"],
	["member", "Member"],
	["viewer", "Viewer"],
];

const read = async (): Promise<void> => {
	const isFirst = untrack(() => room?.id) !== id;
	[room, members] = await Promise.all([roomApi.get(id), roomApi.members(id)]);
	// Fill the form only on the first load, so that later room updates do not overwrite the user's unsaved input.
	if (!isFirst) return;
	name = room.name;
	description = room.description ?? "";
};
$effect(() => void reading.load(read));
// Joining the channel keeps members and roles up to date, and shows the host as present in the room.
$effect(() => {
	const channel = session.socket.channel(roomTopic(id), {});
	for (const event of ["member_joined", "member_left", "room_updated"])
		channel.on(event, () => void managing.load(read));
	// The banner reports a lost connection, and the channel keeps retrying.
	channel.join().catch(() => {});
	return () => void channel.leave();
});

const save = () => {
	saved = false;
	return saving.run(async () => {
		await roomApi.change(id, { name: name.trim(), description: description.trim() || null });
		saved = true;
	});
};
const turn = (change: Parameters<typeof roomApi.change>[1]) =>
	saving.run(async () => {
		await roomApi.change(id, change);
		await read();
	});
const renewCode = () =>
	renewing.run(() => roomApi.renewCode(id).then(read), {
		question: {
			title: "Create a new code?",
			loss: "The old code and its links stop working. Members stay in the room.",
			action: "New code",
		},
	});

function setRole(member: RoomMember, role: RoomRole): Promise<void> {
	const question = {
		title: `Make ${member.name} the owner?`,
		loss: "You become an admin, and can no longer change roles or delete the room. Only the new owner can undo this.",
		action: "Transfer ownership",
	};
	return managing.run(() => roomApi.setRole(id, member.id, role).then(read), {
		previous: member.role,
		question: role === "owner" ? question : undefined,
	});
}

function removeMember(member: RoomMember): Promise<void> {
	const loss = [
		"They leave the room and its call immediately. The room gets a new code, so its old invite links stop working. Other members stay in the room.",
		room?.is_public && !room.waiting_room
			? "This room is open to everyone on this server, so they can return under another name. To prevent that, turn on the waiting room."
			: "",
	].join(" ");
	return managing.run(
		async () => {
			await roomApi.sendAway(id, member.id);
			await read();
			hasRemovedMember = true;
		},
		{ question: { title: `Remove ${member.name}?`, loss, action: "Remove" } },
	);
}

const remove = () =>
	ending.run(async () => {
		await roomApi.remove(id);
		removed = true;
	});
const restore = () =>
	ending.run(async () => {
		await roomApi.restore(id);
		router.navigate(roomHref(id));
	});
</script>

<PageHeader title={room?.name ?? "Room"} sub="Room settings">
	<a class="btn" href={roomHref(id)}>Back to the room</a>
</PageHeader>

{#if removed}
	<EmptyState title="Room deleted">
		You can restore it within 30 days.
		{#snippet actions()}
			<button type="button" class="btn" data-testid="restore" onclick={restore}>Restore</button>
			<a class="btn btn-primary" href="/rooms">Your rooms</a>
			<Problem message={ending.problem} class="basis-full" />
		{/snippet}
	</EmptyState>
{:else if reading.problem}
	<EmptyState title="You cannot edit this room">{reading.problem}</EmptyState>
{:else if room}
	<div class="page grid gap-3.5 w-full max-w-180">
		<SettingsCard title="Name" problem={saving.problem}>
			<form onsubmit={save}>
				<label>
					Name
					<input
						class="input"
						maxlength="100"
						required
						readonly={isRemote}
						name="name"
						bind:value={name}
						data-testid="room-name"
					>
				</label>
				<label
					>Description (optional)
					<input class="input" maxlength="500" name="description" bind:value={description}></label
				>
				<button type="submit" class="btn">{saved ? "Saved" : "Save"}</button>
			</form>
			{#if isRemote}
				<p>The name is set on the room's home server.</p>
			{/if}
			{#each [
				{ field: "is_public", label: "Open to everyone on this server" } as const,
				{ field: "waiting_room", label: "Waiting room: a host admits each newcomer" } as const,
				{ field: "calls_enabled", label: "Voice and video calls" } as const,
				...SURFACES.flatMap(({ setting }) => (setting ? { ...setting, label: word(setting.label) } : [])),
			] as { field, label } (field)}
				<label class="switch">
					<input
						type="checkbox"
						class="toggle"
						checked={room[field]}
						onchange={(event) => turn({ [field]: event.currentTarget.checked })}
					>
					{label}
				</label>
			{/each}
		</SettingsCard>
		<PrivacyCard {room} />
		<KindsCard roomId={id} />
		<SettingsCard title="Room code" problem={renewing.problem}>
			<p>
				People join with the code <b>{room.join_code?.slice(0, 4)} {room.join_code?.slice(4)}</b>. If you
				create a new code, the old code and its links stop working.
			</p>
			<button type="button" class="btn" data-testid="renew" onclick={renewCode}>New code</button>
		</SettingsCard>
		{#if isRemote}
			<SettingsCard title="Other servers">
				<p>
					This room is shared by another server, which syncs annotations, playlists and scenes with this one.
					Links for more servers can only be created there.
				</p>
			</SettingsCard>
		{:else}
			<OtherServers {id} />
		{/if}
		<SettingsCard title="People" problem={managing.problem}>
			{#if hasRemovedMember && room.join_code}
				<NewInviteLink code={room.join_code} />
			{/if}
			<ul>
				{#each members as member (member.id)}
					<li>
						<span
							>{member.name}<small
								>{member.is_remembered
									? word("remembered guest")
									: member.is_guest
										? word("guest")
										: ""}</small
							></span
						>
						{#if member.role === "owner"}
							<span class="owner">Owner</span>
						{:else}
							<span class="flex flex-wrap justify-end gap-2">
								{#if member.is_remembered}
									<DeviceLink roomId={id} id={member.id} name={member.name} />
								{/if}
								{#if isOwner}
									<select
										class="select w-auto"
										aria-label="Role of {member.name}"
										value={member.role}
										onchange={(event) => setRole(member, event.currentTarget.value as RoomRole)}
									>
										{#each ROLES as [role, word] (role)}
											<option value={role}>{word}</option>
										{/each}
										{#if !member.is_guest}
											<option value="owner">Owner (transfer ownership)</option>
										{/if}
									</select>
								{/if}
								<button
									type="button"
									class="btn btn-sm"
									aria-label="Remove {member.name}"
									data-testid="remove-member"
									onclick={() => removeMember(member)}
								>
									Remove
								</button>
							</span>
						{/if}
					</li>
				{/each}
			</ul>
		</SettingsCard>
		{#if isOwner}
			<SettingsCard title="Delete room" problem={ending.problem}>
				<p>
					Everyone is removed from the room. Sensors stay with their owners. You can restore the room within
					30 days.
				</p>
				<p>Each participant keeps their own results. Hosts lose access to the results of others.</p>
				{#if isRemote}
					<p>The room is not deleted on its home server.</p>
				{/if}
				<button type="button" class="btn" data-testid="delete-room" onclick={remove}>Delete room</button>
			</SettingsCard>
		{/if}
	</div>
{:else}
	<Loading class="page grid gap-3.5 w-full max-w-180">Loading the room …</Loading>
{/if}

<style>
.switch {
	display: flex;
	align-items: center;
	gap: 12px;
	min-height: var(--touch);
}

/* Long names wrap, but the role label does not. */
.owner {
	flex: none;
}
</style>
