<script lang="ts">
import { currentBadFeelings, differingConditions, kindsOf, likeSessions } from "@sensocto/protocol";
import type { ProgressEntry } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { ApiError } from "../../api/api-error.ts";
import { DEMO_PERSON_ID, isDemoPerson } from "../../api/demo-names.ts";
import { roomApi } from "../../api/room-api.ts";
import { reportHref, sessionApi } from "../../api/session-api.ts";
import { outbox } from "../../features/outbox/outbox.svelte.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import { conditionsText } from "../../features/practice/condition-texts.ts";
import { type Course, readCourse } from "../../features/practice/course.ts";
import { DemoHistory } from "../../features/practice/demo-history.svelte.ts";
import { feedbackMeasures } from "../../features/practice/feedback-measures.ts";
import { practiceOnDevice } from "../../features/practice/own-week.svelte.ts";
import PausedSharing from "../../features/practice/paused-sharing.svelte";
import { practiceApi, progressHref } from "../../features/practice/practice-api.ts";
import PracticeSharing from "../../features/practice/practice-sharing.svelte";
import ProgressChart from "../../features/practice/progress-chart.svelte";
import {
	type AnyMeasure,
	measuresFor,
	restingMeasures,
	valuesOf,
} from "../../features/practice/progress-measures.ts";
import TrendSentence from "../../features/practice/trend-sentence.svelte";
import { trendIn } from "../../features/practice/trend-text.ts";
import { MAX_FOR_RANGE, MIN_FOR_RANGE } from "../../features/practice/usual-range.ts";
import { sinceJoining } from "../../features/sessions/attendance.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { isHostOf, myRooms } from "../../stores/account/my-rooms.svelte.ts";
import { ownCache } from "../../stores/account/own-cache.ts";
import { Current } from "../../stores/current.svelte.ts";
import { router } from "../../stores/navigation/router.svelte.ts";
import { session } from "../../stores/session.svelte.ts";
import { staleness } from "../../stores/staleness.svelte.ts";
import { dateText, dayText } from "../../text/date-text.ts";
import { numberText } from "../../text/number-text.ts";
import { word } from "../../text/word.ts";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import { isPausedNow } from "../people/shared-week.ts";
import MergeCard from "../settings/merge-card.svelte";
import CourseOverview from "./course-overview.svelte";
import PersonPlan from "./person-plan.svelte";
import SessionList from "./session-list.svelte";
import "../report/report.css";

const VIEWS = [
	{ id: "overview", label: "Overview" },
	{ id: "measures", label: "Measures" },
	{ id: "sessions", label: "Sessions" },
] as const;

const SERIES = [
	{ id: "paced", label: "Paced breathing" },
	{ id: "feedback", label: "Feedback" },
	{ id: "resting", label: "Resting readings" },
] as const;

const myId = $derived(person.me?.id);
const chosenId = $derived(router.query.get("person") ?? myId);
const isOwn = $derived(chosenId === myId);
const demo = new DemoHistory();
let hasNoOwnSessions = $state(false);
const exampleId = $derived(isOwn && hasNoOwnSessions ? demo.examplePersonId : undefined);
const personId = $derived(exampleId ?? chosenId);
const isMe = $derived(personId === myId);
/** The list has the names of people without results, and distinguishes namesakes. */
const people = new Current(() => (isMe ? undefined : practiceApi.people()));
const hosted = $derived(people.value?.find(({ id }) => id === personId));
const ownSessions = new Current(() => (isMe ? practiceApi.recentSessions() : undefined));
/** Changes with the person's sessions and with what they share. */
const outline = $derived(JSON.stringify(isMe ? ownSessions.value : hosted));
let knownOutline: string | undefined;
let changes = $state(0);
$effect(() => {
	if (knownOutline !== undefined && outline !== knownOutline) untrack(() => changes++);
	knownOutline = outline;
});

