<script lang="ts">
import Settings2 from "@lucide/svelte/icons/settings-2";
import { Attempt } from "../../api/attempt.svelte.ts";
import { type Connector, connectorApi } from "../../api/connector-api.ts";
import { distinctNames } from "../../stores/shown-names.ts";
import { counted } from "../../text/counted.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import SettingsCard from "../../ui/settings-card.svelte";
import DeviceForm from "./device-form.svelte";
import { presenceText, sensorTypesText } from "./device-text.ts";

interface Props {
	/** Called after an access token was revoked from this card. */
	tokenEnded: () => void;
}

const { tokenEnded }: Props = $props();

/** Number of devices listed until the user selects "Show all". */
const FIRST = 6;

const attempt = new Attempt();
let devices = $state.raw<readonly Connector[]>();
let showsAll = $state(false);

const shown = $derived(showsAll ? devices : devices?.slice(0, FIRST));
const names = $derived(distinctNames(devices?.map((each) => [each.connector_id, each.name]) ?? []));

const read = async (): Promise<void> => {
	devices = await connectorApi.list();
};
void attempt.load(read);
</script>

<SettingsCard title="My devices" problem={attempt.problem}>
	{#if devices?.length === 0}
		<p>No devices yet. <a href="/sensors?connect">Connect a device</a> to see it here with its sensors.</p>
	{/if}
	<ul>
		{#each shown as device (device.id)}
			<li data-testid="device">
				<span>
					{names.get(device.connector_id)}
					<small>
						{[
							presenceText(device, Date.now()),
							counted(device.sensors.length, "sensor"),
							sensorTypesText(device),
						]
							.filter(Boolean)
							.join(" · ")}
					</small>
				</span>
				<DialogButton
					label="Settings for {names.get(device.connector_id)}"
					icon={Settings2}
					testid="device-settings"
				>
					{#snippet children(close)}
						<DeviceForm {device} {close} {tokenEnded} changed={() => attempt.load(read)} />
					{/snippet}
				</DialogButton>
			</li>
		{/each}
	</ul>
	{#if devices !== undefined && shown !== undefined && shown.length < devices.length}
		<button type="button" class="btn" onclick={() => (showsAll = true)}>Show all {devices.length}</button>
	{/if}
</SettingsCard>
