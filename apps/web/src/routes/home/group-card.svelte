<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { roomHref } from "../../api/room-api.ts";
import { reportHref, screenHref } from "../../api/session-api.ts";
import PlanButton from "../../features/practice/plan-button.svelte";
import { daysText } from "../../features/practice/plan-text.ts";
import { readRoomCourse } from "../../features/practice/room-course.ts";
import { Current } from "../../stores/current.svelte.ts";
import { counted } from "../../text/counted.ts";
import Invite from "../room/invite.svelte";

/** One of a host's groups. */
const { room }: { room: RoomView } = $props();

const roomId = $derived(room.id);
const course = new Current(() => readRoomCourse(roomId, undefined));
const plan = $derived(course.value?.plan);
const lastMeeting = $derived(course.value?.lastMeeting);
const facts = $derived([
	counted(room.member_count, "person", "people"),
	...(plan ? [counted(plan.minutes, "minute"), daysText(plan)] : []),
]);
</script>

<section
	class="card-surface cluster gap-x-6 gap-y-3 px-4 pt-2 pb-4"
	aria-label={room.name}
	data-testid="my-group"
>
	<div class="min-w-0 flex-[1_1_280px]">
		<div class="hstack gap-4 phone:justify-between">
			<h2 class="min-w-0 text-xl wrap-anywhere">
				<a class="hstack touch-target hover:underline" href={roomHref(roomId)} data-testid="my-room"
					>{room.name}</a
				>
			</h2>
			{#if lastMeeting}
				<a class="hstack touch-target flex-none text-link" href={reportHref(lastMeeting.id)}>Last report</a>
			{/if}
		</div>
		<p class="text-soft">{facts.join(" · ")}</p>
	</div>
	<div class="cluster gap-2 pt-2 phone:w-full phone:pt-0 phone:*:flex-auto">
		<PlanButton rooms={[room]} onchange={course.reload} />
		<Invite {room} buttonClass="btn" />
		<a class="btn btn-primary w-30 phone:w-auto" href={screenHref(roomId)} aria-label="Join {room.name}"
			>Join</a
		>
	</div>
</section>