/** The last response. The server may have to analyse the sessions first, so their list grows page by page. */
let loaded = $state.raw<{ personId: string; course?: Course; soFar?: readonly ProgressEntry[] }>();
let problem = $state("");
const current = $derived(loaded?.personId === personId ? loaded : undefined);
const isUnreachable = $derived(session.announced || problem !== "");
const course = $derived(
	current?.course ?? (personId && isUnreachable ? ownCache.get<Course>(personId, "course") : undefined),
);
/** Without the list of people, a paused week would look like a week without practice. */
const isComplete = $derived(course !== undefined && (isMe || people.value !== undefined));
/** The sessions with a pacer or a feedback, newest first. One that has both is in both series. */
const trained = $derived.by(() => {
	const paced = course?.paced.sessions ?? [];
	const others = course?.feedback?.sessions.filter(({ id }) => !paced.some((each) => each.id === id)) ?? [];
	return [...paced, ...others].sort((a, b) => b.from.localeCompare(a.from));
});
const all = $derived(course ? [...trained, ...course.resting.sessions] : []);
const latest = $derived(all.toSorted((a, b) => b.from.localeCompare(a.from))[0]);
const rooms = $derived(
	(myRooms.all ?? []).filter((room) => (isMe ? !isHostOf(room) : hosted?.room_ids.includes(room.id))),
);
// The string keeps a reload of the same rooms from repeating the requests.
const roomIds = $derived(isMe || people.value ? rooms.map(({ id }) => id).join() : undefined);
const meetings = new Current(() => {
	const lists = roomIds
		?.split(",")
		.filter(Boolean)
		.map((roomId) => meetingsIn(roomId, personId!));
	return lists && Promise.all(lists).then((each) => each.flat());
});
const hasAttended = $derived(meetings.value?.some(({ attendees }) => attendees?.includes(personId!)));
const isEmpty = $derived(
	isComplete && all.length === 0 && !hasAttended && !(isMe && practiceOnDevice().length > 0),
);

const defaultView = $derived(router.query.has("kind") || router.query.has("like") ? "measures" : "overview");
const view = $derived(VIEWS.find(({ id }) => id === router.query.get("view"))?.id ?? defaultView);
const defaultSeries = $derived.by(() => {
	if (trained[0]?.pacing.feedback) return "feedback";
	return trained.length === 0 && all.length > 0 ? "resting" : "paced";
});
const series = $derived(SERIES.find(({ id }) => id === router.query.get("kind"))?.id ?? defaultSeries);
const offeredSeries = $derived(
	SERIES.filter(({ id }) => id === "paced" || id === series || course?.[id]?.sessions.length),
);
const isResting = $derived(series === "resting");
const isFeedback = $derived(series === "feedback");
const { sessions, trends } = $derived(
	course?.[series] ?? { sessions: (series === "paced" && current?.soFar) || [], trends: [] },
);

const personName = $derived(
	hosted?.name ?? latest?.person_name ?? (isMe ? person.me?.display_name : undefined),
);
const entries = $derived(sessions.toReversed());
const kinds = $derived(kindsOf(entries));
const kindOf = (sessionId: string | null | undefined) => kinds.find(({ id }) => id === sessionId);
const kind = $derived(kindOf(router.query.get("like")) ?? kindOf(trends[0]?.session_id) ?? kinds[0]);
const kindTrends = $derived(trends.find(({ session_id }) => session_id === kind?.id));
const compared = $derived(kind ? likeSessions(entries, kind.pacing) : entries);
const source = $derived((kind ?? sessions[0])?.pacing.source ?? null);
const measures = $derived(measuresOfKind().filter(({ key }) => valuesOf(compared, key).length > 0));
/** The levels of other feedbacks and channels have other scales, so they are not drawn together. */
const charted = $derived(
	isFeedback && kind
		? entries.filter(({ pacing }) =>
				differingConditions(pacing, kind.pacing).every((each) => each === "length"),
			)
		: entries,
);
const otherRooms = $derived(
	person.me?.restricted_to ? [] : (myRooms.all ?? []).filter(({ my_role }) => my_role !== "owner"),
);

function measuresOfKind(): AnyMeasure[] {
	if (!isFeedback) return isResting ? restingMeasures(source) : measuresFor(source);
	if (kind?.pacing.feedback === undefined) return [];
	const { baseline, mean, onTarget } = feedbackMeasures(
		kind.pacing.feedback,
		kind.results.feedback_mean?.value,
	);
	return [mean, baseline, onTarget];
}

