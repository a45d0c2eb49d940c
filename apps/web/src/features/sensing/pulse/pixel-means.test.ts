import { expect, it } from "vitest";
import { type PixelFrame, pixelMeans } from "./pixel-means.ts";

/** Returns a frame of 2 × 2 pixels. Each plane is a list of rows, and 99 is padding. */
function frameOf(format: string, planes: number[][][], colorSpace: object = {}): PixelFrame {
	const bytes = planes.flat(2);
	const copyTo = async (target: Uint8Array) => {
		target.set(bytes);
		return planes.map((rows, index) => ({
			offset: planes.slice(0, index).flat(2).length,
			stride: rows[0]!.length,
		}));
	};
	const visibleRect = { width: 2, height: 2 };
	return { format, colorSpace, visibleRect, copyTo, allocationSize: () => bytes.length } as PixelFrame;
}

const luma = (level: number): number[][] => [
	[level - 1, level + 1, 99],
	[level, level, 99],
];
const BGRX_ROW = [0, 0, 255, 99, 0, 0, 255, 99];

it.each([
	["I420 in BT.601", frameOf("I420", [luma(81), [[90, 99]], [[240, 99]]])],
	["NV12 in BT.709", frameOf("NV12", [luma(63), [[102, 240]]], { matrix: "bt709" })],
	["NV12 with the full range", frameOf("NV12", [luma(76), [[85, 255]]], { fullRange: true })],
	["BGRX", frameOf("BGRX", [[BGRX_ROW, BGRX_ROW]])],
])("reads pure red from %s", async (_, frame) => {
	const { blue, green, red } = (await pixelMeans(frame))!;
	expect(Math.hypot(red - 255, green, blue)).toBeLessThan(2);
});

it("leaves an unknown format to the canvas", async () => {
	expect(await pixelMeans(frameOf("I444P10", []))).toBeUndefined();
});
