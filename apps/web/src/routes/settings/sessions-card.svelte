<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { dateTimeText } from "../../text/date-text.ts";
import SettingsCard from "../../ui/settings-card.svelte";
import { userAgentText } from "./device-text.ts";
import type { SignIns } from "./sign-ins.svelte.ts";

const { signIns }: { signIns: SignIns } = $props();

const attempt = new Attempt();
$effect(() => void attempt.load(() => signIns.refresh()));
</script>

<SettingsCard title="Where you are signed in" problem={attempt.problem}>
	<ul>
		{#each signIns.all as session (session.id)}
			<li>
				<span>
					{session.created_at === null ? "Unknown device" : userAgentText(session.user_agent)}
					<small>
						{#if "last_used_at" in session}
							{session.current ? "this device" : `last used ${dateTimeText(session.last_used_at)}`}
							{session.ip_address ? `· ${session.ip_address}` : ""}
						{:else if session.current}
							this device
						{:else if session.created_at !== null}
							signed in {dateTimeText(session.created_at)}
						{/if}
					</small>
				</span>
				{#if !session.current}
					<button type="button" class="btn" onclick={() => attempt.run(() => signIns.end(session.id))}>
						Sign out
					</button>
				{/if}
			</li>
		{/each}
	</ul>
	{#if signIns.all.length > 1}
		<button type="button" class="btn" onclick={() => attempt.run(() => signIns.endOthers())}>
			Sign out everywhere else
		</button>
	{/if}
</SettingsCard>
