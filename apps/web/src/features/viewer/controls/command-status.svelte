<script lang="ts">
import Ban from "@lucide/svelte/icons/ban";
import Check from "@lucide/svelte/icons/check";
import Hourglass from "@lucide/svelte/icons/hourglass";
import TimerOff from "@lucide/svelte/icons/timer-off";
import { word } from "../../../text/word.ts";
import type { Commander } from "./commander.svelte.ts";

interface Props {
	command: Commander["command"];
	/** The command's value as text. */
	value: string;
}

const { command, value }: Props = $props();
</script>

<p
	class="hstack gap-1.5 min-h-5 text-sm wrap-anywhere *:first:shrink-0"
	role="status"
	data-testid="command-status"
	data-state={command?.state}
>
	{#if command?.state === "waiting"}
		<Hourglass size={14} class="text-soft" aria-hidden="true" />
		<span class="text-soft">Waiting for the device: {value}</span>
	{:else if command?.state === "confirmed"}
		<Check size={14} class="text-ok" aria-hidden="true" />
		<span class="text-soft">Confirmed: {value}</span>
	{:else if command?.state === "refused"}
		<Ban size={14} class="text-crit" aria-hidden="true" />
		<span class="text-crit">Refused: {value}. {word(command.reason ?? "")}</span>
	{:else if command?.state === "expired"}
		<TimerOff size={14} class="text-warn" aria-hidden="true" />
		<span class="text-warn">Expired without confirmation: {value}</span>
	{:else if command?.state === "replaced"}
		<span class="text-soft">Replaced by a newer command: {value}</span>
	{/if}
</p>
