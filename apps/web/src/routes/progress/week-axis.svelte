<script lang="ts">
import type { Period } from "../../features/practice/course-weeks.ts";
import { dayText } from "../../text/date-text.ts";

/** The first and the last day under a chart. */
const { period }: { period: Period } = $props();
</script>

<div class="flex justify-between pt-1 text-caption" aria-hidden="true">
	<span>{dayText(period.from)}</span>
	<span>{dayText(period.until - 1)}</span>
</div>
