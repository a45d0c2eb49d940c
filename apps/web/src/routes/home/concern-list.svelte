<script lang="ts">
import BatteryLow from "@lucide/svelte/icons/battery-low";
import BellOff from "@lucide/svelte/icons/bell-off";
import BellRing from "@lucide/svelte/icons/bell-ring";
import CalendarX from "@lucide/svelte/icons/calendar-x";
import CircleCheck from "@lucide/svelte/icons/circle-check";
import CircleSlash from "@lucide/svelte/icons/circle-slash";
import Frown from "@lucide/svelte/icons/face-slightly-frowning";
import TrendingDown from "@lucide/svelte/icons/trending-down";
import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
import Unplug from "@lucide/svelte/icons/unplug";
import UserX from "@lucide/svelte/icons/user-x";
import Wind from "@lucide/svelte/icons/wind";
import X from "@lucide/svelte/icons/x";
import { MINUTE_MS, type SensorSummary } from "@sensocto/protocol";
import { untrack } from "svelte";
import NoticeRow from "../../features/alerts/notice-row.svelte";
import { ThresholdList } from "../../features/alerts/thresholds/threshold-list.svelte.ts";
import { DemoHistory } from "../../features/practice/demo-history.svelte.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { usage } from "../../stores/account/usage.svelte.ts";
import { directory } from "../../stores/directory.svelte.ts";
import { pulse } from "../../stores/pulse.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { staleness } from "../../stores/staleness.svelte.ts";
import { delivery } from "../../stores/streams/delivery.svelte.ts";
import { counted } from "../../text/counted.ts";
import { concerns } from "../../tiles/attention-list.ts";
import { dismissed } from "../../tiles/dismissed.svelte.ts";
import SharedDays from "../people/shared-days.svelte";
import { isPausedNow } from "../people/shared-week.ts";
import { type AttentionItem, attentionItems, isAboutPerson } from "./attention-items.ts";
import FoldList from "./fold-list.svelte";
import { peopleConcerns } from "./people-concerns.svelte.ts";
import { snoozed } from "./snoozed.svelte.ts";

/** Home's list of what needs attention. Without sensors or people to report on, it appears only if it has a line. */
const { sensors = [] }: { sensors?: readonly SensorSummary[] } = $props();

/** More paused people are only counted. */
const MAX_NAMES = 3;

const icons = {
	alarm: BellRing,
	unchecked: TriangleAlert,
	undelivered: BellOff,
	unwell: Frown,
	absent: UserX,
	behind: CalendarX,
	off_pace: Wind,
	lower: TrendingDown,
	battery: BatteryLow,
	stale: CircleSlash,
	offline: Unplug,
};
const hasAccount = $derived(person.me?.is_guest === false && person.me.role !== "token");
const thresholds = new ThresholdList(() => hasAccount);
const areAlarmsKnown = $derived(!hasAccount || thresholds.all !== undefined);
const slow = $derived(Math.floor(pulse.tick / 8));
const demo = new DemoHistory();
const hostId = $derived(
	usage.isHost && !demo.isLoading && session.state === "open" ? person.me?.id : undefined,
);
const people = $derived(usage.isHost ? peopleConcerns.items : []);
const hasFailed = $derived(hostId !== undefined && peopleConcerns.hasFailed);
const followed = $derived(usage.isHost ? peopleConcerns.people : []);
const paused = $derived(followed.filter(isPausedNow).map(({ name }) => name));
const lines = $derived.by(() => {
	void slow;
	const nowMs = session.calendarNow();
	const found = concerns(sensors, nowMs, delivery.directoryDelayMs);
	return attentionItems(thresholds.all ?? [], found, (id) => directory.get(id), people).filter(
		({ key }) => !dismissed.has(key) && !snoozed.has(key, nowMs),
	);
});
const dismissible = $derived(lines.filter(({ isDismissible }) => isDismissible));
const hasOnlyPeople = $derived(lines.every(isAboutPerson));

