/** Returns one beat of a fingertip at 75 bpm as a Y4M video, which Chromium repeats. All three colours have a pulse. */
export function fingertipVideo(): Buffer {
	const pixels = 320 * 240;
	const frames = Array.from({ length: 24 }, (_, frame) => [
		Buffer.from("FRAME\n"),
		Buffer.alloc(pixels, 110 - Math.min(5 * frame, 24 - frame)),
		Buffer.alloc(pixels / 4, 100),
		Buffer.alloc(pixels / 4, 200),
	]);
	return Buffer.concat([Buffer.from("YUV4MPEG2 W320 H240 F30:1 Ip C420jpeg\n"), ...frames.flat()]);
}
