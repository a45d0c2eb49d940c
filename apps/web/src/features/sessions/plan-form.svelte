<script lang="ts">
import X from "@lucide/svelte/icons/x";
import {
	FEEDBACK_PRESETS,
	type Feedback,
	type RoomView,
	SESSION_LIMITS,
	type SensorSummary,
} from "@sensocto/protocol";
import type { GuidedSession, PlannedPhase, Rhythm } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { sessionApi } from "../../api/session-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { isOwnDevice } from "../../stores/account/owns-device.ts";
import { audio } from "../../stores/audio.svelte.ts";
import { viewClock } from "../../stores/clock/view-clock.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { dateText } from "../../text/date-text.ts";
import Problem from "../../ui/problem.svelte";
import { WearerChoices } from "../recordings/wearers/wearer-choices.svelte.ts";
import WearerFields from "../recordings/wearers/wearer-fields.svelte";
import WearerNote from "../recordings/wearers/wearer-note.svelte";
import RhythmEditor from "../rooms/surfaces/pacer/rhythm-editor.svelte";
import { PRESETS } from "../rooms/surfaces/pacer/rhythms.ts";
import FeedbackFields from "./feedback-fields.svelte";
import { builtInTemplates } from "./templates.ts";

interface Props {
	room: RoomView;
	/** The room's sessions, newest first. */
	earlier: readonly GuidedSession[];
	/** The host's own sensors in the room. */
	own: readonly SensorSummary[];
	started: () => void;
}

const { room, earlier, own, started }: Props = $props();

/** Number of earlier plans on offer. */
const MAX_EARLIER = 5;

const DEFAULT_RHYTHM: Rhythm = PRESETS["Longer exhale"];

const templates = untrack(() => [
	...earlier.slice(0, MAX_EARLIER).map(({ name, plan }) => ({ title: `Same as “${name}”`, plan })),
	...builtInTemplates(),
]);
const rowsOf = (plan: readonly PlannedPhase[]) =>
	plan.map(({ duration_s, feedback, name, paced, rhythm = DEFAULT_RHYTHM }) => ({
		name,
		paced,
		rhythm,
		feedback,
		minutes: duration_s && duration_s / 60,
	}));

const attempt = new Attempt();
const choices = untrack(() => new WearerChoices(room.id, attempt));
const hasDevice = untrack(() => own.some((sensor) => isOwnDevice(sensor, person.me!.id, person.isOperator)));
let name = $state(untrack(() => `${room.name}, ${dateText(session.serverNow())}`));
let rows = $state(untrack(() => rowsOf(templates[0]!.plan)));

/** A new feedback starts as a copy of the plan's last one. */
function setFeedback(index: number, isOn: boolean): void {
	const last: Feedback = rows.findLast(({ feedback }) => feedback)?.feedback ?? FEEDBACK_PRESETS.alpha;
	rows[index]!.feedback = isOn ? $state.snapshot(last) : undefined;
}

/** Phases with the same feedback share a baseline, so an edit also applies to the later ones that were the same. */
function changeFeedback(index: number, feedback: Feedback): void {
	const before = JSON.stringify(rows[index]!.feedback);
	for (const row of rows.slice(index)) if (JSON.stringify(row.feedback) === before) row.feedback = feedback;
}

function start(): Promise<void> {
	audio.unlock();
	viewClock.goLive();
	const plan = rows.map(({ minutes, rhythm, ...phase }) => ({
		...phase,
		...(phase.paced && { rhythm }),
		duration_s: minutes === null ? null : Math.round(minutes * 60),
	}));
	const wearers = choices.assignments(own.map(({ sensor_id }) => sensor_id));
	return attempt.run(() => sessionApi.start(room.id, name, plan, wearers).then(started));
}
</script>

<form onsubmit={start}>
	<label class="field"
		>Session name <input class="input" required name="name" maxlength="200" bind:value={name}></label
	>
	<label class="field">
		Template
		<select
			class="select"
			onchange={({ currentTarget }) => (rows = rowsOf(templates[currentTarget.selectedIndex]!.plan))}
		>
			{#each templates as template (template)}
				<option>{template.title}</option>
			{/each}
		</select>
	</label>
	<div class="phases">
		<div class="row" aria-hidden="true">
			<span>Phase</span><span>Minutes</span><span class="text-center">Pacer</span
			><span class="text-center">Feedback</span>
		</div>
		{#each rows as row, index (row)}
			<fieldset class="row">
				<legend class="hint">Phase {index + 1}</legend>
				<input
					class="input"
					aria-label="Name"
					required
					maxlength={SESSION_LIMITS.phaseName}
					bind:value={row.name}
				>
				<input
					class="input"
					type="number"
					inputmode="decimal"
					aria-label="Minutes"
					min="0.01"
					max={SESSION_LIMITS.durationS / 60}
					step="any"
					bind:value={row.minutes}
				>
				<label><input type="checkbox" class="checkbox" aria-label="Pacer" bind:checked={row.paced}></label>
				<label>
					<input
						type="checkbox"
						class="checkbox"
						aria-label="Feedback"
						bind:checked={() => row.feedback !== undefined, (isOn) => setFeedback(index, isOn)}
					>
				</label>
				<button
					type="button"
					class="btn btn-ghost"
					aria-label="Remove phase"
					disabled={rows.length === 1}
					onclick={() => rows.splice(index, 1)}
				>
					<X size={16} />
				</button>
				{#if row.paced}
					<div class="col-span-full">
						<RhythmEditor rhythm={row.rhythm} change={(rhythm) => (row.rhythm = rhythm)} />
					</div>
				{/if}
				{#if row.feedback}
					<div class="col-span-full mb-2 border-l-2 border-line pl-3 text-sm">
						<FeedbackFields feedback={row.feedback} change={(feedback) => changeFeedback(index, feedback)} />
					</div>
				{/if}
			</fieldset>
		{/each}
		<button
			type="button"
			class="btn btn-sm add"
			disabled={rows.length >= SESSION_LIMITS.phases}
			onclick={() =>
				rows.push({
					name: `Phase ${rows.length + 1}`,
					paced: false,
					rhythm: DEFAULT_RHYTHM,
					feedback: undefined,
					minutes: 2,
				})}
		>
			Add phase
		</button>
	</div>
	<p>
		A phase without minutes lasts until you start the next one. Everyone who is sharing sees that they are
		being recorded.
	</p>
	{#if own.length > 0}
		<details open={hasDevice}>
			<summary>Does someone else wear your sensors?</summary>
			<div class="grid gap-3">
				<WearerFields sensors={own} {choices} />
				<WearerNote />
			</div>
		</details>
	{/if}
	<Problem message={attempt.problem} />
	<button type="submit" class="btn btn-primary">Start session</button>
</form>

<style>
.phases {
	display: grid;
	gap: 6px;
}

.row {
	position: relative;
	display: grid;
	grid-template-columns: minmax(0, 1fr) 56px 44px 60px 44px;
	gap: 4px;
	min-width: 0;
}

span {
	font-size: 13px;
	color: var(--text-1);
}

.row > label {
	display: grid;
	place-items: center;
}

.row > .btn {
	padding: 0;
}

.row > .input {
	padding-inline: 8px;
}

.add {
	justify-self: start;
}
</style>
