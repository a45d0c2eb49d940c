import { drawBudget } from "../../../ui/draw-budget.ts";
import type { CameraFrame } from "./mean-colour.ts";
import { closeLens } from "./open-lens.ts";
import { readFromVideo } from "./video-reader.ts";
import { readInWorker } from "./worker-reader.ts";

/** An open camera. Only the mean colour of each frame is read. */
export interface FingerCamera {
	close(): void;
}

/** The system has taken the camera, for example for a phone call. A muted camera returns by itself. */
export type CameraLoss = "muted" | "ended";

/** Opens the camera, and passes on its frames and its loss. */
export type OpenCamera = (
	take: (frame: CameraFrame) => void,
	lost: (loss: CameraLoss) => void,
) => Promise<FingerCamera>;

/** Time over which the frames are counted, in ms. */
const COUNT_MS = 2_000;
/** Share of the camera's frames below which the page draws less. */
const MIN_FRAME_SHARE = 0.95;
/** The worker's frames queue up in front of a busy page. It also draws less if they are older than this, in ms. */
const MAX_AGE_MS = 500;
const DEFAULT_RATE_HZ = 30;

/** Whether the browser supports a callback for each video frame. */
export const canReadCamera = (): boolean => "requestVideoFrameCallback" in HTMLVideoElement.prototype;

/** Passes the frames of an open camera to `take`. Closing the result releases the camera. */
export function readCamera(stream: MediaStream, ...[take, lost]: Parameters<OpenCamera>): FingerCamera {
	const track = stream.getVideoTracks()[0]!;
	const count = frameCounter(track.getSettings().frameRate || DEFAULT_RATE_HZ);
	const read = (frame: CameraFrame): void => {
		// A muted camera can deliver black frames.
		if (track.muted) return;
		count(frame.timeStamp);
		take(frame);
	};
	let stopReading = readInWorker(track, read, () => {
		stopReading = readFromVideo(stream, read, () => lost("ended"));
	});
	const check = (): void => {
		if (track.readyState === "ended") lost("ended");
		else if (track.muted && !document.hidden) lost("muted");
	};
	const listening = new AbortController();
	for (const event of ["ended", "mute"]) track.addEventListener(event, check, { signal: listening.signal });
	// A frozen page can miss the track's events.
	document.addEventListener("visibilitychange", check, { signal: listening.signal });
	return {
		close: () => {
			listening.abort();
			stopReading();
			closeLens({ stream });
			drawBudget.reset();
		},
	};
}

/** Returns a function that counts a frame, and regularly reports to the draw budget whether frames were lost or late. */
function frameCounter(rateHz: number): (timeStamp: number) => void {
	let since: number | undefined;
	let frames = -1;
	return (timeStamp) => {
		since ??= timeStamp;
		frames++;
		const elapsedMs = timeStamp - since;
		if (elapsedMs < COUNT_MS) return;
		const hasLost = frames < (MIN_FRAME_SHARE * rateHz * elapsedMs) / 1_000;
		drawBudget.report(hasLost || performance.now() - timeStamp > MAX_AGE_MS);
		since = timeStamp;
		frames = 0;
	};
}
