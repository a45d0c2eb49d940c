<script lang="ts">
import type { CommandValue, Control } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import { fieldUnit } from "../../../charts/readout/field-unit.ts";
import { isRecording } from "../../../charts/trend/data/is-recording.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { Current } from "../../../stores/current.svelte.ts";
import { pulse } from "../../../stores/pulse.svelte.ts";
import { significantText } from "../../../text/number-text.ts";
import { asTyped } from "../../../text/shown-unit.ts";
import Problem from "../../../ui/problem.svelte";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import CommandStatus from "./command-status.svelte";
import { Commander } from "./commander.svelte.ts";
import ControlSlider from "./control-slider.svelte";
import { reportedState } from "./reported-state.ts";
import { stepOf } from "./slider-scale.ts";

interface Props {
	viewer: ViewerState;
	signal: ViewerSignal;
	control: Control;
	/** The lane's title. */
	name: string;
}

const { viewer, signal, control, name }: Props = $props();

const { attributeId, key, sensorId } = untrack(() => signal);
const attempt = new Attempt();
const commander = new Commander({ attributeId, sensorId });
const changeCount = $derived(changes.sensors.of([sensorId]));
const access = new Current(() => {
	void changeCount;
	return sensorApi.access(sensorId);
});
const mayCommand = $derived(access.value?.may_command === true && !isRecording(signal.sensor));

const isPresent = $derived(viewer.axis.live && viewer.axis.cursorMs === undefined);
const isActive = $derived(isPresent && mayCommand);
const reported = $derived(
	pulse.poll(() => reportedState(control, signal, viewer.readers.get(key), isPresent)),
);
const command = $derived(commander.command);
const isWaiting = $derived(isPresent && command?.state === "waiting");
/** The value from which the user continues. A confirmation can arrive before its sample. */
const requested = $derived(
	isWaiting || (isPresent && command?.state === "confirmed") ? command?.value : undefined,
);

function textOf(value: CommandValue | undefined): string {
	if (control.kind === "button") return name;
	if (value === undefined) return "Unknown";
	if (typeof value === "boolean") return value ? "On" : "Off";
	if (typeof value === "string") return value;
	const shown = fieldUnit(signal.type, 0, signal.attribute.unit);
	return `${significantText(asTyped(shown, value))} ${shown.unit}`.trim();
}

const send = (value: CommandValue): void => void attempt.run(() => commander.send(value));
</script>

<div class="panel vstack gap-1" class:is-inactive={!isActive} data-testid="control">
	{#if control.kind === "switch"}
		<button
			class="hstack gap-3 touch-target justify-self-start pr-3 rounded-lg enabled:cursor-pointer"
			type="button"
			role="switch"
			aria-label={name}
			aria-checked={reported === true}
			disabled={!isActive}
			onclick={() => send(!(isWaiting ? requested : reported))}
		>
			<span
				class="rocker"
				class:is-on={reported}
				class:is-unknown={reported === undefined}
				class:is-waiting={isWaiting}
			></span>
			<b class="text-lg font-medium">{textOf(reported)}</b>
		</button>
	{:else if control.kind === "number"}
		<div class="cluster gap-x-2">
			<div class="grow basis-32">
				<ControlSlider
					{control}
					{isActive}
					{isWaiting}
					{send}
					label={name}
					reported={reported as number | undefined}
					requested={requested as number | undefined}
					valueText={textOf(reported)}
				/>
			</div>
			<!-- A width that followed the value would move the track under the finger. -->
			<b
				class="text-lg font-medium whitespace-nowrap"
				style:width="{Math.max(
					...[control.min, control.max, control.max - stepOf(control)].map((value) => textOf(value).length),
				)}ch"
				aria-hidden="true"
				>{textOf(reported)}</b
			>
		</div>
	{:else if control.kind === "choice"}
		<fieldset class="cluster gap-1.5 min-w-0" aria-label={name}>
			{#each control.choices as choice (choice)}
				<button
					class="btn h-auto max-w-full wrap-anywhere"
					class:is-waiting={isWaiting && choice === requested}
					type="button"
					aria-pressed={choice === reported}
					disabled={!isActive}
					onclick={() => send(choice)}
				>
					{choice}
				</button>
			{/each}
		</fieldset>
	{:else}
		<button
			class="btn justify-self-start h-auto min-w-24 max-w-full wrap-anywhere"
			class:is-waiting={isWaiting}
			type="button"
			disabled={!isActive}
			onclick={() => send(true)}
		>
			{name}
		</button>
	{/if}
	{#if mayCommand}
		<CommandStatus {command} value={textOf(command?.value)} />
	{/if}
	<Problem message={attempt.problem} class="text-sm" />
</div>

<style>
.panel {
	--control-ink: var(--accent);
	--control-text: var(--accent-ink);
}

.is-inactive {
	--control-ink: var(--text-2);
	--control-text: var(--surface-0);
}

.rocker {
	display: flex;
	flex: none;
	width: 56px;
	padding: 3px;
	border: 1px solid var(--text-2);
	border-radius: 16px;
}

.rocker::before {
	content: "";
	width: 24px;
	height: 24px;
	border-radius: 50%;
	background: var(--text-2);
}

.is-on {
	justify-content: end;
	border-color: var(--control-ink);
	background: var(--control-ink);
}

.is-on::before {
	background: var(--control-text);
}

.is-unknown::before {
	margin-inline: auto;
	opacity: 0.4;
}

.btn:enabled {
	border-color: var(--surface-3);
}

.btn[aria-pressed="true"] {
	border-color: var(--control-ink);
	background: var(--control-ink);
	color: var(--control-text);
}

.is-waiting {
	outline: 2px dashed var(--control-ink);
	outline-offset: 2px;
}
</style>
