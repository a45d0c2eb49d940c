<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi } from "../../api/room-api.ts";
import { sharingNow } from "../../stores/sharing-now.svelte.ts";
import type { Question } from "../../ui/action/ask.ts";
import Problem from "../../ui/problem.svelte";
import AdminAccessNote from "../privacy/admin-access-note.svelte";
import WithdrawData from "../privacy/withdraw-data.svelte";

/** Lets a person pause or withdraw all their sensors in a room, also after the room was deleted or they were removed. */
const { roomId }: { roomId: string } = $props();

const attempt = new Attempt();
let sharing = $state<"none" | "active" | "paused" | "worn" | "withdrawn">("none");

$effect(() => {
	const id = roomId;
	void attempt.load(async () => {
		const { sensors, worn = [] } = await accountApi.myData();
		const shared = sensors.flatMap(({ rooms }) =>
			rooms.filter((room) => room.room_id === id && room.periods.length > 0),
		);
		if (shared.length > 0) sharing = shared.every(({ paused }) => paused) ? "paused" : "active";
		else if (worn.some(({ audience, room_id }) => room_id === id && audience !== "none")) sharing = "worn";
	});
});

function stop(
	request: (roomId: string) => Promise<unknown>,
	result: "paused" | "withdrawn",
	question?: Question,
): Promise<unknown> {
	return attempt.run(
		async () => {
			if (sharingNow.roomId === roomId) sharingNow.stop?.();
			await request(roomId);
			sharing = result;
		},
		{ question },
	);
}
</script>

{#if sharing === "withdrawn"}
	<p role="status">This room no longer has any of your data.</p>
{:else if sharing !== "none"}
	{#if sharing === "paused"}
		<p role="status">Sharing is paused. The room keeps what you shared before.</p>
	{:else if sharing === "active"}
		<button type="button" class="btn" onclick={() => stop(roomApi.pauseMine, "paused")}>Pause sharing</button>
	{/if}
	<WithdrawData withdraw={(question) => stop(roomApi.withdrawMine, "withdrawn", question)} />
	<AdminAccessNote />
{/if}
<Problem message={attempt.problem} />
