<script lang="ts">
import BatteryLow from "@lucide/svelte/icons/battery-low";
import BellOff from "@lucide/svelte/icons/bell-off";
import BellRing from "@lucide/svelte/icons/bell-ring";
import CircleCheck from "@lucide/svelte/icons/circle-check";
import CircleSlash from "@lucide/svelte/icons/circle-slash";
import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
import Unplug from "@lucide/svelte/icons/unplug";
import X from "@lucide/svelte/icons/x";
import type { SensorSummary } from "@sensocto/protocol";
import NoticeRow from "../../features/alerts/notice-row.svelte";
import { ThresholdList } from "../../features/alerts/thresholds/threshold-list.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { concerns } from "../../tiles/attention-list.ts";
import { dismissed } from "../../tiles/dismissed.svelte.ts";
import { attentionItems } from "./attention-items.ts";
import FoldList from "./fold-list.svelte";

/** Home's list of what needs attention. Without sensors to report on, it appears only if it has a line. */
const { sensors = [] }: { sensors?: readonly SensorSummary[] } = $props();

const icons = {
	alarm: BellRing,
	unchecked: TriangleAlert,
	undelivered: BellOff,
	battery: BatteryLow,
	stale: CircleSlash,
	offline: Unplug,
};
const hasAccount = $derived(person.me?.is_guest === false && person.me.role !== "token");
const thresholds = new ThresholdList(() => hasAccount);
const areAlarmsKnown = $derived(!hasAccount || thresholds.all !== undefined);
const slow = $derived(Math.floor(pulse.tick / 8));
const lines = $derived.by(() => {
	slow;
	const found = concerns(sensors, session.serverNow(), session.delayMs);
	return attentionItems(thresholds.all ?? [], found, (id) => directory.get(id)).filter(
		({ key }) => !dismissed.has(key),
	);
});
const dismissible = $derived(lines.filter(({ isDismissible }) => isDismissible));
</script>

{#if sensors.length > 0 || lines.length > 0}
	<section class="card-surface p-3.5" aria-labelledby="needs-attention">
		<header class="hstack justify-between min-h-7">
			<h2 id="needs-attention">Needs attention</h2>
			{#if dismissible.length > 1}
				<button
					type="button"
					class="btn btn-ghost btn-sm phone:touch-square"
					data-testid="dismiss-all"
					onclick={() => dismissed.add(dismissible.map(({ key }) => key))}
				>
					Dismiss all
				</button>
			{/if}
		</header>
		{#if lines.length > 0}
			<FoldList {lines} first={{ phone: 3, wide: 6 }} testid="more-concerns">
				{#snippet line(
					index,
				)}
					{@const { detail, href, isDismissible, key, kind, text } = lines[index]!}
					<div class="line">
						<NoticeRow icon={icons[kind]} tone={kind === "alarm" ? "crit" : "warn"} {href}>
							{text}
							{#if detail}
								<small class="block text-caption">{detail}</small>
							{/if}
						</NoticeRow>
						{#if isDismissible}
							<button
								type="button"
								class="btn btn-ghost btn-sm text-muted phone:touch-square"
								aria-label="Dismiss: {text}"
								onclick={() => dismissed.add([key])}
							>
								<X size={16} aria-hidden="true" />
							</button>
						{/if}
					</div>
				{/snippet}
			</FoldList>
		{:else}
			<p class="well hstack gap-2.5 mt-2.5 text-soft" class:invisible={!areAlarmsKnown}>
				<CircleCheck size={18} aria-hidden="true" />
				No issues. All connected sensors are reporting on time.
			</p>
		{/if}
	</section>
{/if}

<style>
.line {
	display: grid;
	grid-template-columns: minmax(0, 1fr) auto;
	align-items: center;
}

.well :global(svg) {
	flex: none;
	color: var(--ok);
}
</style>
