<script lang="ts">
import LogOut from "@lucide/svelte/icons/log-out";
import { Attempt } from "../../api/attempt.svelte.ts";
import { roomApi } from "../../api/room-api.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";
import { meeting } from "../meeting/meeting.svelte.ts";
import OwnSharing from "./own-sharing.svelte";

interface Props {
	id: string;
	name: string;
	isPublic: boolean;
}

const { id, name, isPublic }: Props = $props();

const attempt = new Attempt();
const leave = () =>
	attempt.run(async () => {
		await roomApi.leave(id);
		if (meeting.roomId === id) meeting.leave();
		router.navigate("/rooms");
	});
</script>

<DialogButton label="Leave room" icon={LogOut} text="Leave room" testid="leave">
	{#snippet children(close)}
		<h2>Leave {name}?</h2>
		<p>
			{isPublic ? "You can rejoin at any time." : "To rejoin, you need the room code or link."}
			Sensors you added stay shared until you pause them or withdraw your data.
		</p>
		<OwnSharing roomId={id} />
		<Problem message={attempt.problem} />
		<div class="modal-action">
			<button type="button" class="btn" onclick={close}>Cancel</button>
			<button type="button" class="btn btn-primary" data-testid="leave-now" onclick={leave}>Leave</button>
		</div>
	{/snippet}
</DialogButton>
