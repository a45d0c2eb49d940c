<script lang="ts">
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { type ControlSettings, controlApi } from "../../../api/control-api.ts";
import Loading from "../../../ui/loading.svelte";
import type { ViewerSignal } from "../view/viewer-signals.ts";
import ControlForm from "./control-form.svelte";

const { signal, oncreated, close }: { signal: ViewerSignal; oncreated: () => void; close: () => void } =
	$props();

const attempt = new Attempt();
let settings = $state.raw<ControlSettings>();
void attempt.load(async () => (settings = await controlApi.settings(untrack(() => signal))));
</script>

{#if settings}
	<ControlForm {signal} {settings} {oncreated} {close} />
{:else}
	<Loading problem={attempt.problem} />
{/if}
