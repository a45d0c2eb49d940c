type TrackProcessor = new (init: {
	track: MediaStreamTrack;
	maxBufferSize: number;
}) => { readonly readable: ReadableStream<VideoFrame> };

/** The page's message to the frame worker. */
export interface FrameRequest {
	readonly source: ReadableStream<VideoFrame> | MediaStreamTrack;
	/** The page's `performance.now()`. A worker's clock has another origin. */
	readonly sentAt: number;
}

/** Frames that wait for a busy reader. A larger queue could exhaust the camera's buffers, which stops it. */
const QUEUED_FRAMES = 6;

/** Chrome has this class only in pages, and Safari 18 only in workers. */
const Processor = (globalThis as { MediaStreamTrackProcessor?: TrackProcessor }).MediaStreamTrackProcessor;

/** Whether {@link trackFrames} works in this thread. */
export const HAS_TRACK_FRAMES: boolean = Processor !== undefined;

/** Returns the frames of a camera as a stream, which does not depend on painting. */
export function trackFrames(track: MediaStreamTrack): ReadableStream<VideoFrame> {
	return new Processor!({ track, maxBufferSize: QUEUED_FRAMES }).readable;
}
