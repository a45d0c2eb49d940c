<script lang="ts">
import { type AttributeSummary, DEFAULT_OVERDUE_MS, type SensorSummary } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { type Threshold, thresholdApi } from "../../../api/threshold-api.ts";
import { catalogued } from "../../../charts/readout/primary-attribute.ts";
import { isRecording } from "../../../charts/trend/data/is-recording.ts";
import { asTyped, fromTyped } from "../../../text/shown-unit.ts";
import { word } from "../../../text/word.ts";
import { invalidWith } from "../../../ui/action/field-problems.ts";
import Problem from "../../../ui/problem.svelte";
import AlarmPreview from "./alarm-preview.svelte";
import { exactDuration, STATES, scaleOf } from "./alarm-text.ts";
import { proposedSilence } from "./proposed-silence.ts";
import { whyNoNotifications } from "./show-notification.ts";
import { WebhookDraft } from "./webhook-draft.svelte.ts";
import WebhookFields from "./webhook-fields.svelte";

interface Props {
	sensorId: string;
	sensor: SensorSummary | undefined;
	attribute: AttributeSummary | undefined;
	/** The threshold to edit. Without it, the form creates one. */
	threshold?: Threshold;
	saved: (threshold: Threshold) => unknown;
	close: () => void;
}

const LOW_BATTERY_PERCENT = 20;

const props: Props = $props();
const hintId = $props.id();
// Updates of the props must not overwrite the user's input or change its unit.
const { attribute, sensor: initialSensor, threshold: old } = untrack(() => ({ ...props }));
const attribute_id = old?.attribute_id ?? attribute?.attribute_id ?? "";
const { scale, shown } = scaleOf(attribute);
const states = scale === "on_off" || scale === "open_closed" ? STATES[scale] : undefined;
const isNumber = scale === "number" && attribute_id !== "";
const isBattery = attribute !== undefined && catalogued(attribute).type === "battery";
const isFile = initialSensor !== undefined && isRecording(initialSensor);
const proposed = proposedSilence(attribute);
const isSuspended = Boolean(old?.converted_limits) || old?.status.reason === "other_unit";
/** Limits for another unit would be misread in these fields, so the fields start empty. */
const prefilled = old?.limits_unit === undefined || old.limits_unit === attribute?.unit ? old : undefined;
/** The margin is a difference, so the offset does not apply: +9 °F is +5 °C. */
const difference = { ...shown, offset: 0 };

/** Limits are entered in the display unit and stored in the signal's own unit. */
const typed = (stored: number | null | undefined, unit = shown) =>
	stored == null ? null : asTyped(unit, stored);
const limit = (entered: number | null) => (entered == null ? null : fromTyped(shown, entered));

let above = $state(typed(prefilled?.above));
let below = $state(
	isBattery && attribute?.unit === "%" && !old ? LOW_BATTERY_PERCENT : typed(prefilled?.below),
);
/** On and open count as 1, off and closed as 0. */
let side = $state(old?.above !== null ? "above" : old.below !== null ? "below" : "");
let for_s = $state(old?.for_s ?? null);
let offline = $state(old?.offline ?? (proposed.offline && !isFile));
let stopped_arriving = $state((old ?? proposed).stopped_arriving);
let noDataMin = $state(old?.no_data_s ? old.no_data_s / 60 : null);
let pauseMin = $state((old?.pause_s ?? 60) / 60);
let margin = $state(typed(old?.margin, difference));
let sound = $state(old?.sound ?? true);
let mail = $state(old?.mail ?? false);
let mail_on_end = $state(old?.mail_on_end ?? false);
const webhook = new WebhookDraft(old);
let from = $state(old?.quiet?.from ?? "");
let to = $state(old?.quiet?.to ?? "");
let areNotificationsOpen = $state(old !== undefined);

const bounds = $derived({
	above: states ? (side === "above" ? 0.5 : null) : limit(above),
	below: states ? (side === "below" ? 0.5 : null) : limit(below),
});
const savedBounds = untrack(() => bounds);
/** Sending the limits confirms them, so they are sent only if the user has entered them. */
const areLimitsEntered = $derived(
	!old || bounds.above !== savedBounds.above || bounds.below !== savedBounds.below,
);
const limits = $derived(old && !areLimitsEntered ? old : bounds);
const hasLimit = $derived((limits.above ?? limits.below) !== null);
const noDataS = $derived(stopped_arriving === "fixed" && noDataMin ? Math.round(noDataMin * 60) : null);
const conditions = $derived({ ...bounds, noDataS, forS: for_s, margin: 0, onOffline: offline });
const example = $derived({
	sensor: props.sensor?.sensor_name ?? props.sensorId,
	signal: attribute_id || null,
	unit: attribute?.unit || null,
	value: bounds.above ?? bounds.below,
});

function silenceHint(): string {
	if (noDataS) return `You are notified after ${exactDuration(noDataS)} without a value of this signal.`;
	if (stopped_arriving === "fixed")
		return "Choose a time that is longer than the signal's longest normal pause.";
	if (stopped_arriving === "never" && offline)
		return "You are not notified while the device stays connected.";
	if (stopped_arriving === "never") return "You are not notified if the device stops sending.";
	const longest = exactDuration(DEFAULT_OVERDUE_MS / 1_000);
	return `You are notified once the signal has been silent for much longer than usual. If it reports only changes, its whole sensor must be silent for ${longest}.`;
}

