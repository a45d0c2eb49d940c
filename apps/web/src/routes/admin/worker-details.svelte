<script lang="ts">
import type { DashboardNode } from "@sensocto/protocol";
import { Attempt } from "../../api/attempt.svelte.ts";
import { counted } from "../../text/counted.ts";
import { dateTimeText } from "../../text/date-text.ts";
import Problem from "../../ui/problem.svelte";
import ExampleSignal from "./example-signal.svelte";

interface Props {
	supervisor: DashboardNode;
	worker: DashboardNode;
	crash: (workerId: string) => Promise<void>;
}

const { supervisor, worker, crash }: Props = $props();

const attempt = new Attempt();
let showsSignal = $state(false);

const alsoRestarted = $derived.by(() => {
	const { children = [], strategy } = supervisor;
	if (strategy === "one_for_one") return [];
	const group = strategy === "rest_for_one" ? children.slice(children.indexOf(worker)) : children;
	return group.filter((child) => child !== worker).map(({ id }) => id);
});

function askToCrash(): Promise<void> {
	showsSignal = true;
	return attempt.run(() => crash(worker.id), {
		question: {
			title: `Crash ${worker.id}?`,
			loss: "The crash is real, and the audit log records it.",
			action: "Crash it now",
		},
	});
}
</script>

<div class="vstack gap-2 rounded-xl border border-line p-3 wrap-anywhere" data-testid="worker-details">
	<h3 class="font-semibold">{worker.id}</h3>
	<p class="text-soft" role="status">
		<span>{worker.state === "up" ? `Running since ${dateTimeText(worker.since)}` : worker.state}</span>
		{#if worker.restarts > 0}
			<b class="block text-warn">{counted(worker.restarts, "restart")}</b>
		{/if}
	</p>
	{#if alsoRestarted.length === 0}
		<p>If it crashes, no other worker restarts.</p>
	{:else}
		<p>If it crashes, these restart with it: {alsoRestarted.join(", ")}</p>
	{/if}
	{#if worker.can_crash}
		<button type="button" class="btn justify-self-start" onclick={askToCrash}>Crash this worker…</button>
	{:else}
		<p class="note">You can crash only the workers in bold, whose restart is tested to lose no data.</p>
	{/if}
	<Problem message={attempt.problem} />
	{#if showsSignal}
		<ExampleSignal />
	{/if}
</div>
