<script lang="ts">
import type { Span } from "@sensocto/formulas";

interface Props {
	text: string;
	id: string;
	describedBy: string;
	isInvalid: boolean;
	/** The part to mark as faulty. */
	span: Span | null;
}

let { text = $bindable(), id, describedBy, isInvalid, span }: Props = $props();

let area: HTMLTextAreaElement;

/** The space at the end gives a fault there a width, and an empty last line a height. */
const padded = $derived(`${text} `);
const start = $derived(span?.position ?? 0);
const end = $derived(span ? start + Math.max(1, span.length) : 0);

/** Replaces the selection with a name, and separates it from an adjacent word. */
export function insert(name: string): void {
	const { selectionEnd, selectionStart } = area;
	const space = (index: number): string => (/[\p{L}\d_]/u.test(text.charAt(index)) ? " " : "");
	area.setRangeText(
		space(selectionStart - 1) + name + space(selectionEnd),
		selectionStart,
		selectionEnd,
		"end",
	);
	text = area.value;
	area.focus();
}

/** Focuses the field, and selects a part of it. */
export function select(part: Span | null): void {
	area.focus();
	if (part) area.setSelectionRange(part.position, part.position + part.length);
}
</script>

<!-- A text area cannot mark its text. The copy behind it does, and determines the height. -->
<div class="frame" class:invalid={isInvalid}>
	<code aria-hidden="true"
		>{padded.slice(0, start)}<mark>{padded.slice(start, end)}</mark>{padded.slice(end)}</code
	>
	<textarea
		bind:this={area}
		bind:value={text}
		{id}
		rows="2"
		spellcheck="false"
		autocapitalize="off"
		autocomplete="off"
		aria-describedby={describedBy}
		aria-invalid={isInvalid}
	></textarea>
</div>

<style>
.frame {
	display: grid;
	grid-template-columns: minmax(0, 1fr);
	background: var(--plot);
	border: 1px solid var(--text-2);
	border-radius: var(--r);
}

.invalid {
	border-color: var(--crit);
}

code,
textarea {
	grid-area: 1 / 1;
	padding: 12px 14px;
	border-radius: inherit;
	/* An iPhone zooms in on a field with smaller text. */
	font: 16px / 24px var(--font-mono);
	white-space: pre-wrap;
	overflow-wrap: anywhere;
}

code {
	color: transparent;
}

textarea {
	resize: none;
	overflow: hidden;
}

mark {
	color: transparent;
	background: color-mix(in srgb, var(--crit) 22%, transparent);
	box-shadow: 0 2px var(--crit);
}
</style>
