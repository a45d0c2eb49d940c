<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import type { RunningSession } from "@sensocto/protocol/schemas";
import { person } from "../../stores/account/me.svelte.ts";
import { isOwnDevice } from "../../stores/account/owns-device.ts";
import { mayAssign } from "../recordings/wearers/may-assign.ts";
import WearersButton from "../recordings/wearers/wearers-button.svelte";

/** Lets an owner assign their devices during a session, and shows a wearer what is assigned to them. */
const { guided, sensors }: { guided: RunningSession; sensors: readonly SensorSummary[] } = $props();

const myId = $derived(person.me?.id ?? "");
const wearerOf = ({ sensor_id }: SensorSummary) =>
	guided.wearers?.find((each) => each.sensor_id === sensor_id);
const own = $derived(sensors.filter(mayAssign));
const worn = $derived(sensors.filter((sensor) => wearerOf(sensor)?.user_id === myId && !mayAssign(sensor)));
const wornNames = $derived(worn.map(({ sensor_name }) => sensor_name).join(", "));
</script>

{#if own.some((sensor) => isOwnDevice(sensor, myId, person.isOperator) || wearerOf(sensor))}
	<WearersButton recording={guided} sensors={own} />
{/if}
{#if worn.length > 0}
	<p class="basis-full text-center text-sm wrap-anywhere text-soft" role="status" data-testid="wearing">
		Recorded as your signals: {wornNames}
	</p>
{/if}
