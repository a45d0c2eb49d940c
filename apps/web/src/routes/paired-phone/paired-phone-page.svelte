<script lang="ts">
import { ApiError } from "../../api/api-error.ts";
import { tabStorage } from "../../api/browser-storage.ts";
import { type PhonePairing, phoneApi } from "../../api/phone-api.ts";
import Problem from "../../ui/problem.svelte";
import type { PageProps } from "../pages.ts";
import PairedSources from "./paired-sources.svelte";

const { params }: PageProps = $props();

/** The code works once, so the tab keeps the key for a reload. */
async function pair(code: string): Promise<PhonePairing> {
	const name = `sensocto:phone:${code}`;
	const pairing = tabStorage.getJson<PhonePairing>(name) ?? (await phoneApi.useCode(code));
	tabStorage.setJson(name, pairing);
	return pairing;
}

const code = $derived(params.code ?? "");
const pairing = $derived(pair(code));
</script>

<svelte:head><title>Use my phone · Sensocto</title></svelte:head>

<div class="grid min-h-[90dvh] place-items-center p-4">
	<div class="card-surface vstack w-full max-w-105 gap-3 p-5">
		{#await pairing}
			<p role="status">Loading the room …</p>
		{:then paired}
			<PairedSources {paired} />
		{:catch error}
			<h1>Cannot use this phone</h1>
			<Problem message={ApiError.from(error).message} />
			<button type="button" class="btn" onclick={() => location.reload()}>Try again</button>
		{/await}
	</div>
</div>
