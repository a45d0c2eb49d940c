import type { CameraFrame } from "./mean-colour.ts";

type Colour = Omit<CameraFrame, "timeStamp">;

/** The parts of a `VideoFrame` that give access to its pixels. */
export type PixelFrame = Pick<VideoFrame, "allocationSize" | "copyTo" | "format"> & {
	readonly visibleRect: { readonly width: number; readonly height: number } | null;
	readonly colorSpace: Pick<VideoColorSpace, "fullRange" | "matrix">;
};

/** Where the values of one component are: the plane, the first byte in a row, and the bytes from one to the next. */
type Component = readonly [plane: number, first: number, step: number];

const RGB: readonly Component[] = [
	[0, 0, 4],
	[0, 1, 4],
	[0, 2, 4],
];

/** The components of the formats that cameras deliver: Y, U and V, or red, green and blue. */
const FORMATS: Readonly<Partial<Record<string, { isYuv: boolean; components: readonly Component[] }>>> = {
	I420: {
		isYuv: true,
		components: [
			[0, 0, 1],
			[1, 0, 1],
			[2, 0, 1],
		],
	},
	NV12: {
		isYuv: true,
		components: [
			[0, 0, 1],
			[1, 0, 2],
			[1, 1, 2],
		],
	},
	RGBA: { isYuv: false, components: RGB },
	RGBX: { isYuv: false, components: RGB },
	BGRA: { isYuv: false, components: RGB.toReversed() },
	BGRX: { isYuv: false, components: RGB.toReversed() },
};

/** The weights of red and blue in the luma, from ITU-R BT.601 and BT.709. */
const LUMA = { bt601: { red: 0.299, blue: 0.114 }, bt709: { red: 0.2126, blue: 0.0722 } } as const;

/**
 * Returns the mean colour of a frame from its pixel data, or undefined if its format is unknown. Drawing it on a canvas
 * can make a worker wait for the page's thread on every frame, as it does in Chromium without a GPU.
 */
export async function pixelMeans(frame: PixelFrame): Promise<Colour | undefined> {
	const format = FORMATS[frame.format ?? ""];
	if (format === undefined || frame.visibleRect === null) return undefined;
	const { height, width } = frame.visibleRect;
	const bytes = new Uint8Array(frame.allocationSize());
	const planes = await frame.copyTo(bytes);
	const [a, b, c] = format.components.map(([plane, first, step]) => {
		const { offset, stride } = planes[plane]!;
		// The planes after the first have one value per 2 × 2 pixels.
		const rows = plane === 0 ? height : Math.ceil(height / 2);
		const columns = plane === 0 ? width : Math.ceil(width / 2);
		let sum = 0;
		for (let row = 0; row < rows; row++) {
			const start = offset + row * stride + first;
			for (let column = 0; column < columns; column++) sum += bytes[start + column * step]!;
		}
		return sum / (rows * columns);
	}) as [number, number, number];
	return format.isYuv ? fromYuv(a, b, c, frame.colorSpace) : { red: a, green: b, blue: c };
}

function fromYuv(y: number, u: number, v: number, { fullRange, matrix }: PixelFrame["colorSpace"]): Colour {
	const weights = matrix === "bt709" ? LUMA.bt709 : LUMA.bt601;
	const luma = fullRange ? y : ((y - 16) * 255) / 219;
	const chromaScale = fullRange ? 2 : (2 * 255) / 224;
	const red = luma + chromaScale * (1 - weights.red) * (v - 128);
	const blue = luma + chromaScale * (1 - weights.blue) * (u - 128);
	const green = (luma - weights.red * red - weights.blue * blue) / (1 - weights.red - weights.blue);
	return { red, green, blue };
}
