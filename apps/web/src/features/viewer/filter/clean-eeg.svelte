<script lang="ts">
import { cleanEeg } from "@sensocto/protocol";
import { Attempt } from "../../../api/attempt.svelte.ts";
import Problem from "../../../ui/problem.svelte";
import { withFilter } from "../view/view.ts";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { isEeg, likenessOf, readSampling } from "./filter-targets.ts";

interface Props {
	viewer: ViewerState;
	class: string;
	/** Called after the view has changed. */
	done?: () => void;
}

const { viewer, class: classes, done }: Props = $props();

const attempt = new Attempt();

/** A lane has one filter, so an overlay with another kind of signal is left as it is. */
const channels = $derived(
	viewer.view.lanes
		.map(({ signals }) => viewer.signalsOf(signals))
		.filter((signals) => signals.every(isEeg))
		.flat(),
);
const isClean = $derived(channels.every(({ filter }) => filter !== null));

/** Returns the filter for channels of one rate. */
async function filterOf(first: ViewerSignal): Promise<string> {
	const { rateHz } = await readSampling(first);
	const problem = `${first.name} is not evenly sampled, so its drift and hum cannot be removed.`;
	if (rateHz === null) throw new Error(problem);
	return cleanEeg(rateHz);
}

async function toggle(): Promise<void> {
	const groups = [...Map.groupBy(channels, (each) => `${each.sensorId}/${likenessOf(each)}`).values()];
	const filters = await Promise.all(groups.map(([first]) => (isClean ? null : filterOf(first!))));
	viewer.view.change((all) =>
		groups.reduce(
			(lanes, group, index) =>
				withFilter(
					lanes,
					group.map(({ key }) => key),
					filters[index]!,
				),
			all,
		),
	);
	done?.();
}
</script>

{#if channels.length > 0}
	<button
		type="button"
		class={classes}
		title={isClean
			? undefined
			: "Removes drift below 0.5 Hz, mains hum at 50 and 60 Hz, and noise above 40 Hz, where the rate allows"}
		data-testid="clean-eeg"
		onclick={() => attempt.run(toggle)}
	>
		{isClean ? "Show raw EEG" : "Clean EEG"}
	</button>
	<Problem message={attempt.problem} class="col-span-full text-sm" />
{/if}
