<script lang="ts">
import { valueTicks } from "../../charts/chart-scale.ts";
import { numberText } from "../../text/number-text.ts";
import type { PersonSummary } from "./person-summary.ts";

/** A small chart of a person's last results, with the first and the last value. */
const { trend, token }: { trend: NonNullable<PersonSummary["trend"]>; token: string } = $props();

const SIZE = { width: 64, height: 28 };

const { measure, values } = $derived(trend);
const ticks = $derived(
	typeof measure.scale === "number" ? valueTicks([...values], measure.scale) : measure.scale,
);
const points = $derived(
	values.map((value, index) => [
		SIZE.width * (values.length === 1 ? 1 : index / (values.length - 1)),
		(SIZE.height * (ticks.at(-1)! - value)) / (ticks.at(-1)! - ticks[0]!),
	]),
);
const ends = $derived(values.length === 1 ? values : [values[0]!, values.at(-1)!]);
</script>

<span class="hstack gap-3">
	<svg class="flex-none overflow-visible" width={SIZE.width} height={SIZE.height} aria-hidden="true">
		<line class="stroke-line" x2={SIZE.width} y1={SIZE.height} y2={SIZE.height} />
		<polyline
			class="fill-none stroke-2"
			stroke="var({token})"
			stroke-linejoin="round"
			points={points.join(" ")}
		/>
		<circle cx={points.at(-1)![0]} cy={points.at(-1)![1]} r="3" fill="var({token})" />
	</svg>
	<span class="min-w-0">
		<span class="whitespace-nowrap"
			>{ends.map((value) => numberText(value, measure.digits)).join(" → ")} {measure.unit}</span
		>
		<small class="block truncate text-caption">{measure.title}</small>
	</span>
</span>
