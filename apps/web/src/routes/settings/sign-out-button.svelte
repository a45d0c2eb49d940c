<script lang="ts">
import { accountApi } from "../../api/account-api.ts";
import type { Attempt } from "../../api/attempt.svelte.ts";
import { sendWaiting } from "../../features/sign-out/send-waiting.svelte.ts";
import { signOutWith } from "../../features/sign-out/sign-out-with.ts";
import { unsentText } from "../../features/sign-out/unsent-text.ts";
import UnsentWarning from "../../features/sign-out/unsent-warning.svelte";
import GuestWarning from "./guest-warning.svelte";

/** Signs out an account or an access token. If that would lose data, the first click only warns. */
const { attempt }: { attempt: Attempt } = $props();

let isWarned = $state(false);
let guestName = $state<string>();

const leave = () =>
	attempt.run(async () => {
		if (!isWarned) {
			const [browser] = await Promise.all([accountApi.browserGuest().catch(() => undefined), sendWaiting()]);
			guestName = browser?.guest?.name;
			isWarned = guestName !== undefined || unsentText() !== "";
			if (isWarned) return;
		}
		await signOutWith();
	});
</script>

{#if isWarned}
	<div class="grid basis-full gap-2">
		<UnsentWarning />
		{#if guestName !== undefined}
			<GuestWarning name={guestName} />
		{/if}
	</div>
{/if}
<button type="button" class="btn" data-testid="sign-out" onclick={leave}>
	{isWarned ? "Sign out anyway" : "Sign out"}
</button>
