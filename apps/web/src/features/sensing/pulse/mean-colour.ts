/** Mean colour of a camera frame (0 to 255), with a time on the page's `Event.timeStamp` clock. */
export interface CameraFrame {
	readonly red: number;
	readonly green: number;
	readonly blue: number;
	readonly timeStamp: number;
}

/** Frame size for averaging. It has enough pixels that the mean is finer than the camera's quantisation. */
export const SIZE = { width: 64, height: 48 } as const;

/** Returns the mean colour of an image. The canvas of `context` has the size {@link SIZE}. */
export function meanColour(
	context: CanvasDrawImage & CanvasImageData,
	image: CanvasImageSource,
): Omit<CameraFrame, "timeStamp"> {
	context.drawImage(image, 0, 0, SIZE.width, SIZE.height);
	const { data } = context.getImageData(0, 0, SIZE.width, SIZE.height);
	const sums = [0, 0, 0] as [number, number, number];
	for (let at = 0; at < data.length; at += 4) {
		sums[0] += data[at]!;
		sums[1] += data[at + 1]!;
		sums[2] += data[at + 2]!;
	}
	const [red, green, blue] = sums.map((sum) => (4 * sum) / data.length) as typeof sums;
	return { red, green, blue };
}
