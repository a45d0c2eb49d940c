<script lang="ts">
import { accountApi, type OfferEntry } from "../../api/account-api.ts";
import { Attempt } from "../../api/attempt.svelte.ts";
import SettingsCard from "../../ui/settings-card.svelte";

const attempt = new Attempt();
let offers = $state.raw<readonly OfferEntry[]>([]);

const read = async (): Promise<void> => {
	offers = await accountApi.offers();
};
void attempt.load(read);

const answer = (id: string, take: boolean) =>
	attempt.run(async () => {
		await accountApi.answerOffer(id, take);
		await read();
	});
</script>

{#if offers.length > 0 || attempt.problem}
	<SettingsCard title="Sensors offered to you" problem={attempt.problem}>
		<ul>
			{#each offers as offer (offer.sensor_id)}
				<li>
					<span>
						{offer.sensor_name}
						<small>from {offer.from ?? "the operator"}, including its stored data</small>
					</span>
					<span class="flex flex-none gap-2">
						<button type="button" class="btn" onclick={() => answer(offer.sensor_id, false)}>Decline</button>
						<button
							type="button"
							class="btn btn-primary"
							data-testid="take"
							onclick={() => answer(offer.sensor_id, true)}
						>
							Accept
						</button>
					</span>
				</li>
			{/each}
		</ul>
	</SettingsCard>
{/if}
