<script lang="ts">
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import type { AnnotationAudience } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import type { TimeRange } from "../../../charts/trend/trend-axis.svelte.ts";
import { person } from "../../../stores/account/me.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import type { SensorNotes, ViewerNote } from "./sensor-notes.svelte.ts";

interface Props {
	notes: SensorNotes;
	sensorId: string;
	/** Shown below the title, because a view can have several sensors. */
	sensorName?: string | undefined;
	/** The time of a new note. With equal ends, it is a point in time. */
	range: TimeRange;
	/** The note to edit. */
	note?: ViewerNote | undefined;
	close: () => void;
}

const props: Props = $props();

// A live view moves on while the user types.
const { notes, sensorId, range, note, close } = untrack(() => ({ ...props }));
const stored = note && notes.annotationOf(note);
const isInRoom = stored !== undefined && stored.room_id !== LOBBY_ROOM_ID;
const isShared = stored !== undefined && stored.audience === undefined;
const rooms = notes.sharedIn(sensorId).join(", ");
const attempt = new Attempt();

let text = $state(stored?.data.text ?? "");
let audience = $state(initialAudience());

function initialAudience(): AnnotationAudience {
	if (stored !== undefined) return stored.audience ?? "room";
	// Without sign-in, several people may share one identity, so a note cannot be private.
	return person.hasSignedIn ? "author" : "room";
}

function save(): Promise<void> {
	const content = { audience, text };
	return attempt.run(() =>
		(note ? notes.edit(note, content) : notes.add(sensorId, range, content)).then(close),
	);
}

const remove = (each: ViewerNote) =>
	attempt.run(() => notes.remove(each).then(close), {
		question: {
			title: `Delete “${each.text}”?`,
			loss: "The note is permanently deleted.",
			action: "Delete",
		},
	});
</script>

<form onsubmit={save}>
	<h2>{note ? "Edit note" : "Add note"}</h2>
	{#if props.sensorName}
		<p class="wrap-anywhere">{props.sensorName}</p>
	{/if}
	<label class="field">
		<span>Text</span>
		<input class="input" maxlength="2000" required bind:value={text} data-testid="note-text">
	</label>
	<label class="field">
		<span>Visible to</span>
		<select class="select" bind:value={audience}>
			<option value="author">Me and the server's admins</option>
			{#if isInRoom || stored?.audience === "hosts"}
				<option value="hosts">Me and the hosts</option>
			{/if}
			<option value="room">
				{#if isInRoom || rooms !== ""}
					Everyone in the room
				{:else if notes.reachesOnlyOwner(sensorId)}
					Me and the sensor's owner
				{:else}
					Everyone who sees the sensor
				{/if}
			</option>
		</select>
	</label>
	{#if audience === "room"}
		{#if isShared || isInRoom || notes.reachesOnlyOwner(sensorId)}
			<p>The note is exported with the recording.</p>
		{:else if rooms !== ""}
			<p class="wrap-anywhere">
				The note is exported with the recording. The sensor's owner can read it, and so can people who see the
				sensor in {rooms}. Other rooms do not get it.
			</p>
		{:else}
			<p>
				The note is exported with the recording. People who see the sensor now can read it, and so can anyone
				with whom its time is shared later.
			</p>
		{/if}
	{:else}
		<p>The note is included in your exports, except in BIDS datasets.</p>
	{/if}
	<Problem message={attempt.problem} />
	<div class="modal-action mt-0 flex-wrap">
		{#if note}
			<button type="button" class="btn mr-auto" onclick={() => remove(note)}>Delete</button>
		{/if}
		<button type="button" class="btn" onclick={close}>Cancel</button>
		<button type="submit" class="btn btn-primary" disabled={text.trim() === ""}>Save</button>
	</div>
</form>
