<script lang="ts">
import Group from "@lucide/svelte/icons/group";
import type { SensorSummary } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { type LinkedSensor, sensorApi } from "../../../api/sensor-api.ts";
import { sensorHref } from "../../../stores/navigation/route-match.ts";
import { word } from "../../../text/word.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import { Loaded } from "../../../ui/loaded.svelte.ts";
import type { SensorPermissions } from "../edit/sensor-permissions.ts";
import LinkForm from "./link-form.svelte";
import { RELATION_LABELS } from "./relation-labels.ts";

const { permissions, sensor }: { permissions: SensorPermissions; sensor: SensorSummary } = $props();

const id = $derived(sensor.sensor_id);
const attempt = new Attempt();
let links = $state.raw<readonly LinkedSensor[]>([]);

const read = () =>
	attempt.load(async () => {
		links = await sensorApi.links(id);
	});
$effect(() => void read());

const access = $derived(new Loaded(permissions.access));
const known = $derived(access.value);
</script>

{#if links.length > 0 || known?.may_change}
	<div class="cluster gap-2 min-w-0 mt-2">
		{#if links.length > 0}
			<ul class="cluster gap-2 min-w-0" aria-label="Related sensors">
				{#each links as { relation, sensor_id, sensor_name } (sensor_id)}
					<li class="pill max-w-full wrap-anywhere" data-testid="linked">
						{word(RELATION_LABELS[relation])}
						<a class="text-link underline" href={sensorHref(sensor_id)}>{sensor_name}</a>
					</li>
				{/each}
			</ul>
		{/if}
		{#if known?.may_change}
			<DialogButton
				label="Related sensors of {sensor.sensor_name}"
				icon={Group}
				text="Related sensors"
				testid="links"
			>
				{#snippet children(close)}
					<LinkForm {sensor} {links} {close} changed={read} />
				{/snippet}
			</DialogButton>
		{/if}
	</div>
{/if}
