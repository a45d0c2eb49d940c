<script lang="ts">
import type { JsonValue } from "@sensocto/protocol";
import { word } from "../../../text/word.ts";
import { startsOpen } from "../../../ui/starts-open.ts";
import ValueTree from "./value-tree.svelte";

const { value, depth = 0 }: { value: JsonValue; depth?: number } = $props();

/** Maximum number of entries shown per level. A pose has hundreds. */
const ENTRIES = 40;

/** Nested values with more fields than this start collapsed. */
const OPEN_FIELDS = 8;

const entries = $derived.by((): [string, JsonValue][] | undefined => {
	if (typeof value !== "object" || value === null) return undefined;
	return Array.isArray(value) ? value.map((each, index) => [String(index), each]) : Object.entries(value);
});
const leaf = $derived(typeof value === "number" ? String(Number(value.toPrecision(6))) : String(value));
const count = (nested: JsonValue): string =>
	Array.isArray(nested) ? `${nested.length} entries` : `${Object.keys(nested ?? {}).length} fields`;
</script>

{#if !entries}
	<code>{leaf}</code>
{:else}
	<ul>
		{#each entries.slice(0, ENTRIES) as [key, nested] (key)}
			<li class="py-px wrap-anywhere">
				{#if typeof nested === "object" && nested !== null}
					<details {@attach startsOpen(() => depth < 1 && Object.keys(nested).length <= OPEN_FIELDS)}>
						<summary><span class="text-muted">{key}</span> <small>{count(nested)}</small></summary>
						<ValueTree value={nested} depth={depth + 1} />
					</details>
				{:else}
					<span class="text-muted">{key}</span> <code>{nested === null ? word("none") : String(nested)}</code>
				{/if}
			</li>
		{/each}
		{#if entries.length > ENTRIES}
			<li class="py-px wrap-anywhere">
				<small>and {entries.length - ENTRIES} more: see the raw samples</small>
			</li>
		{/if}
	</ul>
{/if}

<style>
ul {
	padding-left: 14px;
	border-left: 1px solid var(--line);
	font-size: 13px;
}

small {
	color: var(--text-2);
	font-size: 12px;
}
</style>
