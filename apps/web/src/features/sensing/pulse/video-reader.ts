import { type CameraFrame, meanColour, SIZE } from "./mean-colour.ts";

/**
 * Reads a camera through a video element, which gives a frame only when the page paints. Safari before version 18 and
 * Firefox have no other way. Returns a function that stops reading.
 *
 * @param failed called if the video cannot play although the page is visible
 */
export function readFromVideo(
	stream: MediaStream,
	take: (frame: CameraFrame) => void,
	failed: () => void,
): () => void {
	const canvas = Object.assign(document.createElement("canvas"), SIZE);
	const context = canvas.getContext("2d", { willReadFrequently: true })!;
	const video = Object.assign(document.createElement("video"), {
		muted: true,
		playsInline: true,
		srcObject: stream,
	});
	// Some browsers only deliver frames for a video element that is in the document.
	Object.assign(video.style, { position: "fixed", width: "1px", height: "1px", opacity: "0" });
	video.setAttribute("aria-hidden", "true");
	document.body.append(video);
	// A phone pauses the video while it is locked.
	const play = (): void => void video.play().catch(() => video.isConnected && !document.hidden && failed());
	const read = (now: number, { captureTime }: VideoFrameCallbackMetadata): void => {
		if (!video.isConnected) return;
		video.requestVideoFrameCallback(read);
		take({ ...meanColour(context, video), timeStamp: captureTime ?? now });
	};
	document.addEventListener("visibilitychange", play);
	video.requestVideoFrameCallback(read);
	play();
	return () => {
		document.removeEventListener("visibilitychange", play);
		video.remove();
	};
}
