<script lang="ts">
import { accessToken } from "../../api/access-token.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { signInOptions } from "../../features/account/sign-in-options.svelte.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import DataCard from "./data-card.svelte";
import DevicesCard from "./devices-card.svelte";
import GuestCard from "./guest-card.svelte";
import InvitationsCard from "./invitations-card.svelte";
import MergeCard from "./merge-card.svelte";
import OffersCard from "./offers-card.svelte";
import PasswordCard from "./password-card.svelte";
import ProfileCard from "./profile-card.svelte";
import ProviderCard from "./provider-card.svelte";
import SecurityCard from "./security-card.svelte";
import SignInCards from "./sign-in-cards.svelte";
import SignOutButton from "./sign-out-button.svelte";
import TokensCard from "./tokens-card.svelte";
import UnitsCard from "./units-card.svelte";

const attempt = new Attempt();
const me = $derived(person.me);
/** Counts tokens revoked from the devices card. Each change reloads the tokens card. */
let ended = $state(0);
/** A new password signs the other devices out, so their list is loaded again. */
let passwordChanges = $state(0);
const hasAccount = $derived(me?.role === "user" || me?.role === "admin");
</script>

<PageHeader title="Settings" sub={me?.email ?? ""} />

{#if me === undefined}
	<Loading class="page" />
{:else if hasAccount}
	<div class="page card-grid-420 items-start gap-3.5">
		<MergeCard />
		<OffersCard />
		<ProfileCard {me} />
		<UnitsCard />
		{#if me.email !== null}
			<PasswordCard onchange={() => passwordChanges++} />
			<SecurityCard />
			{#if signInOptions.providerName !== undefined}
				<ProviderCard provider={signInOptions.providerName} />
			{/if}
			{#key passwordChanges}
				<SignInCards isGuest={false} />
			{/key}
		{/if}
		<DevicesCard tokenEnded={() => ended++} />
		{#key ended}
			<TokensCard />
		{/key}
		{#if me.role === "admin" && me.email !== null && signInOptions.current.signup !== "closed"}
			<InvitationsCard />
		{/if}
		<DataCard {me} />
	</div>
{:else if me.is_guest}
	<div class="page card-grid-420 items-start gap-3.5">
		<GuestCard {me} />
		<SignInCards isGuest />
		<UnitsCard />
	</div>
{:else}
	<EmptyState title="You are signed in as {me.display_name}">
		Use an account to keep your settings, sensors and devices.
		{#snippet actions()}
			<a class="btn btn-primary" href="/sign-in?return=/settings">Sign in</a>
			<a class="btn" href="/my-data">My data</a>
			{#if accessToken() !== null}
				<SignOutButton {attempt} />
				<Problem message={attempt.problem} />
			{/if}
		{/snippet}
	</EmptyState>
	<div class="page card-grid-420 items-start gap-3.5"><UnitsCard /></div>
{/if}
