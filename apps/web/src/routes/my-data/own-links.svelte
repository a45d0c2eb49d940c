<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { type LiveLink, liveLinkApi } from "../../api/live-link-api.ts";
import LinkList from "../../features/live-links/link-list.svelte";
import SettingsCard from "../../ui/settings-card.svelte";

/** The links are read again whenever `revision` changes, because a stop of sharing suspends their lanes. */
const { revision }: { revision: unknown } = $props();

const attempt = new Attempt();
let links = $state.raw<readonly LiveLink[]>([]);

async function reload(): Promise<void> {
	links = await liveLinkApi.list();
}
$effect(() => {
	void revision;
	void attempt.load(reload);
});
</script>

{#if links.length > 0 || attempt.problem}
	<SettingsCard title="Live links" problem={attempt.problem}>
		<p>Anyone who has one of these links sees its signals without signing in.</p>
		<LinkList {links} {reload} namesViews />
	</SettingsCard>
{/if}
