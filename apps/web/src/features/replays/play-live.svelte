<script lang="ts">
import RadioTower from "@lucide/svelte/icons/radio-tower";
import DialogButton from "../../ui/dialog-button.svelte";
import PlayLiveForm from "./play-live-form.svelte";

interface Props {
	/** Name of the recording or sensor to replay. */
	name: string;
	/** Ids of the sensors. */
	sensors: readonly string[];
	/** The recorded range in server time (ms). If omitted, all stored data can be replayed. */
	span?: { readonly fromMs: number; readonly toMs: number };
	/** Returns the range that the plots currently show, so that the user can replay only that. */
	shown?: () => { readonly fromMs: number; readonly toMs: number };
}

const { name, sensors, span, shown }: Props = $props();
</script>

<DialogButton
	label="Play as live sensors: {name}"
	icon={RadioTower}
	text="Play as live sensors"
	testid="play-live"
>
	{#snippet children(close)}
		<PlayLiveForm {name} {sensors} {span} {shown} {close} />
	{/snippet}
</DialogButton>
