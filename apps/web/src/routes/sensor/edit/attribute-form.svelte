<script lang="ts">
import type { AttributeSummary, SensorSummary } from "@sensocto/protocol";
import { untrack } from "svelte";
import { Attempt } from "../../../api/attempt.svelte.ts";
import { type AttributeChange, sensorApi } from "../../../api/sensor-api.ts";
import { fieldUnit } from "../../../charts/readout/field-unit.ts";
import { catalogued } from "../../../charts/readout/primary-attribute.ts";
import { shownFields } from "../../../charts/readout/value-text.ts";
import { asTyped, fromTyped } from "../../../text/shown-unit.ts";
import { word } from "../../../text/word.ts";
import { invalidWith } from "../../../ui/action/field-problems.ts";
import SignalTypeOptions from "../../../ui/signal-type-options.svelte";
import ColorField from "./color-field.svelte";
import EditForm from "./edit-form.svelte";

interface Props {
	sensorId: string;
	attribute: AttributeSummary;
	/** Current display name. */
	label: string;
	close: () => void;
}

const { sensorId, attribute, label, close }: Props = $props();

// Take a snapshot, so that updates to the record do not overwrite the user's input.
const before = untrack(() => ({ ...attribute, label }));
const attempt = new Attempt();
let name = $state(before.label);
/** Undefined while the type is unchanged. */
let type = $state<string>();
let unit = $state(before.unit ?? "");
/** Axis limits are entered in the display unit and stored in the unit of the samples. */
const shown = $derived.by(() => {
	const known = catalogued(before);
	return fieldUnit(known, shownFields(known)[0] ?? 0, unit.trim() || null);
});
const typed = (end: number | null = null): number | null => (end === null ? null : asTyped(shown, end));
const toStored = (end: number | null = null): number | null => (end === null ? null : fromTyped(shown, end));
let low = $state(typed(before.min));
let high = $state(typed(before.max));
const ends = $derived(shown.unit && `(${shown.unit})`);
let color = $state(before.color ?? null);

function save(): Promise<SensorSummary> {
	const change: AttributeChange = {
		...(name.trim() !== before.label && { display_name: name.trim() || null }),
		...(unit.trim() !== (before.unit ?? "") && { unit: unit.trim() || null }),
		...(type !== undefined && { type: type || null }),
		min: toStored(low),
		max: toStored(high),
		color,
	};
	return sensorApi.changeAttribute(sensorId, before.attribute_id, change);
}
</script>

<EditForm {attempt} {save} {close}>
	<label class="field">
		Name
		<input class="input" maxlength="255" placeholder="Device default" name="display_name" bind:value={name}>
	</label>
	{#if catalogued(before).shape === "scalar"}
		<label class="field">
			Type
			<select class="select" bind:value={type}>
				<option value={undefined}>{word(catalogued(before).title)}</option>
				<SignalTypeOptions />
			</select>
		</label>
	{/if}
	<label class="field">
		Unit
		<input class="input" maxlength="32" placeholder="Device default" name="unit" bind:value={unit}>
	</label>
	<div class="ends">
		<label class="field">
			Axis minimum {ends}
			<input class="input" type="number" step="any" placeholder="Automatic" bind:value={low}>
		</label>
		<label class="field">
			Axis maximum {ends}
			<input
				class="input"
				type="number"
				step="any"
				placeholder="Automatic"
				bind:value={high}
				{@attach invalidWith(
					low != null && high != null && high <= low && "Enter a maximum above the minimum.",
				)}
			>
		</label>
	</div>
	<ColorField bind:color />
	<p>Measured values are not changed. These settings are kept when the device reconnects.</p>
</EditForm>

<style>
.ends {
	display: grid;
	gap: 10px;
	grid-template-columns: 1fr 1fr;
}
</style>
