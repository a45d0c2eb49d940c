<script lang="ts">
import { person } from "../stores/account/me.svelte.ts";
import { session } from "../stores/session.svelte.ts";
import { delivery } from "../stores/streams/delivery.svelte.ts";

const words = {
	connecting: "Connecting",
	open: "Connected",
	waiting: "Reconnecting",
	closed: "Not connected",
};
const open = $derived(session.state === "open");
</script>

<div class="hstack gap-2.5 p-2.5 border border-line rounded-xl">
	<span class="dot" class:open></span>
	<div>
		<b class="font-semibold">{words[session.state]}</b>
		{#if !open || !person.me?.is_guest}
			<small class="block text-caption">{open ? delivery.text : "No live values until reconnected"}</small>
		{/if}
	</div>
</div>

<style>
.dot {
	width: 9px;
	height: 9px;
	border-radius: 50%;
	border: 2px solid var(--warn);
	flex: none;
}

.dot.open {
	background: var(--ok);
	border-color: var(--ok);
}
</style>
