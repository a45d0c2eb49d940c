import type { CameraFrame } from "./mean-colour.ts";
import { type FrameRequest, HAS_TRACK_FRAMES, trackFrames } from "./track-frames.ts";

/** Time within which the worker must load and read its first frame, in ms. */
const FIRST_FRAME_MS = 10_000;

/**
 * Reads a camera in a worker, so that a busy page loses no frames. Returns a function that stops reading.
 *
 * @param failed called at most once, after reading has stopped, if the browser cannot do this or the worker fails
 */
export function readInWorker(
	track: MediaStreamTrack,
	take: (frame: CameraFrame) => void,
	failed: () => void,
): () => void {
	const worker = new Worker(new URL("./frame-worker.ts", import.meta.url), { type: "module" });
	const listening = new AbortController();
	const { signal } = listening;
	const timeout = setTimeout(fail, FIRST_FRAME_MS);

	function stop(): void {
		listening.abort();
		clearTimeout(timeout);
		worker.postMessage("stop");
	}

	function fail(): void {
		stop();
		failed();
	}

	function sendCamera(canReadTrack: boolean): void {
		if (!HAS_TRACK_FRAMES && !canReadTrack) return fail();
		// The page keeps its own track, for the preview and for the camera's events.
		const source = HAS_TRACK_FRAMES ? trackFrames(track) : track.clone();
		try {
			worker.postMessage({ source, sentAt: performance.now() } satisfies FrameRequest, [source]);
		} catch {
			// This browser cannot transfer the source.
			if (source instanceof MediaStreamTrack) source.stop();
			fail();
		}
	}

	function receive({ data }: MessageEvent<boolean | CameraFrame>): void {
		if (typeof data === "boolean") return sendCamera(data);
		clearTimeout(timeout);
		take(data);
	}

	worker.addEventListener("message", receive, { signal });
	worker.addEventListener("error", fail, { signal });
	return stop;
}
