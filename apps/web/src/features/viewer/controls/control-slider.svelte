<script lang="ts">
import { type NumberControl, shareOf, stepOf, valueAt } from "./slider-scale.ts";

interface Props {
	control: NumberControl;
	label: string;
	/** The device's state, which fills the track. */
	reported: number | undefined;
	/** The value of the last command, while the handle shows it. */
	requested: number | undefined;
	isWaiting: boolean;
	isActive: boolean;
	/** The state for screen readers. */
	valueText: string;
	send: (value: number) => void;
}

const { control, label, reported, requested, isWaiting, isActive, valueText, send }: Props = $props();

/** A finger drags the handle only after it has moved this far, and mostly sideways. In px. */
const SLOP_PX = 10;

let track: HTMLElement;
let input: HTMLInputElement;
let press: { readonly id: number; readonly x: number; readonly y: number } | undefined;
let dragged = $state<number>();
/** Whether the current press has been handled as a drag, so that its click is not a tap. */
let hasDragged = false;

const handle = $derived(dragged ?? requested ?? reported);
const percent = (value: number | undefined): string => `${100 * shareOf(control, value ?? control.min)}%`;

function valueUnder({ clientX }: MouseEvent): number {
	const { left, width } = track.getBoundingClientRect();
	return valueAt(control, (clientX - left) / width);
}

function drag(event: PointerEvent): void {
	const value = valueUnder(event);
	hasDragged = true;
	if (value !== dragged) send(value);
	dragged = value;
}

function onpointerdown(event: PointerEvent & { currentTarget: Element }): void {
	if (!isActive || !event.isPrimary || event.button !== 0) return;
	press = { id: event.pointerId, x: event.clientX, y: event.clientY };
	hasDragged = false;
	event.currentTarget.setPointerCapture(event.pointerId);
	if (event.pointerType !== "mouse") return;
	event.preventDefault();
	input.focus({ preventScroll: true });
	drag(event);
}

function onpointermove(event: PointerEvent): void {
	if (event.pointerId !== press?.id || !isActive) return;
	const [across, down] = [Math.abs(event.clientX - press.x), Math.abs(event.clientY - press.y)];
	if (hasDragged || across > Math.max(SLOP_PX, 2 * down)) drag(event);
}

function release(event: PointerEvent): void {
	if (event.pointerId === press?.id) press = dragged = undefined;
}

/** Browsers send no click for a touch that scrolls, or that stops a scroll. */
function tap(event: MouseEvent): void {
	if (isActive && !hasDragged && event.target !== input) send(valueUnder(event));
}
</script>

<!-- A native slider moves as soon as a scrolling finger lands on it, so it only serves keyboards and screen readers. -->
<!-- biome-ignore lint/a11y/noStaticElementInteractions: the input inside has the role -->
<div
	class="slider touch-target hstack relative px-3.5 touch-pan-y touch-pinch-zoom select-none"
	class:cursor-pointer={isActive}
	role="presentation"
	data-testid="control-slider"
	{onpointerdown}
	{onpointermove}
	onpointerup={release}
	onpointercancel={release}
	onclick={tap}
>
	<input
		bind:this={input}
		class="absolute inset-0 size-full opacity-0 pointer-events-none"
		type="range"
		min={control.min}
		max={control.max}
		step={stepOf(control)}
		aria-label={label}
		aria-valuetext={valueText}
		disabled={!isActive}
		bind:value={() => handle ?? control.min, (value) => send(valueAt(control, shareOf(control, value)))}
	>
	<div bind:this={track} class="relative grow h-2 rounded-full bg-surface-3">
		<div class="fill h-full rounded-full" style:width={percent(reported)}></div>
		{#if isActive}
			<div class="handle" class:is-waiting={isWaiting} style:left={percent(handle)}></div>
		{/if}
	</div>
</div>

<style>
.fill {
	background: var(--control-ink);
}

.handle {
	position: absolute;
	top: 50%;
	width: 26px;
	height: 26px;
	translate: -50% -50%;
	border: 2px solid var(--control-ink);
	border-radius: 50%;
	background: var(--control-ink);
}

.is-waiting {
	border-style: dashed;
	background: var(--surface-1);
}

.slider:has(:focus-visible) .handle {
	outline: 2px solid var(--text-0);
	outline-offset: 2px;
}
</style>
