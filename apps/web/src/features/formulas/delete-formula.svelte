<script lang="ts">
import Trash2 from "@lucide/svelte/icons/trash-2";
import { Attempt } from "../../api/attempt.svelte.ts";
import { formulaApi } from "../../api/formula-api.ts";
import Problem from "../../ui/problem.svelte";

const { id, name, deleted }: { id: string; name: string; deleted: () => unknown } = $props();

const attempt = new Attempt();
const remove = () =>
	attempt.run(() => formulaApi.remove(id).then(deleted), {
		question: {
			title: `Delete “${name}”?`,
			loss: "The formula is permanently deleted, and its alarms are no longer checked. The samples of its inputs are kept.",
			action: "Delete",
		},
	});
</script>

<button
	type="button"
	class="btn btn-sm"
	aria-label="Delete {name}"
	data-testid="formula-delete"
	onclick={remove}
>
	<Trash2 size={15} aria-hidden="true" />
	<span>Delete</span>
</button>
<Problem message={attempt.problem} class="basis-full" />
