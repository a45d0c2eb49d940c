<script lang="ts">
import { MINUTE_MS, type SensorSummary, type SynchronyKind } from "@sensocto/protocol";
import type { StoredSynchrony } from "@sensocto/protocol/schemas";
import { ApiError } from "../../api/api-error.ts";
import { rest } from "../../api/rest-client.ts";
import type { TimeRange } from "../../charts/trend/trend-axis.svelte.ts";
import Loading from "../../ui/loading.svelte";
import Problem from "../../ui/problem.svelte";
import SynchronyResult from "./synchrony-result.svelte";

interface Props {
	sensors: readonly SensorSummary[];
	/** The visible time range, in server time. */
	window: TimeRange;
	close: () => void;
}

const { sensors, window, close }: Props = $props();

// A live window and the directory keep changing, which must not repeat the analysis.
// svelte-ignore state_referenced_locally
const [{ fromMs, toMs }, group] = [window, sensors];
const isWidened = toMs - fromMs < MINUTE_MS;
const names = new Map(group.map(({ sensor_id, sensor_name }) => [sensor_id, sensor_name]));
const breathing = group.filter(({ attributes }) =>
	attributes.some(({ attribute_type }) => attribute_type === "respiration"),
);

let kind = $state<SynchronyKind>(breathing.length >= 2 ? "respiration" : "heart rate");

function load(): Promise<{ synchrony: StoredSynchrony }> {
	const from = isWidened ? toMs - 5 * MINUTE_MS : fromMs;
	const query = new URLSearchParams({ kind, from: String(from), to: String(toMs) });
	for (const id of names.keys()) query.append("sensors", id);
	return rest.request(`/api/analysis/synchrony?${query}`);
}
</script>

<h2>Synchrony</h2>
<label class="field">
	<span>Signal</span>
	<select class="select" bind:value={kind}>
		<option value="respiration">Breathing</option>
		<option value="heart rate">Heart rate</option>
	</select>
</label>
<p>{isWidened ? "Five minutes up to the right edge of the plot" : "The visible time range"}</p>
{#await load()}
	<Loading>Analysing …</Loading>
{:then { synchrony }}
	<SynchronyResult {synchrony} {names} />
{:catch error}
	<Problem message={ApiError.from(error).message} />
{/await}
<p>Not a medical device</p>
<button type="button" class="btn" onclick={close}>Close</button>
