<script lang="ts">
import ScrollRegion from "../../ui/scroll-region.svelte";
import { type Column, collapseEmpty, type Row } from "./statistics-rows.ts";

const { columns, rows }: { columns: readonly Column[]; rows: readonly Row[] } = $props();

/** A month of hours. */
const ROWS_PER_PAGE = 750;

let limit = $state(ROWS_PER_PAGE);
const collapsed = $derived(collapseEmpty(rows));
const newestFirst = $derived(collapsed.slice(-limit).reverse());
</script>

<ScrollRegion label="Table">
	<table class="w-full text-sm text-right tabular-nums" data-testid="statistics-table">
		<thead class="bg-surface-2 text-soft text-xs">
			<tr class="*:px-2 *:py-1 *:font-normal">
				<th scope="col" class="text-left">Period</th>
				{#each columns as { title } (title)}
					<th scope="col">{title}</th>
				{/each}
			</tr>
		</thead>
		<tbody>
			{#each newestFirst as [index, { isDoubtful, isEmpty, label, notes }] (index)}
				<tr class="border-t border-line align-top *:px-2 *:py-1">
					<th scope="row" class="text-left font-normal">
						<span class={{ "whitespace-nowrap": !isEmpty }}>{label}</span>
						{#each notes as note (note)}
							<span class="block text-xs whitespace-nowrap" class:text-warn={isDoubtful}>{note}</span>
						{/each}
					</th>
					{#each columns as { format, title, values } (title)}
						<td>{format(values[index]!)}</td>
					{/each}
				</tr>
			{/each}
		</tbody>
	</table>
</ScrollRegion>
{#if collapsed.length > limit}
	<button type="button" class="btn" onclick={() => (limit += ROWS_PER_PAGE)}>Show more</button>
{/if}
