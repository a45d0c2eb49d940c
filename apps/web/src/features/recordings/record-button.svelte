<script lang="ts">
import Circle from "@lucide/svelte/icons/circle";
import Square from "@lucide/svelte/icons/square";
import { Attempt } from "../../api/attempt.svelte.ts";
import type { Recording } from "../../api/recording-api.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { duration } from "../../text/duration.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import OnDemand from "../../ui/on-demand.svelte";
import Problem from "../../ui/problem.svelte";
import { activeRecording } from "./active-recording.svelte.ts";
import StorageNotice from "./storage-notice.svelte";

interface Props {
	/** Ids of the sensors to suggest. */
	sensors: readonly string[];
	/** A room whose later sensors are recorded too. */
	roomId?: string | undefined;
	/** Default name of the recording. */
	name: string;
}

const { sensors, name, roomId }: Props = $props();

const attempt = new Attempt();
/** Guests cannot store data, including recordings. */
const mayRecord = $derived(person.me?.is_guest === false);
$effect(() => void (mayRecord && activeRecording.load()));

/** The last recording made with this button. */
let done = $state.raw<Recording | null>(null);
async function end(): Promise<void> {
	done = await activeRecording.end();
}

const now = $derived(activeRecording.now);
const length = $derived.by(() => {
	pulse.tick;
	return now === null ? "" : duration(session.serverNow() - Date.parse(now.from));
});
</script>

{#if now}
	<button
		type="button"
		class="btn btn-sm on"
		title="{now.name}: stop recording"
		data-testid="record-stop"
		onclick={() => attempt.run(end)}
	>
		<Square size={13} fill="currentColor" aria-hidden="true" />
		Stop · {length}
	</button>
	<StorageNotice class="max-w-sm" />
{:else if mayRecord && (sensors.length > 0 || roomId !== undefined)}
	<DialogButton
		label="Record"
		icon={Circle}
		text="Record"
		testid="record"
		buttonClass="btn btn-sm min-h-9 phone:touch-square [&>svg]:fill-current [&>svg]:text-(--crit)"
	>
		{#snippet children(close)}
			<OnDemand load={() => import("./record-form.svelte")} {close}>
				{#snippet children(RecordForm)}
					<RecordForm {sensors} {roomId} {name} {close} />
				{/snippet}
			</OnDemand>
		{/snippet}
	</DialogButton>
{/if}
{#if done && !now}
	<a class="btn btn-sm btn-ghost" href="/reports/{done.id}" data-testid="recorded"> View recording </a>
{/if}
<Problem message={attempt.problem} class="text-xs" />

<style>
.btn {
	min-height: 36px;
}

.btn :global(svg) {
	color: var(--crit);
}

@media (max-width: 760px) {
	.btn {
		min-width: var(--touch);
		min-height: var(--touch);
	}
}
</style>
