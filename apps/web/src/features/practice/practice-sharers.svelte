<script lang="ts">
import { ApiError } from "../../api/api-error.ts";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Problem from "../../ui/problem.svelte";
import { practiceApi, progressHref } from "./practice-api.ts";

/** For a host: the members who share their practice, with links to their progress. */
const { roomId }: { roomId: string } = $props();

const people = $derived(new Loaded(practiceApi.sharers(roomId)));
</script>

{#if people.value?.length}
	<h2>Shared practice</h2>
	<ul class="cluster gap-2">
		{#each people.value as { id, name } (id)}
			<li><a class="btn h-auto wrap-anywhere" href={progressHref(id)}>Progress of {name}</a></li>
		{/each}
	</ul>
{:else if people.error}
	<Problem message={ApiError.from(people.error).message} />
{/if}
