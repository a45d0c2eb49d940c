<script lang="ts">
import type { PracticePlan } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { randomUuid } from "../../stores/random-uuid.ts";
import { calendarFile } from "../../text/calendar-file.ts";
import { reader } from "../../text/reader.ts";
import { isIos } from "../../ui/is-ios.ts";
import { saveText } from "../../ui/save-text.ts";
import { remember, remembered } from "../sensing/remembered.ts";

interface Props {
	plan: PracticePlan;
	description: string;
	close: () => void;
}

/** Saves a recurring calendar event whose link opens the practice. */
const { plan, description, close }: Props = $props();

/** The days of a week as in `Date.getDay`, from Monday. */
const WEEK = [1, 2, 3, 4, 5, 6, 0];
/** The order in which a growing goal takes the days, so that they are spread over the week. */
const PREFERRED_DAYS = [1, 3, 5, 2, 4, 6, 0];

const PRACTICE_URL = new URL("/?view=next#practise", location.origin).href;

let time = $state("19:00");
let weekdays = $state.raw(untrack(() => PREFERRED_DAYS.slice(0, plan.days_per_week ?? WEEK.length)));

function dayName(day: number): string {
	// 1 January 2023 was a Sunday.
	return new Date(2023, 0, 1 + day).toLocaleDateString(reader().locale, { weekday: "short" });
}

function toggle(day: number): void {
	weekdays = weekdays.includes(day) ? weekdays.filter((each) => each !== day) : [...weekdays, day];
}

/** Returns the same id each time, so that a new reminder replaces the old one. It reveals no id of the person. */
function eventId(): string {
	const key = `reminder:${person.me?.id}`;
	const id = remembered(key) || randomUuid();
	remember(key, id);
	return id;
}

function save(submitted: SubmitEvent): void {
	submitted.preventDefault();
	const [hour = 0, minute = 0] = time.split(":").map(Number);
	const event = {
		id: eventId(),
		title: "Breathing practice",
		description,
		url: PRACTICE_URL,
		weekdays: WEEK.filter((day) => weekdays.includes(day)),
		minuteOfDay: 60 * hour + minute,
		minutes: plan.minutes,
		timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
	};
	saveText(calendarFile(event, Date.now()), "practice.ics", "text/calendar");
	// The page cannot detect whether the file has opened, so the advice stays visible.
	if (!isIos(navigator)) close();
}
</script>

<form onsubmit={save}>
	<fieldset class="cluster min-w-0 gap-2">
		<legend class="mb-1.5 text-sm text-soft">Days</legend>
		{#each WEEK as day (day)}
			<button type="button" class="chip" aria-pressed={weekdays.includes(day)} onclick={() => toggle(day)}>
				{dayName(day)}
			</button>
		{/each}
	</fieldset>
	<label class="field text-sm text-soft">
		<span>Time</span>
		<input class="input text-strong" type="time" required bind:value={time}>
	</label>
	<p>Open the downloaded file to add the event. To change or stop the reminder, edit it in your calendar.</p>
	{#if isIos(navigator)}
		<label class="field text-sm text-soft">
			<span
				>Only Safari passes the file to Calendar. If nothing opens, create a weekly event with this
				link:</span
			>
			<input class="input w-full text-strong" readonly value={PRACTICE_URL}>
		</label>
	{/if}
	<div class="cluster gap-2">
		<button type="submit" class="btn btn-primary flex-1" disabled={weekdays.length === 0}>
			Add to calendar
		</button>
		<button type="button" class="btn" onclick={close}>Close</button>
	</div>
</form>
