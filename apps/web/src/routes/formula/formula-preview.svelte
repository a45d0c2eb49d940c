<script lang="ts">
import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import { ApiError } from "../../api/api-error.ts";
import { formulaApi } from "../../api/formula-api.ts";
import type { HistoryResponse } from "../../api/history-api.ts";
import { momentText } from "../../charts/trend/time-text.ts";
import { session } from "../../stores/session.svelte.ts";
import { duration } from "../../text/duration.ts";
import { significantText } from "../../text/number-text.ts";
import Problem from "../../ui/problem.svelte";
import type { Definition, Verdict } from "./formula-draft.svelte.ts";
import PreviewPlot from "./preview-plot.svelte";

const { verdict, unit }: { verdict: Verdict; unit: string } = $props();

/** Pause in typing after which the preview is requested, in ms. */
const TYPING_MS = 300;
const MAX_POINTS = 1_500;
const LENGTHS_MS = [10_000, MINUTE_MS, 10 * MINUTE_MS, HOUR_MS, DAY_MS, 7 * DAY_MS, 30 * DAY_MS];

/** Null leaves the length to the server. */
let lengthMs = $state<number | null>(null);
/** The last result stays, dimmed, while the draft is invalid or the next one loads. */
let shown = $state.raw<{ verdict: Verdict; history: HistoryResponse; isStepped: boolean }>();
let problem = $state("");

const isCurrent = $derived(shown?.verdict === verdict);

$effect(() => {
	const [checked, chosenMs] = [verdict, lengthMs];
	problem = "";
	if (checked.kind !== "valid") return;
	const abort = new AbortController();
	const timer = setTimeout(async () => {
		try {
			const history = await read(checked.definition, chosenMs, abort.signal);
			shown = history ? { verdict: checked, history, isStepped: !checked.hasLead } : undefined;
		} catch (error) {
			if (!abort.signal.aborted) problem = ApiError.from(error).message;
		}
	}, TYPING_MS);
	return () => {
		clearTimeout(timer);
		abort.abort();
	};
});

/** Reads a range that ends at the inputs' last samples. Only the server knows that time. */
async function read(
	definition: Definition,
	chosenMs: number | null,
	signal: AbortSignal,
): Promise<HistoryResponse | null> {
	const request = { ...definition, max_points: MAX_POINTS };
	const { history } = await formulaApi.preview(request, signal);
	if (history === null || chosenMs === null) return history;
	const range = { from: history.to - chosenMs, to: history.to };
	return (await formulaApi.preview({ ...request, ...range }, signal)).history;
}

function summaryText({ to, v }: HistoryResponse): string {
	const values = v.filter((value) => typeof value === "number");
	const end = momentText(to, session.serverNow());
	if (values.length === 0) return `No values in this range, which ends at ${end}.`;
	const text = (value: number): string => [significantText(value, 4), unit].join(" ").trim();
	return `Between ${text(Math.min(...values))} and ${text(Math.max(...values))}, until ${end}.`;
}

function missingText({ missing_inputs = [] }: HistoryResponse): string {
	const names = [...new Set(missing_inputs.map(({ input }) => input))].join(", ");
	return names && `Inputs with gaps: ${names}.`;
}
</script>

<section class="card-surface vstack gap-2 p-3" aria-label="Preview" data-testid="formula-preview">
	<div class="hstack justify-between gap-2">
		<h2>Preview</h2>
		<select class="select select-sm w-auto" aria-label="Length of the preview" bind:value={lengthMs}>
			<option value={null}>Automatic</option>
			{#each LENGTHS_MS as ms (ms)}
				<option value={ms}>{duration(ms)}</option>
			{/each}
		</select>
	</div>
	{#if shown}
		<PreviewPlot history={shown.history} isStepped={shown.isStepped} isDimmed={!isCurrent} />
	{:else}
		<p class="grid place-items-center h-66 phone:h-16 rounded-lg bg-plot px-3 text-center text-muted">
			{verdict.kind === "valid" && !problem ? "Loading history …" : "The result appears here."}
		</p>
	{/if}
	<p class="min-h-5 text-sm text-soft" role="status">
		{#if shown && isCurrent}
			{summaryText(shown.history)} {missingText(shown.history)}
		{/if}
	</p>
	<Problem message={problem} />
</section>