$effect(() => {
	const id = hostId;
	// The demo's sessions appear only some seconds after the first start.
	demo.last;
	staleness.returns;
	if (id === undefined) return;
	const leaving = new AbortController();
	untrack(() => void peopleConcerns.refresh(id, leaving.signal));
	const timer = setInterval(
		() => document.hidden || peopleConcerns.refreshIfChanged(id, leaving.signal),
		MINUTE_MS,
	);
	return () => {
		clearInterval(timer);
		leaving.abort();
	};
});

function dismiss(items: readonly AttentionItem[]): void {
	const keysOf = (isPerson: boolean) =>
		items.filter((item) => isAboutPerson(item) === isPerson).map(({ key }) => key);
	dismissed.add(keysOf(false));
	snoozed.add(keysOf(true), session.calendarNow());
}
</script>

{#if sensors.length > 0 || lines.length > 0 || followed.length > 0 || hasFailed}
	<section class="card-surface p-3.5" aria-labelledby="needs-attention">
		<header class="hstack justify-between min-h-7">
			<h2 id="needs-attention">Needs attention</h2>
			{#if dismissible.length > 1}
				<button
					type="button"
					class="btn btn-ghost btn-sm phone:touch-square"
					data-testid="dismiss-all"
					onclick={() => dismiss(dismissible)}
				>
					Dismiss all
				</button>
			{/if}
		</header>
		{#if lines.length > 0}
			<FoldList {lines} first={{ phone: 3, wide: 6 }} testid="more-concerns" listsPeople={hasOnlyPeople}>
				{#snippet line(index)}
					{@const item = lines[index]!}
					{@const { days, detail, href, isDismissible, kind, text } = item}
					<div class="line">
						<NoticeRow icon={icons[kind]} tone={kind === "alarm" ? "crit" : "warn"} {href}>
							<span class={{ "font-semibold text-strong": isAboutPerson(item) }}>{text}</span>
							{#if detail}
								<small class="block text-sm text-soft">{detail}</small>
							{/if}
						</NoticeRow>
						{#if days && sensors.length === 0}
							<div class="px-3 phone:hidden"><SharedDays {days} /></div>
						{/if}
						{#if isDismissible}
							<button
								type="button"
								class="btn btn-ghost btn-sm text-muted phone:touch-square"
								aria-label="Dismiss: {text}"
								onclick={() => dismiss([item])}
							>
								<X size={16} aria-hidden="true" />
							</button>
						{/if}
					</div>
				{/snippet}
			</FoldList>
		{:else if sensors.length > 0 && !hasFailed}
			<p class="well hstack gap-2.5 mt-2.5 text-soft" class:invisible={!areAlarmsKnown}>
				<CircleCheck size={18} aria-hidden="true" />
				No issues. All connected sensors are reporting on time.
			</p>
		{/if}
		{#if hasFailed}
			<p class="mt-1.5 text-sm text-warn">Could not check your people. Reload the page to try again.</p>
		{/if}
		{#if followed.length > 0}
			<footer class="hstack mt-1.5 -mb-2 gap-3 border-t border-line pt-1">
				<div class="min-w-0 flex-1 text-sm text-soft wrap-anywhere" role="status">
					{#if peopleConcerns.isComputing}
						<p>Results are still being computed …</p>
					{:else if people.length === 0 && !hasFailed}
						<p>No one needs your attention.</p>
					{/if}
					{#if paused.length > 0}
						<p>
							Paused sharing:
							{paused.length > MAX_NAMES ? counted(paused.length, "person", "people") : paused.join(", ")}
						</p>
					{/if}
				</div>
				<a class="hstack touch-target px-2 text-link" href="/people">All people</a>
			</footer>
		{/if}
	</section>
{/if}

<style>
.line {
	display: grid;
	grid-template-columns: minmax(0, 1fr);
	grid-auto-flow: column;
	align-items: center;
}

.well :global(svg) {
	flex: none;
	color: var(--ok);
}
</style>
