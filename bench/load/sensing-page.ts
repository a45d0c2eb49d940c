// Runs in the browser: the phone's sources without the UI. No worker script is served, so the page reads the camera itself.
import { systemClock } from "@sensocto/client";
import { Sensing } from "../../apps/web/src/features/sensing/sensing.ts";
import { MotionAccess } from "../../apps/web/src/features/sensing/sources/motion-access.ts";
import { SampleClock } from "../../apps/web/src/features/sensing/sources/sample-clock.ts";
import { type SensingBrowser, sourcesOf } from "../../apps/web/src/features/sensing/this-device.ts";

/** Numbers of input events, and of samples by attribute. */
const counts: Record<string, number> = {};
Object.assign(window, { counts });

function count(name: string): void {
	counts[name] = (counts[name] ?? 0) + 1;
}

const requestFrame = HTMLVideoElement.prototype.requestVideoFrameCallback;
HTMLVideoElement.prototype.requestVideoFrameCallback = function (
	callback: VideoFrameRequestCallback,
): number {
	count("frames");
	return requestFrame.call(this, callback);
};
window.addEventListener("devicemotion", () => count("events"));

const ignore = (): void => {};
const phone = window as SensingBrowser["window"];
const time = new SampleClock(() => performance.now(), Date.now, Date.now());
const sources = sourcesOf({ window: phone, navigator, access: new MotionAccess(phone) }, systemClock, time);
const sensing = new Sensing(
	sources,
	{ add: ignore, remove: ignore, declareRate: ignore, flush: ignore, stop: ignore, record: count },
	ignore,
	systemClock,
	time,
);
for (const id of ["pulse", "breath", "motion", "attitude"] as const) {
	await sensing.start(id);
	sensing.share(id);
}
