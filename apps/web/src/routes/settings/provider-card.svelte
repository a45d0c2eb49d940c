<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import ProviderProblem from "../../features/account/provider-problem.svelte";
import { router } from "../../stores/navigation/router.svelte.ts";
import SettingsCard from "../../ui/settings-card.svelte";

const { provider }: { provider: string } = $props();

const attempt = new Attempt();
let isLinked = $state<boolean>();

void attempt.load(async () => {
	isLinked = (await accountApi.linkedProviders()).includes("google");
});

/** Shows the result after the provider's redirect, because the card is far down the page. */
function reveal(element: HTMLElement): void {
	if (router.query.has("provider")) element.scrollIntoView({ block: "center" });
}

const link = () => attempt.run(async () => location.assign(await accountApi.linkProvider("google")));
const unlink = () =>
	attempt.run(async () => {
		await accountApi.unlinkProvider("google");
		isLinked = false;
	});
</script>

<SettingsCard title="Single sign-on" problem={attempt.problem}>
	{#if isLinked}
		<p>Your {provider} account is linked. You can sign in with it.</p>
		<div {@attach reveal}><button type="button" class="btn" onclick={unlink}>Unlink {provider}</button></div>
	{:else if isLinked === false}
		<p>Link your {provider} account to sign in with it.</p>
		<div {@attach reveal}><button type="button" class="btn" onclick={link}>Link {provider}</button></div>
	{/if}
	<ProviderProblem />
</SettingsCard>
