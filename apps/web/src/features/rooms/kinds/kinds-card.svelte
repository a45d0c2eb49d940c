<script lang="ts">
import { Attempt } from "../../../api/attempt.svelte.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import SettingsCard from "../../../ui/settings-card.svelte";
import { kindApi, type RoomKind } from "./kind-api.ts";
import KindForm from "./kind-form.svelte";

const { roomId }: { roomId: string } = $props();

const attempt = new Attempt();
let ids = $state.raw<readonly string[]>([]);
let decided = $state.raw<readonly RoomKind[]>([]);
let isRead = $state(false);

/** The room's sensors grouped by type. A type that has settings stays listed even without sensors. */
const kinds = $derived(
	Map.groupBy(
		ids.flatMap((id) => directory.get(id) ?? []),
		({ sensor_type }) => sensor_type,
	),
);
const types = $derived(
	[...new Set([...kinds.keys(), ...decided.map(({ sensor_type }) => sensor_type)])].sort(),
);

const read = async (): Promise<void> => {
	[ids, decided] = await Promise.all([kindApi.sensors(roomId), kindApi.list(roomId)]);
	isRead = true;
};
$effect(() => void attempt.load(read));
</script>

<SettingsCard title="Sensor types" problem={attempt.problem}>
	<p>Default signal and normal range for each sensor type in this room.</p>
	{#if isRead && directory.known}
		{#each types as type (type)}
			<KindForm
				{roomId}
				{type}
				sensors={kinds.get(type) ?? []}
				settings={decided.find(({ sensor_type }) => sensor_type === type)?.settings}
			/>
		{:else}
			<p>There are no sensors in this room yet.</p>
		{/each}
	{/if}
</SettingsCard>