async function meetingsIn(roomId: string, who: string) {
	const [held, members] = await Promise.all([sessionApi.inRoom(roomId), roomApi.members(roomId)]);
	return sinceJoining(who, members.find(({ id }) => id === who)?.joined_at, held);
}

async function load(who: string, signal: AbortSignal): Promise<void> {
	const onpage = (soFar: readonly ProgressEntry[], kind: string | undefined): boolean => {
		if (kind === undefined) loaded = { ...current, personId: who, soFar };
		return true;
	};
	problem = "";
	try {
		const read = await readCourse({ person: who, signal, onpage });
		loaded = { personId: who, course: read };
		ownCache.set(who, "course", read);
		if (who === myId) hasNoOwnSessions = all.length === 0;
	} catch (error) {
		if (!signal.aborted) problem = ApiError.from(error).message;
	}
}

$effect(() => {
	session.announced;
	outbox.arrivals;
	staleness.returns;
	changes;
	const stop = new AbortController();
	if (personId !== undefined) void load(personId, stop.signal);
	return () => stop.abort();
});

const hrefOf = (id: string): string =>
	isMe ? `${reportHref(id)}?view=report` : `${reportHref(id)}?person=${encodeURIComponent(personId!)}`;
</script>

<PageHeader title={isOwn ? "Your progress" : personName ? `Progress of ${personName}` : "Progress"} />

