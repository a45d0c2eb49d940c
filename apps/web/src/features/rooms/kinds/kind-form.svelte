<script lang="ts">
import type { SensorSummary } from "@sensocto/protocol";
import type { RoomTypeSettings } from "@sensocto/protocol/schemas";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { catalogued } from "../../../charts/readout/primary-attribute.ts";
import { entriesByLens } from "../../../lenses/lens-entries.ts";
import { LENSES } from "../../../lenses/registry.ts";
import { kindName, sentenceCase } from "../../../text/readable-name.ts";
import { word } from "../../../text/word.ts";
import { invalidWith } from "../../../ui/action/field-problems.ts";
import Problem from "../../../ui/problem.svelte";
import { kindApi } from "./kind-api.ts";
import { savedLimits, tileUnits, typedLimits } from "./typed-limits.ts";

interface Props {
	roomId: string;
	type: string;
	/** The room's sensors of this type. */
	sensors: readonly SensorSummary[];
	/** Undefined if the type has no settings yet. */
	settings: RoomTypeSettings | undefined;
}

const { roomId, sensors, settings, type }: Props = $props();

const DEFAULTS: RoomTypeSettings = { lens: null, low: null, high: null, unit: null };

const attempt = new Attempt();
const name = $derived(sentenceCase(kindName(type)));
// Untracked, so that the user's input is not reset when the sensors change.
let lens = $state(untrack(() => settings?.lens ?? null));
/** Units of the default signal of these sensors. */
const units = $derived.by(() => {
	const byLens = entriesByLens(sensors, LENSES);
	const entry = byLens.get(lens ?? "")?.[0] ?? byLens.get("")?.[0];
	const sensor = sensors.find(({ sensor_id }) => sensor_id === entry?.sensorId);
	return tileUnits(sensor?.attributes.find(({ attribute_id }) => attribute_id === entry?.attributeId));
});
const before = untrack(() => typedLimits(settings ?? DEFAULTS, units));
let low = $state(before.low);
let high = $state(before.high);
let unit = $state(before.unit ?? "");
let saved = $state(false);

const lenses = $derived(
	LENSES.filter(
		({ id, takes }) =>
			id === lens || sensors.some(({ attributes }) => attributes.some((each) => takes(catalogued(each)))),
	),
);

const save = () => {
	saved = false;
	return attempt.run(async () => {
		// An empty number input has the value null or undefined.
		const typed = { low: low ?? null, high: high ?? null, unit: unit.trim() || null };
		const decided = { lens, ...savedLimits(typed, units) };
		const isDefault = Object.values(decided).every((value) => value === null);
		await (isDefault ? kindApi.forget(roomId, type) : kindApi.set(roomId, type, decided));
		saved = true;
	});
};
</script>

<form onsubmit={save} oninput={() => (saved = false)} aria-label={name} data-testid="kind">
	<h3>{name}</h3>
	<label>
		Signal
		<select class="select" bind:value={lens}>
			<option value={null}>Main signal</option>
			{#each lenses as { id, title } (id)}
				<option value={id}>{word(title)}</option>
			{/each}
		</select>
	</label>
	<label>Minimum <input class="input" type="number" step="any" name="low" bind:value={low}></label>
	<label
		>Maximum
		<input
			class="input"
			type="number"
			step="any"
			name="high"
			bind:value={high}
			{@attach invalidWith(
				low != null && high != null && high <= low && "Enter a maximum above the minimum.",
			)}
		></label
	>
	<label
		>Unit
		<input
			class="input"
			maxlength="32"
			placeholder={units.shown || "device default"}
			name="unit"
			bind:value={unit}
		></label
	>
	<button type="submit" class="btn" aria-label="Save {name}">{saved ? "Saved" : "Save"}</button>
	<Problem message={attempt.problem} class="basis-full" />
</form>

<style>
h3 {
	flex: 1 0 100%;
	margin: 6px 0 0;
	font-size: 14px;
	overflow-wrap: anywhere;
}

form label {
	min-width: 100px;
}

form label:has(.select) {
	min-width: 180px;
}
</style>
