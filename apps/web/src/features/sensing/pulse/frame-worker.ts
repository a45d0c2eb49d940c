// Runs in a worker. It first posts whether it can read a track, and then the mean colour of each frame.
import { type CameraFrame, meanColour, SIZE } from "./mean-colour.ts";
import { pixelMeans } from "./pixel-means.ts";
import { type FrameRequest, HAS_TRACK_FRAMES, trackFrames } from "./track-frames.ts";

/** A frame whose time is further than this from its arrival shows that the camera's clock has restarted, in ms. */
const RESTART_MS = 2_000;

let track: MediaStreamTrack | undefined;

async function readFrames({ sentAt, source }: FrameRequest): Promise<void> {
	const pageOffsetMs = sentAt - performance.now();
	const reader = (source instanceof ReadableStream ? source : trackFrames(source)).getReader();
	const context = new OffscreenCanvas(SIZE.width, SIZE.height).getContext("2d", {
		willReadFrequently: true,
	})!;
	// The camera's times have no defined origin. One fixed offset keeps their spacing.
	let cameraOffsetMs = Number.NaN;
	for (;;) {
		const { done, value: frame } = await reader.read();
		if (done) return;
		const capturedMs = frame.timestamp / 1_000;
		const offsetMs = performance.now() + pageOffsetMs - capturedMs;
		if (!(Math.abs(offsetMs - cameraOffsetMs) < RESTART_MS)) cameraOffsetMs = offsetMs;
		// A canvas also reads the frames that cannot be copied.
		const colour = (await pixelMeans(frame).catch(() => undefined)) ?? meanColour(context, frame);
		frame.close();
		postMessage({ ...colour, timeStamp: capturedMs + cameraOffsetMs } satisfies CameraFrame);
	}
}

addEventListener("message", ({ data }: MessageEvent<FrameRequest | "stop">) => {
	if (data === "stop") {
		// A transferred track keeps the camera and its light on until it is stopped here.
		track?.stop();
		close();
		return;
	}
	if (!(data.source instanceof ReadableStream)) track = data.source;
	readFrames(data).catch(reportError);
});
postMessage(HAS_TRACK_FRAMES);
