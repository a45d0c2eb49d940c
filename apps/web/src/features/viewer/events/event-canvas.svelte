<script lang="ts">
import type { SignalEvent } from "../../../charts/trend/data/signal-event.ts";
import { drawBackdrop, paint, VALUE_AXIS_PX } from "../../../charts/trend/plot-canvas.ts";
import type { ViewerState } from "../viewer-state.svelte.ts";
import { drawEvents, spanTokens } from "./draw-events.ts";
import { eventsIn } from "./event-search.ts";

const { viewer, events, token }: { viewer: ViewerState; events: readonly SignalEvent[]; token: string } =
	$props();

let width = $state(0);
let height = $state(0);
const tokens = $derived(spanTokens(events, token));

function draw(element: HTMLCanvasElement): void {
	const ctx = element.getContext("2d");
	if (ctx === null || width <= VALUE_AXIS_PX * viewer.scale) return;
	const backdrop = viewer.backdropOf(width);
	element.width = width * devicePixelRatio;
	element.height = height * devicePixelRatio;
	paint(ctx, backdrop, (canvas) => {
		drawBackdrop(canvas, backdrop);
		drawEvents(canvas, eventsIn(events, backdrop.window), token, tokens);
	});
}
</script>

<canvas
	class="absolute inset-0 size-full"
	bind:clientWidth={width}
	bind:clientHeight={height}
	{@attach draw}
></canvas>
