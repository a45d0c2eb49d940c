<script lang="ts">
import { liveLinkApi } from "../../api/live-link-api.ts";
import { laneName, openedText } from "../../features/live-links/link-text.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";

/** Lists the user's live links that show a signal of a sensor, or a result that is computed from one. */
const { sensorId }: { sensorId: string } = $props();

const links = new Loaded(liveLinkApi.list());

const showing = $derived(
	(links.value ?? []).flatMap((link) => {
		const lanes = link.lanes.filter(
			({ inputs, signals, state }) =>
				state === "shown" && [...signals, ...inputs].some(({ sensor_id }) => sensor_id === sensorId),
		);
		return lanes.length === 0 ? [] : { link, names: [...new Set(lanes.map(laneName))].join(", ") };
	}),
);
</script>

{#each showing as { link, names } (link.id)}
	<p class="text-caption wrap-anywhere" data-testid="live-link-note">
		A live link to <a class="text-link" href="/views/{link.view_id}">{link.view_name}</a> shows {names}.
		{openedText(link)}
	</p>
{/each}
