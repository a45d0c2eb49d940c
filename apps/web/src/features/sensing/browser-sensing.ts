import { systemClock } from "@sensocto/client";
import { Sensing, type ShareTarget } from "./sensing.ts";
import type { MotionAccess } from "./sources/motion-access.ts";
import { SampleClock } from "./sources/sample-clock.ts";
import { type SensingNavigator, sourcesOf } from "./this-device.ts";

/** Options of {@link browserSensing}. */
export interface BrowserSensingOptions {
	readonly access: MotionAccess;
	/** Returns the time of a sample that is taken now, in ms since 1970. */
	readonly now: () => number;
	readonly onChange: () => void;
}

/** Creates the sensing of this browser, which sends the samples of its sources to `target`. */
export function browserSensing(
	target: ShareTarget,
	{ access, now, onChange }: BrowserSensingOptions,
): Sensing {
	const time = new SampleClock(() => performance.now(), now);
	const browser = { window, access, navigator: navigator as unknown as SensingNavigator };
	return new Sensing(sourcesOf(browser, systemClock, time), target, onChange, systemClock, () => time.now());
}
