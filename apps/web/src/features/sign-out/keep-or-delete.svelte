<script lang="ts">
import { HOUR_MS } from "@sensocto/protocol";
import { accountApi } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { timeText } from "../../text/date-text.ts";
import { word } from "../../text/word.ts";
import Problem from "../../ui/problem.svelte";
import RememberTerms from "../account/remember-terms.svelte";
import { signInOptions } from "../account/sign-in-options.svelte.ts";
import { signOutWith } from "./sign-out-with.ts";
import { unsentText } from "./unsent-text.ts";

/** Asks a guest who is not remembered what should become of their results. It renders nothing for anyone else. */
const { class: className = "" }: { class?: string } = $props();

/** The time without activity after which the server ends a guest's access, in ms. */
const IDLE_MS = 2 * HOUR_MS;

const attempt = new Attempt();
let isKept = $state(false);
const expiry = $derived(pulse.poll(() => timeText(session.serverNow() + IDLE_MS)));

const keep = () =>
	attempt.run(async () => {
		await accountApi.rememberGuest();
		isKept = true;
		await person.refresh();
	});

const erase = () =>
	attempt.run(() => signOutWith(accountApi.forgetGuest), {
		question: {
			title: "Delete your data?",
			loss: `${word("This deletes your signals and results, also from your host's reports, and signs you out. It cannot be undone.")} ${unsentText()}`,
			action: "Delete my data and sign out",
		},
	});
</script>

{#if isKept}
	<div class={className} role="status" data-testid="keep-or-delete">
		<p>This device will remember you.</p>
		<RememberTerms />
	</div>
{:else if person.me?.is_guest && !person.me.is_remembered}
	<div class="vstack gap-2 {className}" data-testid="keep-or-delete">
		<p class="text-sm text-soft">
			Your guest access expires two hours after you leave: at {expiry} if you leave now. After that, you can
			no longer see or delete your results.
		</p>
		<div class="cluster gap-2">
			{#if signInOptions.current.can_remember}
				<button type="button" class="btn btn-primary phone:flex-1" onclick={keep}>Keep my results</button>
			{/if}
			<button type="button" class="btn phone:flex-1" onclick={erase}>Delete my data</button>
		</div>
		<Problem message={attempt.problem} />
	</div>
{/if}
