<script lang="ts">
import type { RoomRole } from "@sensocto/protocol";
import type { RoomHomeServer } from "../../api/room-api.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { word } from "../../text/word.ts";

/** `room`: the room as its home server has last described it. */
const { room }: { room: NonNullable<RoomHomeServer["room"]> } = $props();

const ROLES: Readonly<Record<RoomRole, string>> = {
	owner: "Owner",
	admin: "Admin",
	member: "Member",
	viewer: "Viewer",
};

/** Number of characters at the end of an ID that distinguish the members. The home server sends no names. */
const SHORT_ID = 6;

const members = $derived(
	Object.entries(room.members).sort(([, a], [, b]) => (a.joined_at ?? 0) - (b.joined_at ?? 0)),
);
</script>

<details class="page" data-testid="home-room">
	<summary class="cursor-pointer text-soft">
		On the home server: {counted(members.length, "member")}, {counted(room.sensor_ids.length, "sensor")}
	</summary>
	<div class="grid gap-3 pt-2.5 wrap-anywhere">
		{#if room.description}
			<p>{room.description}</p>
		{/if}
		<section>
			<h2>Members</h2>
			<ul>
				{#each members as [id, { joined_at, role }] (id)}
					<li>
						{word(ROLES[role])}
						<code title={id}>…{id.slice(-SHORT_ID)}</code>
						{#if joined_at !== null}
							<span class="text-muted">Joined {dateTimeText(joined_at)}</span>
						{/if}
					</li>
				{/each}
			</ul>
		</section>
		{#if room.sensor_ids.length > 0}
			<section>
				<h2>Sensors</h2>
				<ul>
					{#each new Set(room.sensor_ids) as id (id)}
						<li><code>{id}</code></li>
					{/each}
				</ul>
			</section>
		{/if}
	</div>
</details>

<style>
details {
	padding-block: 10px;
	border-bottom: 1px solid var(--line);
}

h2 {
	font-size: inherit;
	font-weight: 600;
}

ul {
	margin: 0;
	padding: 0;
	list-style: none;
}

p {
	margin: 0;
}
</style>
