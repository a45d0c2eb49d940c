<script lang="ts">
import Mic from "@lucide/svelte/icons/mic";
import type { RoomPrivacy } from "@sensocto/protocol/schemas";
import { onMount, type Snippet } from "svelte";
import { Attempt } from "../../api/attempt.svelte.ts";
import { BODY_SOURCES } from "../../stores/source-quality.ts";
import { word } from "../../text/word.ts";
import OnDemand from "../../ui/on-demand.svelte";
import Problem from "../../ui/problem.svelte";
import AccountForm from "../account/account-form.svelte";
import OwnVideo from "../calls/own-video.svelte";
import ConsentText from "../privacy/consent-text.svelte";
import type { SourceId } from "../sensing/sensing.ts";
import { SOURCE_DISPLAYS } from "../sensing/source-display.ts";
import { CAN_CALL, meeting } from "./meeting.svelte.ts";

interface Props {
	room: RoomPrivacy & { name: string; is_public: boolean; calls_enabled: boolean };
	/** Whether to offer the call and measuring. Viewers have neither. */
	takesPart?: boolean;
	/** Whether the room has a use for the phone's measurements. */
	usesPhones: boolean;
	/** Label of the submit button. */
	action: string;
	/** Makes the user a member if necessary, and calls `meeting.enter`. */
	enter: () => Promise<void>;
	/** The user's name and other fields. */
	children: Snippet;
	foot: Snippet;
}

const { room, takesPart = true, usesPhones, action, enter, children, foot }: Props = $props();

const loading = new Attempt();
const { media, sources } = $derived(meeting);
const hasCall = $derived(CAN_CALL && takesPart && room.calls_enabled);
const camera = $derived(media?.track("camera"));
let hasOptions = $state(false);
let hasBegun = false;

$effect(() => {
	if (!hasBegun) meeting.limitSources(usesPhones ? BODY_SOURCES : []);
});
onMount(() => {
	if (hasCall && meeting.wantsMedia) void loading.load(() => meeting.loadMedia());
	// A teardown function still sees the state from before the join.
	return () => queueMicrotask(() => meeting.cancel());
});
// The sensors must start during the tap on Join, so their code has to be here by then.
$effect(() => {
	if (sources.length > 0) void loading.load(() => meeting.loadSensor());
});
const isLoading = $derived(sources.length > 0 && meeting.sensor === undefined && loading.problem === "");

const turnOn = () => loading.run(() => meeting.turnOnMedia());

/** In the waiting room, measuring has already begun, so a new choice must stop and start sources. */
function choose(chosen: SourceId[]): void {
	if (hasBegun) for (const id of sources) if (!chosen.includes(id)) meeting.sensor?.end(id);
	meeting.sources = chosen;
	if (hasBegun) meeting.begin();
}

function toggle(id: SourceId): void {
	choose(sources.includes(id) ? sources.filter((each) => each !== id) : [...sources, id]);
}

function send(): Promise<void> {
	if (!takesPart && sources.length > 0) meeting.sources = [];
	meeting.begin(room);
	hasBegun = true;
	return enter();
}
</script>

{#snippet choice(id: string, title: string, about: string, checked: boolean, onchange: () => void)}
	<label class="choice">
		<input type="checkbox" class="checkbox checkbox-sm" data-testid="measure-{id}" {checked} {onchange}>
		<span><b class="font-semibold">{title}</b> <small class="block text-xs text-soft">{about}</small></span>
	</label>
{/snippet}

<div class="join-form">
	<AccountForm title={room.name} {action} {send} {isLoading} {foot}>
		{@render children()}
		{#if takesPart && usesPhones}
			<fieldset class="grid grid-cols-2 gap-2">
				<legend class="mb-1">What to measure</legend>
				{#each BODY_SOURCES as id (id)}
					{@const { about, title } = SOURCE_DISPLAYS[id]}
					{@render choice(id, word(title), word(about), sources.includes(id), () => toggle(id))}
				{/each}
				{#key sources}
					{@render choice("nothing", "Nothing", "Just take part", sources.length === 0, () => choose([]))}
				{/key}
			</fieldset>
			{#each sources as id (id)}
				<Problem message={word(meeting.sensor?.view(id).missing ?? "")} />
			{/each}
		{/if}
		{#if hasCall && media}
			<div
				class="relative grid h-40 content-end justify-items-center gap-3 overflow-hidden rounded-box bg-surface-2 p-2"
				data-testid="call-preview"
			>
				{#if camera}
					<OwnVideo track={camera} />
				{:else}
					<p class="px-4 text-center">
						{meeting.isCameraBlocked
							? "Your camera stays off while this phone measures."
							: "Your camera is off"}
					</p>
				{/if}
				<OnDemand load={() => import("../calls/media-buttons.svelte")}>
					{#snippet children(MediaButtons)}
						<div class="hstack relative gap-2">
							<MediaButtons {media} isCameraBlocked={meeting.isCameraBlocked} />
						</div>
					{/snippet}
				</OnDemand>
			</div>
			{#if !hasOptions}
				{#each Object.entries(media.notices) as [kind, text] (kind)}
					<Problem message={text} />
				{/each}
			{/if}
		{:else if hasCall}
			<button type="button" class="btn h-auto py-4" data-testid="use-devices" onclick={turnOn}>
				<Mic size={18} aria-hidden="true" />
				{meeting.isCameraBlocked ? "Turn on microphone" : "Turn on camera and microphone"}
			</button>
		{:else if takesPart && room.calls_enabled}
			<p class="text-sm">This browser cannot make calls. Everything else works.</p>
		{/if}
		<Problem message={loading.problem} />
		{#if hasCall}
			<details bind:open={hasOptions}>
				<summary class="text-sm text-soft">Devices and call privacy</summary>
				<div class="vstack gap-3 pt-2">
					{#if hasOptions && media}
						<OnDemand load={() => import("../calls/device-settings.svelte")}>
							{#snippet children(DeviceSettings)}
								<DeviceSettings {media} />
							{/snippet}
						</OnDemand>
					{/if}
					<p class="text-sm">
						Sensocto does not record calls. In a direct call, the others can find out your IP address.
					</p>
				</div>
			</details>
		{/if}
		{#if takesPart}
			<p class="consent text-sm" data-testid="join-consent"><ConsentText {room} /></p>
		{/if}
	</AccountForm>
</div>

<style>
/* Join is in reach without scrolling, and never without the sentence that it agrees to. */
.join-form :global([type="submit"]) {
	position: sticky;
	bottom: 8px;
}

/* The padding extends behind the button. */
.consent {
	position: sticky;
	bottom: 0;
	margin-block: -8px -64px;
	padding-block: 8px 64px;
	background: var(--surface-1);
}

.join-form :global(.consent ~ [role="alert"]) {
	position: relative;
}

fieldset > label.choice {
	display: flex;
	align-items: center;
	gap: 8px;
	min-height: 56px;
	padding: 6px 10px;
	border: 1px solid var(--line);
	border-radius: var(--r);
	cursor: pointer;
	overflow-wrap: anywhere;
	hyphens: auto;
}

fieldset > label.choice:has(:checked) {
	border-color: var(--accent);
}

@media (max-width: 350px) {
	.choice {
		grid-column: span 2;
	}
}
</style>
