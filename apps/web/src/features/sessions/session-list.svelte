<script lang="ts">
import Trash2 from "@lucide/svelte/icons/trash-2";
import type { GuidedSession } from "@sensocto/protocol/schemas";
import { reportHref, screenHref } from "../../api/session-api.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import { duration } from "../../text/duration.ts";
import { peopleAt } from "./attendance.ts";

interface Props {
	sessions: readonly GuidedSession[];
	/** Deletes a session. Omit it if the user may not. */
	remove?: ((session: GuidedSession) => unknown) | undefined;
	/** Returns the name of a session's room, for a list of several rooms. */
	roomNameOf?: (roomId: string) => string | undefined;
}

const { sessions, remove, roomNameOf }: Props = $props();
</script>

<ul>
	{#each sessions as session (session.id)}
		{@const { from, id, room_id, to } = session}
		{@const roomName = roomNameOf?.(room_id)}
		<li data-testid="session">
			<a href={to === null ? screenHref(room_id) : reportHref(id)}>
				<b>{session.name}</b>
				<small>
					{dateTimeText(from)}
					· {to === null ? "Running now" : duration(Date.parse(to) - Date.parse(from))} ·
					{session.is_practice ? "Alone" : counted(peopleAt(session).size, "person", "people")}
					{roomName ? `· ${roomName}` : ""}
				</small>
			</a>
			{#if remove && to !== null}
				<button
					type="button"
					class="btn btn-sm btn-ghost"
					aria-label="Delete {session.name} (samples are kept)"
					onclick={() => remove(session)}
				>
					<Trash2 size={15} aria-hidden="true" />
				</button>
			{/if}
		</li>
	{/each}
</ul>

<style>
li {
	display: flex;
	align-items: center;
	gap: 8px;
}

li + li {
	border-top: 1px solid var(--line);
}

a {
	flex: 1;
	min-width: 0;
	padding: 8px 0;
	overflow-wrap: anywhere;
}

b {
	color: var(--accent-text);
	font-weight: 600;
}

small {
	display: block;
	color: var(--text-2);
}
</style>
