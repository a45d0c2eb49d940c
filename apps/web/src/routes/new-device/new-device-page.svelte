<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import { roomHref } from "../../api/room-api.ts";
import AccountForm from "../../features/account/account-form.svelte";
import RememberTerms from "../../features/account/remember-terms.svelte";
import { continuePhone } from "../../features/sensing/remembered.ts";
import { person } from "../../stores/account/me.svelte.ts";
import type { PageProps } from "../pages.ts";

const { params }: PageProps = $props();

async function send(): Promise<void> {
	const { room_id } = await accountApi.useDeviceLink(params.token ?? "");
	try {
		const [me, { sensors }] = await Promise.all([accountApi.me(), accountApi.myData()]);
		continuePhone(
			me.id,
			sensors.map(({ sensor_id }) => sensor_id),
		);
	} finally {
		// The link is used up, so continue in any case. A full page load discards the previous identity's state.
		location.replace(roomHref(room_id));
	}
}
</script>

<AccountForm title="Sign in on this device" action="Continue" {send}>
	<p>Your host created this link for you. It signs you in here, and signs you out on your other devices.</p>
	<p>
		You can take part in this room, and practise if you already share your practice with it. For anything
		else, you need a link with full access from a server admin.
	</p>
	<RememberTerms />
	{#if person.me?.is_guest && !person.me.is_remembered}
		<p>You will no longer be the guest {person.me.display_name} on this device.</p>
	{/if}
</AccountForm>
