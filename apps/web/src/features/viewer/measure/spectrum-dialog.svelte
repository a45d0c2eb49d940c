<script lang="ts">
import ChartSpline from "@lucide/svelte/icons/chart-spline";
import type { PanelGroup } from "../../../charts/trend/panel-groups.ts";
import DialogButton from "../../../ui/dialog-button.svelte";
import type { Measured } from "./measured.ts";
import SpectrumResult from "./spectrum-result.svelte";

const props: Measured & { group: PanelGroup; name: string } = $props();
</script>

<DialogButton
	label="Spectrum"
	icon={ChartSpline}
	text="Spectrum"
	testid="spectrum"
	buttonClass="btn panel-button"
>
	{#snippet children(close)}
		<SpectrumResult {...props} {close} />
	{/snippet}
</DialogButton>
