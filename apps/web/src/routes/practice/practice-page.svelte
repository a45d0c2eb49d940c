<script lang="ts">
import { person } from "../../stores/account/me.svelte.ts";
import Loading from "../../ui/loading.svelte";
import type { PageProps } from "../pages.ts";
import PracticeStage from "./practice-stage.svelte";
import UnsentResult from "./unsent-result.svelte";

const { params }: PageProps = $props();
</script>

{#if person.me === undefined}
	<Loading class="page" />
{:else if params.id === undefined}
	<PracticeStage me={person.me} />
{:else}
	{#key params.id}
		<UnsentResult id={params.id} />
	{/key}
{/if}
