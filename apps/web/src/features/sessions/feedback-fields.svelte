<script lang="ts">
import type { Feedback } from "@sensocto/protocol";
import OnDemand from "../../ui/on-demand.svelte";

interface Props {
	feedback: Feedback;
	change: (feedback: Feedback) => void;
	/** Whether there is a room whose video can be an output. */
	hasVideo?: boolean;
}

/** The editor of a feedback. It needs the formulas' engine, so it loads only when a plan has one. */
const { feedback, change, hasVideo = true }: Props = $props();
</script>

<OnDemand load={() => import("../feedback/feedback-editor.svelte")}>
	{#snippet children(FeedbackEditor)}
		<FeedbackEditor bind:feedback={() => feedback, change} {hasVideo} />
	{/snippet}
</OnDemand>
