<script lang="ts">
import { Attempt } from "../../api/attempt.svelte.ts";
import { rest } from "../../api/rest-client.ts";
import { roundedText } from "../../text/number-text.ts";
import Problem from "../../ui/problem.svelte";

/** Lists the sensors that the directory omits because they have been offline for longest. */
const { search }: { search: string } = $props();

interface Page {
	readonly sensors: readonly { readonly sensor_id: string; readonly sensor_name: string }[];
	readonly total: number;
	readonly next: string | null;
}

/** Delay after the last keystroke, in ms. */
const TYPING_MS = 300;
const MAX_SEARCH_LENGTH = 200;

const attempt = new Attempt();
let list = $state.raw<Page>();
$effect(() => {
	const url = `/api/older-sensors?${new URLSearchParams({ q: search.slice(0, MAX_SEARCH_LENGTH) })}`;
	const stale = new AbortController();
	const timer = setTimeout(async () => {
		// The connection banner reports a server that does not respond.
		list = await rest.request<Page>(url, { signal: stale.signal }).catch(() => list);
	}, TYPING_MS);
	return () => {
		clearTimeout(timer);
		stale.abort();
	};
});

async function showMore(shown: Page): Promise<void> {
	const page = await rest.request<Page>(shown.next!);
	if (list === shown) list = { ...page, sensors: [...shown.sensors, ...page.sensors] };
}
</script>

{#if list && list.total > 0}
	<details class="card-surface mx-5.5 mt-3.5 px-4 py-3 phone:mx-3.5" data-testid="older-sensors">
		<summary class="cursor-pointer">
			Older sensors that are not in the list below: {roundedText(list.total)}
		</summary>
		<ul class="my-2 columns-[220px]">
			{#each list.sensors as { sensor_id, sensor_name } (sensor_id)}
				<li class="truncate py-1">
					<a class="text-link" href="/sensors/{encodeURIComponent(sensor_id)}">{sensor_name}</a>
				</li>
			{/each}
		</ul>
		{#if list.next !== null}
			<button type="button" class="btn btn-sm" onclick={() => attempt.run(() => showMore(list!))}>
				Show more
			</button>
		{/if}
		<Problem message={attempt.problem} />
	</details>
{/if}
