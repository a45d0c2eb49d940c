<script lang="ts">
import type { Course, Report } from "@sensocto/protocol/schemas";
import { median } from "@sensocto/signals";
import { lengthOf, minuteTicks, phaseBands, stepPoints } from "../../charts/chart-scale.ts";
import ReportChart from "./report-chart.svelte";

/** Coherence and the breathing rate over a session: one person's, or the medians of a group. */
const { report }: { report: Report } = $props();

const courses = $derived(report.people.flatMap(({ course }) => course ?? []));
const lengthMs = $derived(lengthOf(report));
const place = (time: string): number => lengthOf({ from: report.from, to: time }) / lengthMs;
const pacer = $derived(
	report.phases.flatMap(({ from, pacer_rate, to }) =>
		pacer_rate
			? { from: Math.min(place(pacer_rate.ramp_until ?? from), place(to)), to: place(to), ...pacer_rate }
			: [],
	),
);
const hasValues = (course: Course, key: "coherence" | "breathing_rate"): boolean =>
	course[key].some((value) => value !== null);
const hasBreathing = $derived(courses.some((course) => hasValues(course, "breathing_rate")));
const isEstimated = $derived(
	courses.some((course) => course.is_estimated && hasValues(course, "breathing_rate")),
);

function linesOf(key: "coherence" | "breathing_rate") {
	const medians = courses[0]![key].map((_, step) => {
		const values = courses.flatMap((course) => course[key][step] ?? []);
		// The mean of the lower and the upper median, so that a pair is not described by its lower value.
		return values.length === 0 ? null : (median(values) - median(values.map((value) => -value))) / 2;
	});
	return [{ points: stepPoints(medians, courses[0]!.step_ms, lengthMs), color: "var(--s1)" }];
}
</script>

{#if hasBreathing || courses.some((course) => hasValues(course, "coherence"))}
	<section class="card-surface break-inside-avoid px-4 py-3" data-testid="report-course">
		<h3 class="mb-2 text-lg font-heading">
			{courses.length > 1 ? "The group's median over the session" : "Over the session"}
		</h3>
		<div class="grid grid-cols-[repeat(auto-fit,minmax(min(280px,100%),1fr))] gap-x-7 gap-y-2">
			<ReportChart
				title="Coherence (%)"
				lines={linesOf("coherence")}
				xTicks={minuteTicks(lengthMs)}
				scale={[0, 50, 100]}
				phases={phaseBands(report)}
			/>
			<ReportChart
				title="Breaths per minute"
				lines={linesOf("breathing_rate")}
				xTicks={minuteTicks(lengthMs)}
				scale={4}
				phases={phaseBands(report)}
				targets={pacer}
			/>
		</div>
		<p class="text-caption">
			{hasBreathing && pacer.length > 0 ? "The dashed line is the pacer." : ""}
			{isEstimated ? "Where breathing was not measured, it is estimated from the heart rhythm." : ""}
			<span>A gap means that there is no result for that time.</span>
		</p>
	</section>
{/if}
