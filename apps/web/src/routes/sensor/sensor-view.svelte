<script lang="ts">
import { untrack } from "svelte";
import { MediaQuery } from "svelte/reactivity";
import { isRecording } from "../../charts/trend/data/is-recording.ts";
import PageHeader from "../../features/page-header/page-header.svelte";
import SuccessorNotes from "../../features/recipes/successor-notes.svelte";
import RecordButton from "../../features/recordings/record-button.svelte";
import PlayLive from "../../features/replays/play-live.svelte";
import PlayingNow from "../../features/replays/playing-now.svelte";
import ViewActions from "../../features/viewer/view-actions.svelte";
import Viewer from "../../features/viewer/viewer.svelte";
import ViewerExport from "../../features/viewer/viewer-export.svelte";
import { ViewerState } from "../../features/viewer/viewer-state.svelte.ts";
import WallHeader from "../../features/viewer/wall-header.svelte";
import { person } from "../../stores/account/me.svelte.ts";
import { dwell } from "../../stores/attention/attention.ts";
import { counted } from "../../text/counted.ts";
import { duration } from "../../text/duration.ts";
import PinToggle from "../../tiles/pin-toggle.svelte";
import StarToggle from "../../tiles/star-toggle.svelte";
import EmptyState from "../../ui/empty-state.svelte";
import Loading from "../../ui/loading.svelte";
import AdminAccessBar from "./admin-access-bar.svelte";
import DeviceNotes from "./device-notes.svelte";
import AttributeForm from "./edit/attribute-form.svelte";
import RecipeWarnings from "./edit/recipe-warnings.svelte";
import { requestPermissions } from "./edit/sensor-permissions.ts";
import SensorSettings from "./edit/sensor-settings.svelte";
import UnitChoices from "./edit/unit-choices.svelte";
import FormulaNote from "./formula-note.svelte";
import SensorLinks from "./links/sensor-links.svelte";
import LiveLinkNote from "./live-link-note.svelte";
import MissingSensor from "./missing-sensor.svelte";
import OfflineNote from "./offline-note.svelte";
import SensorFacts from "./sensor-facts.svelte";
import SharedHistoryNote from "./shared-history-note.svelte";

interface Props {
	id: string;
	hasAdminAccess: boolean;
	setAdminAccess: (isOn: boolean) => void;
}

const { id, hasAdminAccess, setAdminAccess }: Props = $props();

const viewer = new ViewerState(untrack(() => id));
const { axis, timeline, view } = viewer;
/** A phone's toolbar has room only for the time controls. */
const phone = new MediaQuery("(max-width: 760px)");

const sensor = $derived(view.find(id));
const known = $derived(Boolean(sensor));
const formulaId = $derived(sensor?.formula_id);
const isEmpty = $derived(sensor?.attributes.length === 0);
// A request reads the language. Repeating it would close the open dialogs.
const permissions = $derived(known ? untrack(() => requestPermissions(id)) : undefined);
const title = $derived(sensor?.sensor_name ?? "Sensor");
const sub = $derived.by(() => {
	if (!sensor) return "";
	if (formulaId !== undefined) return "Formula";
	const extent = timeline.extentOf(id);
	if (!isRecording(sensor) || !extent) return `${sensor.sensor_type} · ${id}`;
	return `${duration(extent.toMs - extent.fromMs)} · ${counted(sensor.attributes.length, "signal")}`;
});
/** The states of the lanes, so that the sensor's state agrees with them. */
const states = $derived(
	[...view.signals.values()]
		.filter(({ sensorId }) => sensorId === id)
		.flatMap(({ key }) => viewer.readers.get(key)?.facts?.state ?? []),
);
const shown = () => timeline.rangeOf(id, axis.span());

// Each visible lane holds attention. Until there is one, the page does, so that the first value arrives quickly.
$effect(() => (isEmpty ? dwell(id) : undefined));
</script>

{#snippet viewActions()}
	<ViewActions {viewer} {title} />
{/snippet}

{#snippet about()}
	{#if sensor && permissions && formulaId === undefined && !sensor.only_past}
		<div>
			<SensorFacts {sensor} {states} />
			<SensorLinks {sensor} {permissions} />
		</div>
	{/if}
{/snippet}

{#if viewer.isWall}
	<WallHeader {title} />
{:else}
	<PageHeader {title} {sub} back={{ href: "/sensors", label: "All sensors" }}>
		{#if sensor && permissions}
			<StarToggle sensorId={id} name={title} />
			{#if !isRecording(sensor) && !sensor.only_past}
				{#if formulaId === undefined}
					<RecordButton sensors={[id]} name={title} />
				{/if}
				<PinToggle sensorId={id} name={title} />
			{/if}
			{#if sensor.provenance === "replayed" && sensor.status !== "online"}
				<PlayLive name={title} sensors={[id]} {shown} />
			{/if}
			<SensorSettings {sensor} {permissions} />
			<ViewerExport {viewer} period="all" />
			{#if phone.current}
				{@render viewActions()}
			{/if}
		{/if}
	</PageHeader>
{/if}

{#if sensor && permissions}
	<div class="px-3 phone:pb-24">
		{#if !viewer.isWall}
			<div class="*:mt-2 *:mb-0!">
				<AdminAccessBar
					{permissions}
					isPast={sensor.only_past === true}
					isOn={hasAdminAccess}
					set={setAdminAccess}
				/>
				{#if sensor.provenance === "replayed"}
					<PlayingNow sensorId={id} />
				{/if}
				{#if formulaId !== undefined}
					<FormulaNote id={formulaId} name={title} status={sensor.formula_status} />
				{/if}
				{#if !isRecording(sensor)}
					<OfflineNote {sensor} {axis} />
				{/if}
				<SharedHistoryNote {permissions} />
				{#if person.me?.is_guest === false && person.me.role !== "token" && person.maintains(sensor)}
					<LiveLinkNote sensorId={id} />
				{/if}
				<DeviceNotes {sensor} />
				{#if formulaId === undefined}
					<UnitChoices {sensor} {permissions} />
				{/if}
				<SuccessorNotes {sensor} mayRead={() => permissions.mayEditRecipe} />
				<RecipeWarnings {id} {permissions} />
			</div>
		{/if}
		{#if isEmpty}
			<EmptyState title="No signals yet">
				{#if sensor.refusal}
					All data from this sensor has been rejected so far; see the error above. Its signals appear here
					after the first valid value.
				{:else if sensor.only_past}
					None of this sensor's samples are shared with you.
				{:else}
					The sensor is connected but has not declared or sent any signals. They appear here after the first
					measurement.
				{/if}
				{#snippet actions()}
					<a class="btn btn-primary" href="/sensors">All sensors</a>
				{/snippet}
			</EmptyState>
			{@render about()}
		{:else if timeline.isReady}
			<Viewer {viewer} {about} actions={phone.current ? undefined : viewActions}>
				{#snippet settings({ attribute, label }, close)}
					<AttributeForm sensorId={id} {attribute} {label} {close} />
				{/snippet}
			</Viewer>
		{:else}
			<Loading class="py-3 text-soft">Loading history …</Loading>
		{/if}
	</div>
{:else if sensor === null}
	<MissingSensor {id} openAsAdmin={hasAdminAccess ? undefined : () => setAdminAccess(true)} />
{:else}
	<Loading class="page text-soft">Loading the sensor …</Loading>
{/if}
