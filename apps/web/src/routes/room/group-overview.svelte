<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { roomHref } from "../../api/room-api.ts";
import { reportHref } from "../../api/session-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import PlanButton from "../../features/practice/plan-button.svelte";
import { daysText, planText } from "../../features/practice/plan-text.ts";
import type { RoomCourse } from "../../features/practice/room-course.ts";
import type { RoomSession } from "../../features/rooms/room-session.svelte.ts";
import SessionNotice from "../../features/sessions/session-notice.svelte";
import PeoplePanel from "../../features/workspace/people-panel.svelte";
import { session } from "../../stores/session.svelte.ts";
import { counted } from "../../text/counted.ts";
import { dayText } from "../../text/date-text.ts";
import { word } from "../../text/word.ts";
import Invite from "./invite.svelte";
import JoinButton from "./join-button.svelte";
import { peopleHere } from "./people-here.ts";
import SessionsButton from "./sessions-button.svelte";

interface Props {
	live: RoomSession;
	room: RoomView;
	course: RoomCourse;
	/** Called after the host has changed the plan. */
	onchange: () => void;
}

/** A group's room before joining. */
const { live, room, course, onchange }: Props = $props();

const { lastMeeting, plan } = $derived(course);
</script>

<PageHeader
	title={room.name}
	sub={session.announced ? "not connected" : peopleHere(live)}
	back={{ href: "/rooms", label: word("Rooms") }}
/>
<SessionNotice {live} />

<div class="page vstack max-w-180 gap-3.5" data-testid="group-overview">
	<div class="hstack gap-2">
		<JoinButton {room} hasCall={live.takesPart && room.calls_enabled} class="h-12 flex-1 text-lg" />
		<Invite {room} buttonClass="btn h-12" />
	</div>
	<PeoplePanel {live} showsViews={false} />
	<div class="card-surface divide-y divide-line px-4">
		<div class="hstack gap-3 py-3.5">
			<div class="min-w-0 flex-1">
				<h2>Practice at home</h2>
				<p class="text-soft">
					{#if plan}
						{[plan.rhythm ? planText(plan) : counted(plan.minutes, "minute"), daysText(plan)].join(" · ")}
					{:else}
						No plan yet
					{/if}
				</p>
			</div>
			{#if live.mayChange}
				<PlanButton rooms={[room]} {onchange} />
			{/if}
		</div>
		<div class="hstack gap-3 py-3.5">
			{#if lastMeeting}
				<a class="min-w-0 flex-1 wrap-anywhere" href={reportHref(lastMeeting.id)}>
					<h2>Last report</h2>
					<span class="text-link">{lastMeeting.name} · {dayText(lastMeeting.from)}</span>
				</a>
			{:else}
				<p class="flex-1 text-soft">No report yet</p>
			{/if}
			<SessionsButton {live} {room} buttonClass="btn" />
		</div>
	</div>
	<p class="cluster gap-x-6 px-1 *:grid *:touch-target *:items-center">
		{#if live.mayChange}
			<a class="text-link" href="/people?room={room.id}">People</a>
		{/if}
		<a class="text-link" href="{roomHref(room.id)}?view=signals" data-testid="open-signals">Signals</a>
	</p>
</div>
