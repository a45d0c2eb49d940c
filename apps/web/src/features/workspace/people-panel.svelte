<script lang="ts">
import { roomHref } from "../../api/room-api.ts";
import { findLens } from "../../lenses/registry.ts";
import { person as self } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { word } from "../../text/word.ts";
import ChangeName from "../account/change-name.svelte";
import RememberMe from "../account/remember-me.svelte";
import type { RoomSession } from "../rooms/room-session.svelte.ts";
import { findSurface } from "../rooms/surfaces/registry.ts";
import LeaveRoom from "./leave-room.svelte";
import OwnSharing from "./own-sharing.svelte";
import PersonRow from "./person-row.svelte";

/** `showsViews` adds a link to what each person is viewing. */
const { live, showsViews = true }: { live: RoomSession; showsViews?: boolean } = $props();

const people = $derived([...live.people.values()]);
const ROLES: Readonly<Record<string, string>> = { owner: "Owner", admin: "Admin", viewer: "Viewer" };

/** Describes what a user is viewing. Empty for users on other servers, whose signals are not available here. */
function lookOf(panel: string | null, server?: string): string {
	if (server !== undefined) return "";
	if (panel === null) return "all signals";
	const surface = findSurface(panel);
	return surface ? word(surface.label) : (findLens(panel)?.title ?? "");
}

/** Returns the URL that shows the given panel. */
function hrefOf(panel: string | null): string {
	const id = live.room?.id ?? "";
	return findSurface(panel)
		? `${roomHref(id)}?panel=${panel}`
		: router.keeping(["view"], roomHref(id, panel ?? ""));
}
</script>

<section class="card-surface grid gap-2 px-4 py-3.5" aria-label="People here">
	<header class="hstack gap-3">
		<h2 class="flex-1">Here now</h2>
		{#if live.room && !live.isLobby}
			{#if live.mayChange}
				<a
					class="hstack touch-target text-link"
					href="{roomHref(live.room.id)}/settings"
					data-testid="room-settings"
					>Settings</a
				>
			{/if}
			{#if live.room.my_role && live.room.my_role !== "owner"}
				<LeaveRoom id={live.room.id} name={live.room.name} isPublic={live.room.is_public} />
			{/if}
		{/if}
	</header>
	<ul>
		{#each people as { id, name, panel, role, server, sessions } (id)}
			{@const look = lookOf(panel, server)}
			{@const details = [
				word(ROLES[role ?? ""] ?? ""),
				server === undefined ? "" : `on ${server}`,
				sessions > 1 ? `${sessions} devices` : "",
			]}
			<PersonRow {name} {details} color={live.colorOf(id)} isSelf={id === self.me?.id}>
				{#if showsViews && id !== self.me?.id && look !== ""}
					<a class="hstack touch-target text-right text-link" href={hrefOf(panel)} title="Go to their view">
						{look}
					</a>
				{/if}
			</PersonRow>
		{/each}
	</ul>
	{#if live.isLobby && live.takesPart}
		<a class="btn" href="/sense">Share this device's signals</a>
	{:else if live.room && !live.isLobby && !live.takesPart}
		<OwnSharing roomId={live.room.id} />
	{/if}
	{#if !live.isLobby}
		<ChangeName />
		<RememberMe />
	{/if}
</section>
