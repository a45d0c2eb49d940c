<script lang="ts">
import Flag from "@lucide/svelte/icons/flag";
import type { AnnotationAudience } from "@sensocto/protocol/schemas";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { viewClock } from "../../../stores/clock/view-clock.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { clockTime } from "../../../text/clock-time.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import Problem from "../../../ui/problem.svelte";
import type { RoomSession } from "../room-session.svelte.ts";

const { live }: { live: RoomSession } = $props();

/** Selectable annotation durations, in ms, counted back from the annotated time. */
const DURATIONS = [0, 10_000, 30_000, 60_000];

const attempt = new Attempt();
let isOpen = $state(false);
let at = $state(0);
let text = $state("");
let duration = $state(0);
let chosenId = $state("");
/** A sensor that was chosen in the open dialog stays on offer, or its annotation would silently apply to everyone. */
let heldId = $derived(isOpen ? "" : undefined);
/** The sensors that were present at the annotated time. */
const sensors = $derived(
	live.sensors.filter(
		({ last_seen_at, sensor_id, status }) =>
			status === "online" || (last_seen_at ?? 0) >= at - duration || sensor_id === heldId,
	),
);
const sensorId = $derived(sensors.some(({ sensor_id }) => sensor_id === chosenId) ? chosenId : "");
let chosen = $state<AnnotationAudience>();
/** If only hosts can see the signals, annotations default to hosts only as well. */
const audience = $derived(chosen ?? (live.room?.live_audience === "hosts" ? "hosts" : "room"));
const isWaitingForServer = $derived(session.announced && (sensorId !== "" || audience !== "room"));

// The annotation refers to the time at which the dialog was opened.
$effect(() => {
	if (isOpen) at = Math.round(viewClock.end());
});

const save = (close: () => void) =>
	attempt.run(async () => {
		const words = text.trim();
		await live.annotations.add({
			type: duration > 0 ? "highlight" : words === "" ? "marker" : "note",
			at: at - duration,
			sensor_id: sensorId || null,
			...(audience !== "room" && { audience }),
			data: { ...(words !== "" && { text: words }), ...(duration > 0 && { until: at }) },
		});
		text = "";
		close();
	});
</script>

<DialogButton label="Annotate this moment" icon={Flag} text="Annotate" testid="mark" bind:isOpen>
	{#snippet children(close)}
		<form onsubmit={() => save(close)}>
			<h2>Annotate {clockTime(at)}</h2>
			<label class="field">
				Description
				<input
					class="input"
					maxlength="2000"
					placeholder="Optional"
					bind:value={text}
					data-testid="mark-text"
				>
			</label>
			<label class="field">
				Duration
				<select class="select" bind:value={duration}>
					{#each DURATIONS as ms (ms)}
						<option value={ms}>{ms === 0 ? "This moment" : `The last ${ms / 1_000} s`}</option>
					{/each}
				</select>
			</label>
			<label class="field">
				Applies to
				<select
					class="select"
					bind:value={() => sensorId, (id) => (chosenId = heldId = id)}
					data-testid="mark-sensor"
				>
					<option value="">everyone</option>
					{#each sensors as { sensor_id, sensor_name } (sensor_id)}
						<option value={sensor_id}>{sensor_name}</option>
					{/each}
				</select>
			</label>
			<label class="field">
				<span>Visible to</span>
				<select
					class="select"
					bind:value={() => audience, (value) => (chosen = value)}
					data-testid="mark-audience"
				>
					<option value="room">
						{live.isLobby || live.room?.is_public ? "Everyone on this server" : "Everyone in the room"}
					</option>
					{#if !live.isLobby}
						<option value="hosts">Me and the hosts</option>
					{/if}
					<option value="author">Only me</option>
				</select>
			</label>
			{#if audience === "room" && !sensorId && !live.isLobby}
				<p>Everyone with a link to the room can read it too.</p>
			{/if}
			{#if isWaitingForServer}
				<p role="status">
					Private annotations and annotations about a sensor need the server. Your text stays here until the
					server is reachable.
				</p>
			{:else if attempt.problem}
				<Problem message={attempt.problem} />
			{/if}
			<div class="modal-action">
				<button type="button" class="btn" onclick={close}>Cancel</button>
				<button type="submit" class="btn btn-primary" disabled={isWaitingForServer} data-testid="mark-save">
					Add annotation
				</button>
			</div>
		</form>
	{/snippet}
</DialogButton>
