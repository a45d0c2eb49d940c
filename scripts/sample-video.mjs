// Regenerates the sample video of rooms: twelve pendulums that drift apart and meet again. Needs `ffmpeg`.
import { execFileSync } from "node:child_process";
import path from "node:path";

const TARGET = path.join(import.meta.dirname, "../apps/web/src/features/rooms/surfaces/media/sample.webm");
const SECONDS = 30;
const COUNT = 12;

const ball = "color=s=48x48:d=0.04,format=rgba,geq=r=255:g=122:b=61:a='255*clip(22-hypot(X-24,Y-24),0,1)'";
let graph = `color=0x0b111c:s=960x540:d=${SECONDS}`;
for (let index = 0; index < COUNT; index++) {
	const position = `x=${60 + 72 * index}:y=246+190*cos(2*PI*${6 + index}*t/${SECONDS})`;
	graph += `[scene${index}];${ball},hue=h=${12 * index}[ball${index}];[scene${index}][ball${index}]overlay=${position}`;
}
const encoding = ["-c:v", "libvpx-vp9", "-crf", "48", "-b:v", "0", "-cpu-used", "4", "-bitexact"];
execFileSync("ffmpeg", ["-y", "-v", "error", "-filter_complex", graph, ...encoding, TARGET]);
