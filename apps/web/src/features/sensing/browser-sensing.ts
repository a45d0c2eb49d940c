import { systemClock } from "@sensocto/client";
import { Sensing, type ShareTarget } from "./sensing.ts";
import type { MotionAccess } from "./sources/motion-access.ts";
import { SampleClock } from "./sources/sample-clock.ts";
import { type SensingNavigator, sourcesOf } from "./this-device.ts";

/** Options of {@link browserSensing}. */
export interface BrowserSensingOptions {
	readonly access: MotionAccess;
	/** Returns the estimated server time in ms since 1970; undefined while it is unknown. */
	readonly now: () => number | undefined;
	readonly onChange: () => void;
}

/** Creates the sensing of this browser, which sends the samples of its sources to `target`. */
export function browserSensing(
	target: ShareTarget,
	{ access, now, onChange }: BrowserSensingOptions,
): Sensing {
	const time = new SampleClock(() => performance.now(), now, Date.now());
	const browser = { window, access, navigator: navigator as unknown as SensingNavigator };
	const sensing = new Sensing(sourcesOf(browser, systemClock, time), target, onChange, systemClock, time);
	document.addEventListener("visibilitychange", () => sensing.setCondition("hidden", document.hidden));
	return sensing;
}