const attempt = new Attempt();
async function save(): Promise<void> {
	if (globalThis.Notification?.permission === "default") void Notification.requestPermission();
	const time_zone = old?.quiet?.time_zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone;
	const settings = {
		...(areLimitsEntered && bounds),
		for_s,
		offline,
		stopped_arriving,
		sound,
		mail,
		mail_on_end,
		no_data_s: noDataS,
		pause_s: Math.max(1, Math.round(pauseMin * 60)),
		...(margin != null &&
			margin !== typed(old?.margin, difference) && { margin: fromTyped(difference, margin) }),
		...webhook.settings,
		quiet: from && to ? { from, to, time_zone } : null,
	};
	const request = old
		? thresholdApi.change(old.id, settings)
		: thresholdApi.set({ sensor_id: props.sensorId, attribute_id, ...settings });
	await props.saved((await request).threshold);
}
</script>

<form onsubmit={() => attempt.run(save)}>
	{#if states}
		<label class="field">
			<span>When it is</span>
			<select class="select" bind:value={side} data-testid="threshold-state">
				<option value="above">{word(states[0])}</option>
				<option value="below">{word(states[1])}</option>
				<option value="">Ignore the state</option>
			</select>
		</label>
	{:else if isNumber}
		<div class="pair">
			<label class="field">
				Above {shown.unit && `(${shown.unit})`}
				<input
					class="input"
					type="number"
					step="any"
					name="above"
					bind:value={above}
					data-testid="threshold-above"
				>
			</label>
			<label class="field">
				{isBattery ? "Low battery: below" : "Below"} {shown.unit && `(${shown.unit})`}
				<input
					class="input"
					type="number"
					step="any"
					name="below"
					bind:value={below}
					data-testid="threshold-below"
					{@attach invalidWith(
						bounds.above !== null &&
							bounds.below !== null &&
							bounds.above <= bounds.below &&
							"The upper limit must be higher than the lower one.",
					)}
				>
			</label>
		</div>
	{/if}
	{#if isSuspended && !areLimitsEntered}
		<div class="warning" role="status">
			The signal's scale or unit has changed. This alarm is not checked until you change, convert or keep its
			limits.
		</div>
	{:else if props.sensor}
		<AlarmPreview {conditions} sensor={props.sensor} attribute={props.attribute} />
	{/if}
	{#if states || isNumber}
		<label class="field">
			For at least (seconds)
			<input
				class="input"
				type="number"
				min="0"
				max="86400"
				placeholder="Optional"
				name="for_s"
				bind:value={for_s}
			>
		</label>
	{/if}
	<label class="check"
		><input
			type="checkbox"
			class="checkbox"
			{@attach invalidWith(
				!hasLimit &&
					!offline &&
					stopped_arriving === "never" &&
					"Enter a limit, or choose another reason for an alarm.",
			)}
			bind:checked={offline}
		>
		When the sensor goes offline</label
	>
	<label class="field">
		<span>When data stops arriving</span>
		<select class="select" aria-describedby={hintId} bind:value={stopped_arriving}>
			<option value="automatic">Notify me automatically</option>
			{#if attribute_id !== ""}
				<option value="fixed">Notify me after a fixed time</option>
			{/if}
			<option value="never">Never notify me</option>
		</select>
	</label>
	{#if stopped_arriving === "fixed"}
		<label class="field">
			<span>Minutes without data</span>
			<input
				class="input"
				type="number"
				step="any"
				min="0.01"
				max="43200"
				required
				name="no_data_s"
				bind:value={noDataMin}
			>
		</label>
	{/if}
	<small
		id={hintId}
		class={offline || stopped_arriving !== "never" ? "text-muted" : "warning"}
		aria-live="polite"
		>{silenceHint()}</small
	>
	<details bind:open={areNotificationsOpen}>
		<summary>Notifications</summary>
		<label class="check"
			><input type="checkbox" class="checkbox" bind:checked={sound}>
			Sound in open tabs</label
		>
		<label class="check"><input type="checkbox" class="checkbox" bind:checked={mail}> Email</label>
		{#if mail}
			<label class="check"
				><input type="checkbox" class="checkbox" bind:checked={mail_on_end}>
				Also when the alarm ends</label
			>
		{/if}
		<WebhookFields draft={webhook} {example} />
		<div class="pair">
			<label class="field"
				>Quiet hours from <input class="input" type="time" required={to !== ""} bind:value={from}></label
			>
			<label class="field"
				>until <input class="input" type="time" required={from !== ""} bind:value={to}></label
			>
		</div>
		<label class="field">
			Minutes between notifications
			<input
				class="input"
				type="number"
				step="any"
				min="0"
				max="1440"
				required
				name="pause_s"
				bind:value={pauseMin}
			>
		</label>
		{#if isNumber}
			<label class="field">
				Margin to clear the alarm {shown.unit && `(${shown.unit})`}
				<input
					class="input"
					type="number"
					step="any"
					min="0"
					placeholder="up to 2 % of the threshold"
					name="margin"
					bind:value={margin}
				>
			</label>
		{/if}
	</details>
	{#if globalThis.Notification?.permission !== "default"}
		<p data-testid="notification-problem">{whyNoNotifications()}</p>
	{/if}
	<Problem message={attempt.problem} />
	<div class="modal-action">
		<button type="button" class="btn" onclick={props.close}>Cancel</button>
		<button
			type="submit"
			class="btn btn-primary"
			disabled={webhook.problem !== ""}
			data-testid="threshold-save"
		>
			Save
		</button>
	</div>
</form>

<style>
.pair {
	display: grid;
	grid-template-columns: 1fr 1fr;
	align-items: end;
	gap: 12px;
}

.pair .field {
	min-width: 0;
}

.warning {
	color: var(--crit);
}

.check {
	display: flex;
	align-items: center;
	gap: 10px;
	min-height: var(--touch);
}

details > :not(summary, .check) {
	margin-top: 10px;
}
</style>
