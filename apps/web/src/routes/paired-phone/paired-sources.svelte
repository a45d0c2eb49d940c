<script lang="ts">
import { onDestroy, untrack } from "svelte";
import type { PhonePairing } from "../../api/phone-api.ts";
import ConsentText from "../../features/privacy/consent-text.svelte";
import ResumeButton from "../../features/sensing/resume-button.svelte";
import SourceButton from "../../features/sensing/source-button.svelte";
import { pulse } from "../../stores/pulse.svelte.ts";
import { BODY_SOURCES } from "../../stores/source-quality.ts";
import { word } from "../../text/word.ts";
import { awakeScreen } from "../../ui/awake-screen.ts";
import Problem from "../../ui/problem.svelte";
import { PairedSensor } from "./paired-sensor.svelte.ts";

/** Chooses what a paired phone measures. */
const { paired }: { paired: PhonePairing } = $props();

const sensor = untrack(() => new PairedSensor(paired));
onDestroy(() => sensor.close());
const isSharing = $derived(BODY_SOURCES.some((id) => sensor.view(id).isShared));
</script>

<h1>{paired.room.name}</h1>
<p class="text-soft">
	This phone measures for {paired.person.name}. It stays silent; follow the session on your other device.
</p>
{#each BODY_SOURCES as id (id)}
	{@const view = sensor.view(id)}
	{@const isOn = view.phase !== "off"}
	<SourceButton {id} {view} {isOn} onclick={() => (isOn ? sensor.end(id) : sensor.start(id))} />
	<ResumeButton {view} onclick={() => sensor.resume(id)} />
{/each}
<Problem message={sensor.problem} />
<p class="min-h-lh text-sm" role="status">
	{#if isSharing && sensor.isConnected}
		{word(pulse.poll(() => awakeScreen.problem)) || "Keep this page open."}
	{:else if isSharing}
		Connecting …
	{/if}
</p>
{#if sensor.needsConsent}
	<p class="notice" role="status" data-testid="phone-needs-consent">
		The room's privacy settings have changed. They apply to this phone once you allow it on your other device.
	</p>
{/if}
<p class="text-sm text-soft"><ConsentText room={sensor.audience} isGuest={paired.person.is_guest} /></p>
