<script lang="ts">
interface Props {
	/** Accessible name of the divider. */
	label: string;
	/** Width of the right pane, in px. */
	width: number;
	min: number;
	max: number;
}

let { label, width = $bindable(), min, max }: Props = $props();

const STEP = 24;

const set = (px: number): void => {
	width = Math.round(Math.max(min, Math.min(max, px)));
};

function drag(event: PointerEvent): void {
	const bar = event.currentTarget as HTMLElement;
	const start = { x: event.clientX, width };
	bar.setPointerCapture(event.pointerId);
	bar.onpointermove = ({ clientX }) => set(start.width + start.x - clientX);
	bar.onlostpointercapture = () => {
		bar.onpointermove = null;
	};
}

function press(event: KeyboardEvent): void {
	const steps = { ArrowLeft: STEP, ArrowRight: -STEP, Home: min - width, End: max - width }[event.key];
	if (steps === undefined) return;
	event.preventDefault();
	set(width + steps);
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_noninteractive_element_interactions -->
<hr
	aria-orientation="vertical"
	aria-label={label}
	aria-valuenow={width}
	aria-valuemin={min}
	aria-valuemax={max}
	tabindex="0"
	onpointerdown={drag}
	onkeydown={press}
>

<style>
hr {
	height: auto;
	border: 0;
	align-self: stretch;
	width: 14px;
	cursor: col-resize;
	touch-action: none;
	background: linear-gradient(var(--line), var(--line)) center / 2px 40px no-repeat;
}

hr:is(:hover, :focus-visible) {
	background-image: linear-gradient(var(--accent), var(--accent));
}
</style>
