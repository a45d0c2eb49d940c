<script lang="ts">
import Trash2 from "@lucide/svelte/icons/trash-2";
import { Attempt } from "../../api/attempt.svelte.ts";
import { formulaApi } from "../../api/formula-api.ts";
import DialogButton from "../../ui/dialog-button.svelte";
import Problem from "../../ui/problem.svelte";

const { id, name, deleted }: { id: string; name: string; deleted: () => unknown } = $props();

const attempt = new Attempt();
const remove = () => attempt.run(() => formulaApi.remove(id).then(deleted));
</script>

<DialogButton label="Delete {name}" text="Delete" icon={Trash2} testid="formula-delete">
	{#snippet children(close)}
		<h2 class="wrap-anywhere">Delete “{name}”?</h2>
		<p>
			The formula is permanently deleted, and its alarms are no longer checked. The samples of its inputs are
			kept.
		</p>
		<Problem message={attempt.problem} />
		<div class="modal-action">
			<button type="button" class="btn" onclick={close}>Cancel</button>
			<button type="button" class="btn btn-error" onclick={remove}>Delete</button>
		</div>
	{/snippet}
</DialogButton>
