<script lang="ts">
import { untrack } from "svelte";
import { ApiError } from "../../api/api-error.ts";
import { formulaApi } from "../../api/formula-api.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import { Loaded } from "../../ui/loaded.svelte.ts";
import Loading from "../../ui/loading.svelte";
import type { PageProps } from "../pages.ts";
import FormulaEditor from "./formula-editor.svelte";

const { params }: PageProps = $props();

const id = $derived(params.id ?? "new");
const saved = $derived(id === "new" ? undefined : untrack(() => new Loaded(formulaApi.show(id))));
</script>

<PageHeader
	title={saved ? "Edit formula" : "New formula"}
	back={{ href: "/formulas", label: "All formulas" }}
/>

<div class="page">
	{#if person.me?.is_guest}
		<EmptyState title="Formulas need an account">
			{#snippet actions()}
				<a class="btn btn-primary" href="/settings">Settings</a>
			{/snippet}
		</EmptyState>
	{:else if saved && !saved.value}
		<Loading problem={saved.error === undefined ? undefined : ApiError.from(saved.error).message} />
	{:else}
		{#key `${id}?${router.query}`}
			<FormulaEditor saved={saved?.value} />
		{/key}
	{/if}
</div>
