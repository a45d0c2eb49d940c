<script lang="ts">
import { sourcesOf } from "../../features/feedback/feedback-source.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { directory } from "../../stores/directory.svelte.ts";
import { sensorHref } from "../../stores/navigation/route-match.ts";
import { PastSensor } from "../../stores/past-sensor.svelte.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import type { PageProps } from "../pages.ts";
import SoloTraining from "./solo-training.svelte";

const { params }: PageProps = $props();

const id = $derived(params.id ?? "");
const stored = new PastSensor();
// The stored sensor keeps a training on the page while the connection is lost.
const sensor = $derived(directory.get(id) ?? stored.of(id));
const source = $derived(
	sensor && sourcesOf(sensor).find(({ attributeId }) => attributeId === params.attribute),
);

$effect(() => stored.ask(id));
</script>

<PageHeader
	title="Feedback"
	sub={[source?.label, sensor?.sensor_name].filter(Boolean).join(" · ")}
	back={{ href: sensorHref(id), label: "Back" }}
/>

<div class="page vstack max-w-180 gap-4">
	{#if source}
		{#key `${id}/${source.attributeId}`}
			<SoloTraining {source} />
		{/key}
	{:else if sensor === undefined}
		<Loading />
	{:else}
		<EmptyState title="Signal not found">It may have been deleted, or is not shared with you.</EmptyState>
	{/if}
</div>
