<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import type { SampleEdit } from "@sensocto/protocol/schemas";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { sensorApi } from "../../../api/sensor-api.ts";
import { distinctLabels } from "../../../charts/readout/primary-attribute.ts";
import { changes } from "../../../stores/changes.svelte.ts";
import { dateTimeText } from "../../../text/date-text.ts";
import { roundedText } from "../../../text/number-text.ts";
import Problem from "../../../ui/problem.svelte";
import { editText, rangeText, undoText } from "./edit-text.ts";
import KeepLateLines from "./keep-late-lines.svelte";

/** The edits of a sensor's stored samples, newest first, each with its undo. */
const { sensor }: { sensor: SensorSummary } = $props();

const FIRST_SHOWN = 5;

const loading = new Attempt();
const undoing = new Attempt();
let edits = $state.raw<readonly SampleEdit[]>([]);
let replaced = $state(0);
let showsAll = $state(false);
/** The edit that this page has just seen arrive. Its Undo may lie below the screen. */
let addedId = $state<string>();
let isListed = false;

const id = $derived(sensor.sensor_id);
const editCount = $derived(changes.sensors.of([id]));
const labels = $derived(distinctLabels(sensor.attributes));

$effect(() => {
	const [sensorId, count] = [id, editCount];
	void loading.load(async () => {
		const listed = await sensorApi.edits(sensorId);
		// The response for an earlier edit can arrive last.
		if (count !== editCount) return;
		if (isListed && listed.edits[0]?.id !== edits[0]?.id) addedId = listed.edits[0]?.id;
		isListed = true;
		({ edits, replaced } = listed);
	});
});

const undo = (edit: SampleEdit): Promise<void> =>
	undoing.run(() => sensorApi.undoEdit(id, edit.id).finally(() => changes.sensors.report(id)));

const reveal = (row: Element): void => void row.scrollIntoView({ block: "nearest" });
</script>

{#if edits.length > 0 || replaced > 0}
	<section class="grid gap-2" data-testid="edits" aria-labelledby="sample-edits">
		<h3 id="sample-edits" class="font-semibold">Edits</h3>
		{#if replaced > 0}
			<p class="text-sm">Samples replaced by later writes or imports: {roundedText(replaced)}</p>
			<KeepLateLines {id} />
		{/if}
		<ol class="grid gap-2" aria-live="polite">
			{#each showsAll ? edits : edits.slice(0, FIRST_SHOWN) as edit (edit.id)}
				{@const isRemoval = edit.kind === "delete" || edit.kind === "mark"}
				<li class="hstack justify-between gap-3 text-sm" {@attach edit.id === addedId && reveal}>
					<div>
						<p class="font-semibold" class:line-through={edit.undone_at !== null}>
							{editText(edit, labels.get(edit.attribute_id ?? "") ?? edit.attribute_id)}
						</p>
						<p class="text-muted">{rangeText(edit)}</p>
						<p class="text-muted">{dateTimeText(edit.created_at)} · {undoText(edit)}</p>
					</div>
					{#if edit.undo_problem === null}
						<button
							type="button"
							class="btn btn-sm"
							data-testid={isRemoval ? "put-back" : undefined}
							onclick={() => undo(edit)}
						>
							Undo
						</button>
					{/if}
				</li>
			{/each}
		</ol>
		{#if !showsAll && edits.length > FIRST_SHOWN}
			<button type="button" class="btn btn-sm justify-self-start" onclick={() => (showsAll = true)}>
				Show all edits
			</button>
		{/if}
	</section>
{/if}
<Problem message={undoing.problem || loading.problem} />