<div class="page report">
	{#if isOwn}
		<MergeCard isOffer />
	{/if}
	{#if latest && personId && isDemoPerson(personId)}
		<p class="text-soft" data-testid="progress-example">
			<span class="tag">{word("simulated")}</span>
			{exampleId
				? `You have no results yet. This example shows ${personName} from the demo room.`
				: "This person is part of the demo."}
			{#if personId !== DEMO_PERSON_ID}
				<span>Their earlier weeks have no simulated practice.</span>
				<a class="text-link underline" href={progressHref(DEMO_PERSON_ID)}>See a full course</a>
			{/if}
		</p>
	{/if}
	{#if personName}
		<div class="title not-print:hidden">
			<h2>Progress of {personName}</h2>
			{#if kind && view === "measures"}
				<p class="text-soft">{conditionsText(kind.pacing)}</p>
			{/if}
		</div>
	{/if}
	{#if !isEmpty}
		<nav class="tools" aria-label="Views">
			{#each VIEWS as { id, label } (id)}
				<button
					type="button"
					class="chip"
					aria-pressed={id === view}
					data-testid="progress-view-{id}"
					onclick={() => router.setQuery({ view: id })}
				>
					{word(label)}
				</button>
			{/each}
		</nav>
	{/if}
	{#if course && problem}
		<p class="text-sm text-warn" role="status">Could not update. This is what this device last knew.</p>
	{/if}
	{#if view !== "overview" && offeredSeries.length > 1}
		<div class="tools">
			{#each offeredSeries as { id, label } (id)}
				<button
					type="button"
					class="chip"
					aria-pressed={id === series}
					onclick={() => router.setQuery({ kind: id, like: null })}
				>
					{word(label)}
				</button>
			{/each}
		</div>
	{/if}
	{#if !isComplete}
		<Loading problem={people.error ? ApiError.from(people.error).message : problem}>Analysing …</Loading>
	{:else if view === "overview" && !isEmpty}
		<CourseOverview
			personId={personId!}
			{hosted}
			{all}
			{meetings}
			{rooms}
			badFeelings={isMe ? 0 : currentBadFeelings(trained, session.calendarNow())}
			{compared}
			measures={kind ? measures : []}
			trends={kindTrends}
			{isFeedback}
		>
			{#if latest}
				<a
					class="card-surface hstack min-h-12 justify-between gap-3 px-4"
					href={hrefOf(latest.id)}
					data-testid="progress-session"
				>
					<span class="text-link">Last report</span>
					<span class="text-sm text-soft">{dayText(latest.from)}</span>
				</a>
			{/if}
			{@render settings()}
		</CourseOverview>
	{:else if isEmpty && hosted && isPausedNow(hosted)}
		<EmptyState title="Paused">This person has paused the sharing of their practice.</EmptyState>
	{:else if sessions.length === 0 || (view === "measures" && measures.length === 0)}
		<EmptyState title="No results yet">
			{#if isFeedback}
				Results appear after a feedback with a usable signal for at least half of its time.
			{:else}
				{isResting
					? "Results appear after a resting reading in which the pulse was measured."
					: "Results appear after a session with paced breathing in which the pulse or breathing was measured."}
			{/if}
			{#snippet actions()}
				{#if isOwn}
					<a class="btn btn-primary" href="/?view=next">Practise</a>
				{:else}
					<a class="btn btn-primary" href="/people">People</a>
				{/if}
			{/snippet}
		</EmptyState>
	{/if}
	{#if view === "measures" && kinds.length > 1}
		<label class="tools">
			<span class="text-soft">Compare sessions with</span>
			<select
				class="select w-auto max-w-full"
				value={kind!.id}
				onchange={({ currentTarget }) => router.setQuery({ like: currentTarget.value })}
			>
				{#each kinds as { id, pacing } (id)}
					<option value={id}>{conditionsText(pacing)}</option>
				{/each}
			</select>
		</label>
	{/if}
	{#if view === "measures" && measures.length > 0}
		<div class="grid grid-cols-2 gap-3.5 not-print:phone:grid-cols-1">
			{#each measures as measure (measure.key)}
				{@const last = valuesOf(compared, measure.key).at(-1)!}
				<section
					class="card-surface break-inside-avoid px-4 py-3 first:col-span-full first:[--chart-height:150px]"
				>
					<div class="flex items-baseline justify-between gap-3">
						<h2>{measure.title}</h2>
						<p class="text-sm text-soft">
							Latest: <b class="text-lg font-semibold text-strong">{numberText(last, measure.digits)}</b>
							{measure.unit}
						</p>
					</div>
					{#if kindTrends && trendIn(kindTrends, measure)}
						<TrendSentence trends={kindTrends} {measure} />
					{/if}
					<ProgressChart
						entries={charted}
						{measure}
						reference={kind?.pacing}
						trend={kindTrends && trendIn(kindTrends, measure)}
					/>
				</section>
			{/each}
		</div>
		{#if kindTrends}
			<p class="text-sm text-soft">
				Trends compare the first sessions since {dateText(kindTrends.from)} with the latest ones. After a
				break of more than 8 weeks, a trend starts again.
			</p>
		{/if}
		{#if isFeedback}
			<p class="text-sm text-soft">
				Each dot is one session. The time on target depends on that session's target, so it has no trend.
				Levels change with the sensor and its placement. They describe the signal, and are no measure of
				health.
			</p>
		{:else}
			<p class="text-sm text-soft">
				{isResting ? "Each dot is one resting reading." : "Each dot is the paced breathing of one session."}
				{compared.length < MIN_FOR_RANGE
					? `The usual range appears after ${MIN_FOR_RANGE} sessions with the same pace, source and length.`
					: `The usual range comes from up to ${MAX_FOR_RANGE} recent sessions with the same pace, source and length. If nothing changes, 19 of 20 lie within it. It is hidden during a change.`}
				Values change with sleep, posture, time of day and the sensor. They describe the signal, and are no
				measure of health.
			</p>
		{/if}
	{/if}
	{#if view === "sessions" && sessions.length > 0}
		<SessionList {sessions} {hrefOf} />
	{/if}
	{#if isEmpty}
		{@render settings()}
	{/if}
</div>

{#snippet settings()}
	{#if hosted && !isOwn}
		<PersonPlan person={hosted} onchange={people.reload} />
	{/if}
	{#if isOwn && otherRooms.length > 0}
		<details class="card-surface px-4 open:pb-2 print:hidden">
			<summary class="min-h-12 cursor-pointer content-center text-link">Who sees your practice</summary>
			<p class="text-sm text-soft">
				If you share it, a room's hosts see the results, feelings and signals of your past and future
				practice, but never live. You can stop at any time.
			</p>
			{#each otherRooms as room (room.id)}
				<PracticeSharing {room} />
			{/each}
			<PausedSharing class="py-2" />
		</details>
	{/if}
{/snippet}
