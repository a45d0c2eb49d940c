<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import type { Snippet } from "svelte";
import type { Attempt } from "../../../api/attempt.svelte.ts";
import { directory } from "../../../stores/directory.svelte.ts";
import Problem from "../../../ui/problem.svelte";

interface Props {
	attempt: Attempt;
	/** Saves the change and resolves with the updated sensor. */
	save: () => Promise<SensorSummary>;
	close: () => void;
	children: Snippet;
}

const { attempt, save, close, children }: Props = $props();

function submit(): void {
	void attempt.run(async () => {
		directory.learn(await save());
		close();
	});
}
</script>

<form onsubmit={submit}>
	{@render children()}
	<Problem message={attempt.problem} />
	<div class="modal-action m-0">
		<button type="button" class="btn" onclick={close}>Cancel</button>
		<button type="submit" class="btn btn-primary" data-testid="care-save">Save</button>
	</div>
</form>
