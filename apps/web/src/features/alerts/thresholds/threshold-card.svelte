<script lang="ts">
import Pencil from "@lucide/svelte/icons/pencil";
import { isOutOfReach } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import { type Threshold, thresholdApi } from "../../../api/threshold-api.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import { sensorHref } from "../../../stores/navigation/route-match.ts";
import { PastSensor } from "../../../stores/past-sensor.svelte.ts";
import { session } from "../../../stores/session.svelte.ts";
import { dateTimeText } from "../../../text/date-text.ts";
import { word } from "../../../text/word.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import SettingsCard from "../../../ui/settings-card.svelte";
import SuccessorNotes from "../../recipes/successor-notes.svelte";
import { AlarmSound } from "./alarm-sound.svelte.ts";
import { alarmText, conditionsText, lastValueText, reasonText, signalOf } from "./alarm-text.ts";
import LimitConversion from "./limit-conversion.svelte";
import { testNotification, whyNoNotifications } from "./show-notification.ts";
import ThresholdForm from "./threshold-form.svelte";

/** One threshold, with its state, its last delivery per channel and its actions. */
const { threshold, reload }: { threshold: Threshold; reload: () => Promise<void> } = $props();
const { alarm, deliveries, id, muted_until, sensor_id, status } = $derived(threshold);

const past = new PastSensor();
const isUnlisted = $derived(directory.known && sensor_id !== "" && directory.get(sensor_id) === undefined);
$effect(() => (isUnlisted ? past.ask(sensor_id) : undefined));
const sensor = $derived(directory.get(sensor_id) ?? past.of(sensor_id) ?? undefined);
const { attribute, title } = $derived(signalOf(threshold, sensor));
const isMuted = $derived(muted_until !== null && Date.parse(muted_until) > session.serverNow());

const attempt = new Attempt();
const change = (work: () => Promise<unknown>) => attempt.run(() => work().then(reload));
const remove = () =>
	attempt.run(() => thresholdApi.remove(id).then(reload), {
		question: {
			title: `Delete the alarm for ${title}?`,
			loss: "Its limits and notification settings are permanently deleted, and you are no longer notified.",
			action: "Delete",
		},
	});
const sound = new AlarmSound(() => true);
const testing = new Attempt();
let isSoundTested = $state(false);
let webhookResponse = $state<string>();
let testProblem = $state<string>();
// The permission is not reactive, so it is read again whenever the threshold is refreshed.
const notificationProblem = $derived(threshold && (testProblem || whyNoNotifications()));

async function test(): Promise<void> {
	if (threshold.sound) sound.play();
	isSoundTested = true;
	void testNotification().then((problem) => (testProblem = problem));
	webhookResponse = undefined;
	webhookResponse = (await thresholdApi.test(id)).webhook_response;
	await reload();
}

function stateText(): string {
	return { ok: "OK", pending: "Pending", firing: "Firing", cannot_check: "Cannot check" }[status.state];
}

function deliveryText(delivery: Threshold["deliveries"]["mail"]): string {
	if (testing.isBusy) return "Sending …";
	if (delivery === null) return "Nothing sent yet";
	const [at, reason] = [dateTimeText(delivery.at), word(delivery.reason ?? "")];
	if (delivery.status === "delivered") return `Delivered (${at})`;
	return delivery.status === "retrying" ? `Retrying (${at}): ${reason}` : `Failed (${at}): ${reason}`;
}
</script>

