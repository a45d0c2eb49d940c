<script lang="ts">
import type { Attempt } from "../../api/attempt.svelte.ts";
import type { ConnectorAction, SimulatorScenario } from "../../api/simulator-api.ts";
import { SPEEDS } from "../../stores/clock/speeds.ts";
import { counted } from "../../text/counted.ts";
import { word } from "../../text/word.ts";
import { connectorLabel, inactiveConnectorsText } from "./connector-label.ts";
import ConnectorRow from "./connector-row.svelte";
import type { SimulatorBoard } from "./simulator-board.svelte.ts";
import { speedDescription, speedText } from "./speed-text.ts";

interface Props {
	/** A running scenario. */
	scenario: SimulatorScenario;
	board: SimulatorBoard;
	attempt: Attempt;
}

const { scenario, board, attempt }: Props = $props();

const apart = $derived(inactiveConnectorsText(scenario.connectors));
// The current speed may not be one of the presets.
const speeds = $derived([...new Set([...SPEEDS, scenario.speed])].sort((a, b) => a - b));

/** The connector that the user last controlled here. Its state is announced to screen readers. */
let used = $state<string | undefined>(undefined);
const announcement = $derived.by(() => {
	const connector = scenario.connectors.find(({ connector_id }) => connector_id === used);
	if (connector === undefined) return "";
	return `${connector.name}: ${word(connectorLabel(connector).word)}`;
});

function act(connectorId: string, action: ConnectorAction): void {
	used = connectorId;
	void attempt.run(() => board.change((api) => api.connector(scenario.name, connectorId, action)));
}

const setSpeed = (speed: number) =>
	attempt.run(() => board.change((api) => api.setSpeed(scenario.name, speed)), {
		previous: String(scenario.speed),
	});
</script>

<details class="controls">
	<summary class="py-1.5 text-soft phone:px-0 phone:py-3" data-testid="controls-{scenario.name}">
		Speed and {counted(scenario.connectors.length, "connector")}
		{#if apart}
			<small class="ml-2 text-muted text-note">{apart}</small>
		{/if}
	</summary>
	<div class="speed cluster gap-y-1.5 gap-x-3.5 pt-1 pb-2.5 text-muted text-note">
		<label class="hstack gap-2.5 text-soft text-sm">
			Speed
			<select
				class="select"
				value={String(scenario.speed)}
				aria-describedby="speed-{scenario.name}"
				data-testid="speed-{scenario.name}"
				onchange={({ currentTarget }) => setSpeed(Number(currentTarget.value))}
			>
				{#each speeds as speed (speed)}
					<option value={String(speed)}>{speedText(speed)}</option>
				{/each}
			</select>
		</label>
		<p id="speed-{scenario.name}" role="status">
			{speedDescription(scenario.speed)}
		</p>
	</div>
	<ul
		class="grid max-h-66 overflow-auto border-t border-t-line"
		aria-label="Connectors of {scenario.title || scenario.name}"
	>
		{#each scenario.connectors as connector (connector.connector_id)}
			<ConnectorRow {connector} onact={(action) => act(connector.connector_id, action)} />
		{/each}
	</ul>
	<span class="hint" role="status">{announcement}</span>
</details>

<style>
.speed p {
	flex: 1 1 150px;
}

select {
	width: 92px;
	height: 36px;
	background-color: var(--surface-2);
}

@media (max-width: 760px) {
	select {
		height: var(--touch);
		font-size: 16px;
	}
}
</style>
