<script lang="ts">
import type { AttributeType } from "@sensocto/protocol";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { roundedText } from "../../text/number-text.ts";
import ScrollRegion from "../../ui/scroll-region.svelte";
import { fieldText } from "../readout/value-text.ts";
import type { AttributeTrack } from "./data/attribute-track.svelte.ts";
import { firstAtOrAfter } from "./data/trend-segment.ts";
import { instantText } from "./time-text.ts";
import type { TrendAxis } from "./trend-axis.svelte.ts";

interface Props {
	track: AttributeTrack;
	axis: TrendAxis;
	type: AttributeType;
	unit: string | null;
	label: string;
}

const { track, axis, type, unit, label }: Props = $props();

/** Maximum number of rows. The CSV export contains all samples. */
const MAX_ROWS = 200;

const second = $derived(axis.live ? Math.floor(pulse.tick / 4) : axis.span().toMs);
const rows = $derived.by(() => {
	second;
	const { fromMs, toMs } = axis.span();
	const found: { at: number; cells: string[] }[] = [];
	for (const segment of track.segments().toReversed()) {
		for (let index = segment.length - 1; index >= 0 && found.length < MAX_ROWS; index--) {
			const at = segment.time(index);
			if (at < fromMs) break;
			if (at > toMs) continue;
			const cells = type.fields.map(
				(_, field) => fieldText(type, field, segment.value(index, field), unit).text,
			);
			found.push({ at, cells });
		}
	}
	return found;
});
const total = $derived.by(() => {
	second;
	const { fromMs, toMs } = axis.span();
	return track
		.segments()
		.reduce((sum, segment) => sum + firstAtOrAfter(segment, toMs) - firstAtOrAfter(segment, fromMs), 0);
});
const heads = $derived(
	type.fields.map((field, index) => {
		const own = fieldText(type, index, 0, unit).unit;
		return `${field.name.replaceAll(".", " ").replaceAll("_", " ")}${own ? ` (${own})` : ""}`;
	}),
);
</script>

<ScrollRegion label="{label}: samples in this window" maxHeight={320}>
	<table class="samples-table w-full text-sm">
		<caption class="px-3 py-2 text-left text-muted">
			{rows.length === 0
				? "No samples in this window."
				: rows.length < total
					? `The latest ${rows.length} of ${roundedText(total)} points in this window, newest first.`
					: `${rows.length} samples in this window, newest first.`}
		</caption>
		<thead>
			<tr>
				<th scope="col">Time</th>
				{#each heads as head (head)}
					<th scope="col">{head}</th>
				{/each}
			</tr>
		</thead>
		<tbody>
			{#each rows as row, index (index)}
				<tr>
					<th scope="row">{instantText(row.at, session.serverNow())}</th>
					{#each row.cells as cell, column (column)}
						<td>{cell}</td>
					{/each}
				</tr>
			{/each}
		</tbody>
	</table>
</ScrollRegion>

<style>
th,
td {
	text-align: right;
}

th:first-child {
	text-align: left;
	color: var(--text-1);
}
</style>