<SettingsCard {title} problem={attempt.problem || testing.problem}>
	<p>{conditionsText(threshold, sensor)}</p>
	<p data-testid="threshold-status">
		<b class="state" data-state={status.state}>{stateText()}</b>
		{#if status.reason}
			· {reasonText(status.reason)}
			<span>{lastValueText(status, session.serverNow())}</span>
		{:else if status.state === "firing"}
			· {alarmText(threshold, sensor)}
			{#if alarm && !alarm.late}
				<span>({dateTimeText(alarm.at)})</span>
			{/if}
		{:else if status.state === "pending"}
			· <span>The condition has not lasted long enough yet.</span>
		{/if}
		{#if sensor && !isOutOfReach(status.reason) && status.cause !== "offline" && sensor.status !== "online"}
			· <span>The sensor is offline.</span>
		{/if}
		{#if isMuted}
			· <b>Muted until {dateTimeText(muted_until!)}</b>
		{/if}
	</p>
	{#if sensor && status.reason}
		<SuccessorNotes
			{sensor}
			attributeId={threshold.attribute_id}
			mayRead={async () => (await sensorApi.access(threshold.sensor_id)).may_change}
		/>
	{/if}
	{#if sensor?.formula_status === "unit_changed" || sensor?.formula_status === "rate_changed"}
		<p>An input's unit or rate has changed. The formula has no values until you save it again.</p>
		<div class="cluster"><a class="btn btn-sm" href="/formulas/{sensor.formula_id}">Edit formula</a></div>
	{:else}
		<LimitConversion {threshold} {sensor} {reload} />
	{/if}
	{#if alarm?.ended_at}
		<p><span>Last alarm</span> ({dateTimeText(alarm.at)}): {alarmText(threshold, sensor)}</p>
	{/if}
	<div aria-live="polite">
		{#if threshold.sound}
			{@const result = sound.isBlocked ? "Blocked by the browser" : "Played"}
			{@render channel("Sound", isSoundTested ? result : "Plays in open tabs", sound.isBlocked)}
		{/if}
		{@render channel(
			"Browser notification",
			notificationProblem || (testProblem === "" ? "Shown" : "Allowed"),
			notificationProblem !== "",
		)}
		{#if threshold.mail}
			{@render channel("Email", deliveryText(deliveries.mail), !!deliveries.mail?.reason)}
		{/if}
		{#if threshold.webhook}
			{@render channel("Webhook", deliveryText(deliveries.webhook), !!deliveries.webhook?.reason)}
			{#if webhookResponse && deliveries.webhook?.reason}
				<p class="wrap-anywhere">Response to the test: {webhookResponse}</p>
			{/if}
		{/if}
	</div>
	<div class="actions flex flex-wrap gap-1.5">
		<button type="button" class="btn btn-sm" onclick={() => testing.run(test)}>Send a test</button>
		<DialogButton label="Edit" text="Edit" icon={Pencil} testid="threshold-edit">
			{#snippet children(close)}
				<h2>{title}</h2>
				<ThresholdForm
					sensorId={sensor_id}
					{sensor}
					{attribute}
					{threshold}
					{close}
					saved={() => reload().then(close)}
				/>
			{/snippet}
		</DialogButton>
		<button
			type="button"
			class="btn btn-sm"
			onclick={() => change(() => thresholdApi.change(id, { muted_for_min: isMuted ? 0 : 60 }))}
		>
			{isMuted ? "Unmute" : "Mute for an hour"}
		</button>
		<button type="button" class="btn btn-sm" onclick={remove}>Delete</button>
		{#if sensor}
			<a class="btn btn-sm btn-ghost" href={sensorHref(sensor_id)}>Open sensor</a>
		{/if}
	</div>
</SettingsCard>

{#snippet channel(name: string, result: string, isFailing: boolean)}
	<p><b>{name}:</b> <span class:problem={isFailing}>{result}</span></p>
{/snippet}

<style>
.state::before {
	content: "";
	display: inline-block;
	width: 0.7em;
	height: 0.7em;
	margin-right: 0.4em;
	border-radius: 50%;
	background: var(--warn);
}

.state[data-state="ok"]::before {
	background: var(--ok);
}

.state[data-state="firing"]::before {
	background: var(--crit);
}

.state[data-state="firing"],
.problem {
	color: var(--crit);
}
</style>
