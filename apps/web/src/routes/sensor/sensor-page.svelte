<script lang="ts">
import { shareWearerColors } from "../../lenses/people/share-wearer-colors.svelte.ts";
import type { PageProps } from "../pages.ts";
import SensorView from "./sensor-view.svelte";

const { params }: PageProps = $props();

const id = $derived(params.id ?? "");
shareWearerColors();
</script>

{#key id}
	<SensorView {id} />
{/key}
