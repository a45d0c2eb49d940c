<script lang="ts">
import { wheelUnitPx } from "./plot-gestures.ts";

/**
 * Scales a value axis by a drag or the wheel. `factor` is the change so far, which `commit` applies when the gesture ends.
 * A finger scrolls the page instead. The lane's menu and the arrow keys set the same scale.
 */
let { factor = $bindable(), commit }: { factor: number; commit: (factor: number) => void } = $props();

/** The span doubles over this distance of a drag, and over four times as much of the wheel. */
const DOUBLING_PX = 60;

/** The wheel's gesture ends after this pause, in ms. */
const REST_MS = 300;

let lastY: number | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
$effect(() => () => clearTimeout(timer));

function finish(): void {
	lastY = undefined;
	if (factor !== 1) commit(factor);
	factor = 1;
}

function onpointerdown(event: PointerEvent & { currentTarget: HTMLElement }): void {
	if (event.button !== 0 || event.pointerType === "touch") return;
	event.currentTarget.setPointerCapture(event.pointerId);
	lastY = event.clientY;
}

function onpointermove({ clientY }: PointerEvent): void {
	if (lastY === undefined) return;
	factor *= 2 ** ((clientY - lastY) / DOUBLING_PX);
	lastY = clientY;
}

function onwheel(event: WheelEvent): void {
	event.preventDefault();
	factor *= 2 ** ((event.deltaY * wheelUnitPx(event)) / (4 * DOUBLING_PX));
	clearTimeout(timer);
	timer = setTimeout(finish, REST_MS);
}
</script>

<div
	class="absolute inset-y-0 left-0 w-(--axis-width) cursor-ns-resize select-none"
	aria-hidden="true"
	title="Drag or scroll to scale"
	data-testid="value-axis"
	{onpointerdown}
	{onpointermove}
	onlostpointercapture={finish}
	{onwheel}
></div>
