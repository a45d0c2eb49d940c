<script lang="ts">
import { phraseText } from "@sensocto/protocol";
import type { Check } from "@sensocto/protocol/schemas";
import { word } from "../../text/word.ts";

/** A check's message and advice, in the user's language. */
const { check }: { check: Check } = $props();

const [message, advice] = $derived(check.phrases.map((each) => phraseText(each, word)));
const isProblem = $derived(check.status === "warning" || check.status === "error");
</script>

<span class="wrap-anywhere">
	<span class:font-semibold={isProblem}>{message}</span>
	<span class="text-soft">{advice}</span>
</span>
