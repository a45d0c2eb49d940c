<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { type Connector, connectorApi } from "../../api/connector-api.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import type { Question } from "../../ui/action/ask.ts";
import Problem from "../../ui/problem.svelte";

interface Props {
	device: Connector;
	close: () => void;
	/** Called after the device was changed. */
	changed: () => void;
	tokenEnded: () => void;
}

const { changed, close, device, tokenEnded }: Props = $props();

const attempt = new Attempt();
// svelte-ignore state_referenced_locally
let name = $state(device.name);

/** The new display name, or null to use the device's own name. */
const given = $derived([device.device_name, ""].includes(name.trim()) ? null : name.trim());

/** Runs an action and closes the dialog if it succeeds. */
const finish = (work: () => Promise<unknown>, question?: Question) =>
	attempt.run(
		async () => {
			await work();
			changed();
			close();
		},
		{ question },
	);
const save = () => finish(async () => given === device.name || connectorApi.rename(device.id, given));
const endToken = (id: string, token: string) =>
	finish(
		async () => {
			await accountApi.endToken(id);
			tokenEnded();
		},
		{
			title: `Revoke “${token}”?`,
			loss: `This also blocks all other devices and scripts that use the access token “${token}”.`,
			action: "Revoke token",
		},
	);
</script>

<h2 class="wrap-anywhere">{device.name}</h2>
<form onsubmit={save}>
	<label class="field">
		Name
		<input class="input" maxlength="100" placeholder={device.device_name} bind:value={name}>
	</label>
	<button type="submit" class="btn btn-primary" data-testid="device-save">Save</button>
</form>

<div>
	<h3 class="text-sm text-soft">Sensors</h3>
	<ul class="max-h-55 overflow-y-auto">
		{#each device.sensors as sensor (sensor.sensor_id)}
			<li>
				<a class="hstack touch-target underline wrap-anywhere" href={sensorHref(sensor.sensor_id)}
					>{sensor.sensor_name}</a
				>
			</li>
		{/each}
	</ul>
</div>

{#if device.token !== null}
	{@const { id, name: token } = device.token}
	<button type="button" class="btn" data-testid="revoke" onclick={() => endToken(id, token)}>
		Revoke access …
	</button>
{/if}
{#if device.status === "offline"}
	<button
		type="button"
		class="btn"
		data-testid="forget"
		onclick={() => finish(() => connectorApi.forget(device.id))}
	>
		Remove device
	</button>
	<p>Its sensors keep their history. The device reappears if it reconnects.</p>
{:else}
	<p>This device is connected. To remove it, switch it off first.</p>
{/if}
<Problem message={attempt.problem} />
<button type="button" class="btn" onclick={close}>Close</button>
