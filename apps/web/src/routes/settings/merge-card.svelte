<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { deviceStorage } from "../../api/browser-storage.ts";
import { continuePhone, remembered } from "../../features/sensing/remembered.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import SettingsCard from "../../ui/settings-card.svelte";

/** As an offer on a page that lacks the guest's history, the card can be dismissed, and that page loads again. */
const { isOffer = false }: { isOffer?: boolean } = $props();

const attempt = new Attempt();
const accountId = $derived(person.me?.email ? person.me.id : undefined);
const browser = $derived(accountId === undefined ? undefined : new Loaded(accountApi.browserGuest()));
const guest = $derived(browser?.value?.guest);
const dismissalKey = $derived(`sensocto:unmerged:${accountId}`);
let dismissedId = $derived(isOffer ? deviceStorage.get(dismissalKey) : undefined);

const merge = (guestId: string) =>
	attempt.run(async () => {
		await accountApi.mergeGuest();
		continuePhone(accountId!, [remembered(`id:${guestId}`)]);
		if (isOffer) location.reload();
		else location.assign("/rooms");
	});

function dismiss(guestId: string): void {
	dismissedId = guestId;
	deviceStorage.set(dismissalKey, guestId);
}
</script>

{#if guest && !guest.is_restricted && guest.id !== dismissedId}
	<div class="grid print:hidden">
		<SettingsCard title="Keep your rooms and history" problem={attempt.problem}>
			<p>
				This browser was also used by the guest {guest.name}. If that is you, move the guest's rooms, sensors
				and history to this account. Signals of an account are always stored, also outside recordings.
			</p>
			<div class="cluster gap-2">
				<button type="button" class="btn btn-primary" onclick={() => merge(guest.id)}>
					Move to this account
				</button>
				{#if isOffer}
					<button type="button" class="btn" onclick={() => dismiss(guest.id)}>Not now</button>
				{/if}
			</div>
		</SettingsCard>
	</div>
{/if}
