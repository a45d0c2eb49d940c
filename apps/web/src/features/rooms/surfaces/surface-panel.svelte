<script lang="ts">
import OnDemand from "../../../ui/on-demand.svelte";
import { loadPanel } from "./panels.ts";
import type { SurfaceProps } from "./surface.ts";

const { name, ...props }: SurfaceProps & { name: string } = $props();
</script>

<OnDemand load={() => loadPanel(name)}>
	{#snippet children(Panel)}
		<Panel {...props} />
	{/snippet}
</OnDemand>
