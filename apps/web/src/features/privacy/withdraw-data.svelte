<script lang="ts">
import type { Question } from "../../ui/action/ask.ts";

interface Props {
	/** Runs the withdrawal as an action with this question. */
	withdraw: (question: Question) => unknown;
	/** Whether the data is a device's practice, instead of what one room has. */
	isPractice?: boolean;
}

const { withdraw, isPractice = false }: Props = $props();

function onclick(): void {
	const loss = isPractice
		? "Your hosts lose all practice of this device for good, and get no new practice from you until you resume. You keep your data. Files that they have already exported remain."
		: "The room loses everything you shared with it, including your practice and attached recordings, and your results disappear from its earlier reports. You keep your data. Files that others have already exported remain. A public sensor stops being public.";
	withdraw({ title: "Withdraw my data", loss, action: "Withdraw" });
}
</script>

<button type="button" class="btn" {onclick}>Withdraw my data</button>
