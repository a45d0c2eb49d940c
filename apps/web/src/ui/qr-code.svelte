<script lang="ts">
import { encode } from "uqr";

interface Props {
	/** The text to encode, such as a link. */
	readonly text: string;
	/** Accessible name of the QR code. */
	readonly label: string;
}

const { label, text }: Props = $props();

/**
 * Texts longer than this use less error correction, which makes the QR code's modules (squares) larger. That is safe
 * because a code on a screen does not get dirty or damaged.
 */
const LONG = 300;

/** ISO/IEC 18004 requires a quiet zone of four modules. Without it, some phones do not detect the code. */
const picture = $derived(encode(text, { ecc: text.length > LONG ? "L" : "M", border: 4 }));
/** A single SVG path for all dark modules. */
const squares = $derived(
	picture.data.flatMap((row, y) => row.flatMap((dark, x) => (dark ? [`M${x} ${y}h1v1h-1z`] : []))).join(""),
);
</script>

<svg
	viewBox="0 0 {picture.size} {picture.size}"
	role="img"
	aria-label={label}
	shape-rendering="crispEdges"
	data-testid="qr-code"
>
	<rect width="100%" height="100%" fill="#fff" />
	<path d={squares} fill="#000" />
</svg>

<style>
svg {
	width: min(100%, 240px);
	border-radius: 8px;
}
</style>
