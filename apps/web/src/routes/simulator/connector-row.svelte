<script lang="ts">
import Pause from "@lucide/svelte/icons/pause";
import Play from "@lucide/svelte/icons/play";
import Square from "@lucide/svelte/icons/square";
import type { ConnectorAction, SimulatorConnector } from "../../api/simulator-api.ts";
import { counted } from "../../text/counted.ts";
import { word } from "../../text/word.ts";
import { connectorLabel } from "./connector-label.ts";

interface Props {
	connector: SimulatorConnector;
	onact: (action: ConnectorAction) => void;
}

const { connector, onact }: Props = $props();

const words = $derived(connectorLabel(connector));
const running = $derived(connector.control === "running");
const start = $derived(connector.control === "paused" ? "Resume" : "Start");
const toggle = $derived(`${running ? "Pause" : start} ${connector.name}`);
</script>

<li
	class="hstack gap-1 min-h-12 border-b border-b-line phone:pb-2"
	data-testid="connector-{connector.connector_id}"
>
	<div class="grid flex-1 min-w-0 text-sm">
		<a
			class="text-link wrap-anywhere phone:flex phone:items-end phone:touch-target"
			href="/sensors?connector={encodeURIComponent(connector.connector_id)}"
			>{connector.name}</a
		>
		<span class="text-muted text-note">
			<span style:color="var({words.token})" aria-hidden="true">{words.sign}</span>
			{word(words.word)}
			· {counted(connector.sensors, "sensor")}
		</span>
	</div>
	<button
		type="button"
		class="btn btn-ghost btn-square size-9 text-soft phone:size-11"
		aria-label={toggle}
		title={toggle}
		data-testid="toggle-connector-{connector.connector_id}"
		onclick={() => onact(running ? "pause" : "start")}
	>
		{#if running}
			<Pause size={17} aria-hidden="true" />
		{:else}
			<Play size={17} aria-hidden="true" />
		{/if}
	</button>
	<button
		type="button"
		class="btn btn-ghost btn-square size-9 text-soft phone:size-11"
		aria-label="Stop {connector.name}"
		title="Stop {connector.name}"
		aria-disabled={connector.control === "stopped"}
		data-testid="stop-connector-{connector.connector_id}"
		onclick={() => connector.control === "stopped" || onact("stop")}
	>
		<Square size={16} aria-hidden="true" />
	</button>
</li>

<style>
li:last-child {
	border-bottom: 0;
}

a:hover {
	text-decoration: underline;
}

.btn[aria-disabled="true"] {
	opacity: 0.45;
	cursor: default;
}
</style>
