<script lang="ts">
import type { publicPersonSchema, ResponseBody } from "@sensocto/protocol/schemas";
import { ApiError } from "../../api/api-error.ts";
import { rest } from "../../api/rest-client.ts";
import { roomHref } from "../../api/room-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import type { PageProps } from "../pages.ts";

type PublicPerson = ResponseBody<typeof publicPersonSchema>;

const { params }: PageProps = $props();

const response = $derived(
	rest.request<{ person: PublicPerson }>(`/api/people/${encodeURIComponent(params.id ?? "")}`),
);
</script>

{#snippet list(title: string, things: PublicPerson["rooms"], hrefOf: (id: string) => string, none: string)}
	<section class="card-surface grid gap-1 p-4" aria-label={title}>
		<h2>{title}</h2>
		{#each things as { id, name } (id)}
			<a href={hrefOf(id)}>{name}</a>
		{:else}
			<p class="text-soft">{none}</p>
		{/each}
	</section>
{/snippet}

{#await response}
	<PageHeader title="Person" />
	<Loading class="page text-soft" />
{:then { person }}
	<PageHeader title={person.name} />
	<div class="page card-grid-320 items-start gap-3.5">
		{@render list("Sensors", person.sensors, sensorHref, "None that you can see.")}
		{@render list("Rooms", person.rooms, (id) => roomHref(id), "None that you can see.")}
	</div>
{:catch error}
	<PageHeader title="Person" />
	{#if [404, 422].includes(ApiError.from(error).status)}
		<EmptyState title="Profile not found">
			The person may have made it private.
			{#snippet actions()}
				<a class="btn btn-primary" href="/">Home</a>
			{/snippet}
		</EmptyState>
	{:else}
		<Problem class="page" message={ApiError.from(error).message} />
	{/if}
{/await}

<style>
a:not(:global(.btn)) {
	display: flex;
	align-items: center;
	min-height: var(--touch);
	text-decoration: underline;
	overflow-wrap: anywhere;
}
</style>
