<script lang="ts">
import type { AttributeType } from "@sensocto/protocol";
import { pulse } from "../../stores/pulse.svelte.ts";
import { roundedText, significantText } from "../../text/number-text.ts";
import { type ShownUnit, toShown } from "../../text/shown-unit.ts";
import ScrollRegion from "../../ui/scroll-region.svelte";
import { fieldText } from "../readout/value-text.ts";
import type { AttributeTrack } from "./data/attribute-track.svelte.ts";
import { firstAtOrAfter, SAME_TIME_MS } from "./data/trend-segment.ts";
import type { TimeRange } from "./trend-axis.svelte.ts";

interface Props {
	track: AttributeTrack;
	/** Returns the window, in the time of the track. */
	range: () => TimeRange;
	timeText: (timeMs: number) => string;
	type: AttributeType;
	unit: string | null;
	/** Returns the display unit of a field. */
	shownOf: (field: number) => ShownUnit;
	label: string;
}

const { track, range, timeText, type, unit, shownOf, label }: Props = $props();

/** Maximum number of rows. The CSV export contains all samples. */
const MAX_ROWS = 200;

function cellText(field: number, value: number): string {
	if (type.fields[field]?.states && !track.isFiltered) return fieldText(type, field, value, unit).text;
	return significantText(toShown(shownOf(field), value), type.precision === 64 ? 12 : 7);
}

const second = $derived(Math.floor(pulse.tick / 4));
const rows = $derived.by(() => {
	void second;
	const { fromMs, toMs } = range();
	const found: { at: number; cells: string[] }[] = [];
	for (const segment of track.segments().toReversed()) {
		for (let index = segment.length - 1; index >= 0 && found.length < MAX_ROWS; index--) {
			const at = segment.time(index);
			if (at < fromMs) break;
			if (at > toMs) continue;
			const cells = type.fields.map((_, field) => cellText(field, segment.value(index, field)));
			found.push({ at, cells });
		}
	}
	return found;
});
const total = $derived.by(() => {
	void second;
	const { fromMs, toMs } = range();
	return track
		.segments()
		.reduce(
			(sum, segment) => sum + firstAtOrAfter(segment, toMs + SAME_TIME_MS) - firstAtOrAfter(segment, fromMs),
			0,
		);
});
const heads = $derived(
	type.fields.map((field, index) => {
		const own = track.isFiltered ? shownOf(index).unit : fieldText(type, index, 0, unit).unit;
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
					<th scope="row">{timeText(row.at)}</th>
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
