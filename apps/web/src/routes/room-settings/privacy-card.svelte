<script lang="ts">
import type { RoomView } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { type RoomChange, roomApi } from "../../api/room-api.ts";
import SettingsCard from "../../ui/settings-card.svelte";

const { room }: { room: RoomView } = $props();

const attempt = new Attempt();

const save = (field: keyof RoomChange & keyof RoomView, { value }: HTMLSelectElement) =>
	attempt.run(() => roomApi.change(room.id, { [field]: value }), { previous: String(room[field]) });
</script>

<SettingsCard title="Privacy" problem={attempt.problem}>
	<label>
		<span>Who sees live signals</span>
		<select
			class="select w-full"
			value={room.live_audience}
			onchange={({ currentTarget }) => save("live_audience", currentTarget)}
		>
			<option value="everyone">Everyone in the room</option>
			<option value="hosts">Hosts only</option>
		</select>
	</label>
	<label>
		<span>Who sees past data</span>
		<select
			class="select w-full"
			disabled={room.live_audience === "hosts"}
			value={room.live_audience === "hosts" ? "hosts" : room.history_audience}
			onchange={({ currentTarget }) => save("history_audience", currentTarget)}
		>
			<option value="everyone">Hosts, and members since they joined</option>
			<option value="hosts">Hosts only</option>
		</select>
	</label>
	<label>
		<span>When guests' signals are stored</span>
		<select
			class="select w-full"
			value={room.guest_retention}
			onchange={({ currentTarget }) => save("guest_retention", currentTarget)}
		>
			<option value="always">Always</option>
			<option value="recordings">Only during recordings</option>
		</select>
	</label>
	<p>
		Hosts are the room's owner and admins. If you widen a setting or open the room to everyone, each person is
		asked before it applies to their sensors.
	</p>
</SettingsCard>
