import type { ClientClock } from "@sensocto/client";
import { capture } from "../../stores/capture.ts";
import type { DeviceNavigator } from "../../stores/device-condition.ts";
import { isIos } from "../../ui/is-ios.ts";
import { BeltSource } from "./belt/belt-source.ts";
import type { Bluetooth } from "./belt/bluetooth.ts";
import { canReadCamera } from "./pulse/finger-camera.ts";
import type { Cameras } from "./pulse/open-lens.ts";
import { pulseCamera } from "./pulse/pulse-camera.ts";
import { PulseSource } from "./pulse/pulse-source.ts";
import type { Sources } from "./sensing.ts";
import { BatterySource } from "./sources/battery-source.ts";
import { BreathSource } from "./sources/breath-source.ts";
import { feedbackRelay } from "./sources/feedback-relay.ts";
import { LoudnessSource, openMicrophone } from "./sources/loudness-source.ts";
import type { MotionAccess, MotionWindow } from "./sources/motion-access.ts";
import { AttitudeSource, MotionSource } from "./sources/motion-source.ts";
import { PositionSource } from "./sources/position-source.ts";
import type { SampleClock } from "./sources/sample-clock.ts";

/** The `navigator` APIs used for measuring. */
export interface SensingNavigator extends DeviceNavigator {
	readonly userAgent: string;
	readonly maxTouchPoints: number;
	readonly bluetooth?: Bluetooth;
	readonly geolocation?: Geolocation;
	readonly mediaDevices?: MediaDevices;
}

/** The browser objects used for measuring. */
export interface SensingBrowser {
	readonly window: MotionWindow & { readonly isSecureContext: boolean };
	readonly navigator: SensingNavigator;
	readonly access: MotionAccess;
}

const NEEDS_HTTPS = "This requires a secure connection (HTTPS).";

/** Returns the sources that this browser supports, and the reason for each one it does not. */
export function sourcesOf(
	{ access, navigator, window }: SensingBrowser,
	clock: ClientClock,
	time: SampleClock,
): Sources {
	const { bluetooth, geolocation, mediaDevices } = navigator;
	const missing = (why: string) => ({ missing: window.isSecureContext ? why : NEEDS_HTTPS });
	const dependencies = { access, window, clock, time };
	const moves = window.isSecureContext && window.DeviceMotionEvent !== undefined;
	const motionless = missing("This browser does not support motion sensors.");
	return {
		breath: moves ? new BreathSource(dependencies) : motionless,
		pulse:
			mediaDevices && canReadCamera()
				? new PulseSource((take, lost) => pulseCamera.open(camerasOf(mediaDevices), take, lost), time)
				: missing("This browser does not support camera access."),
		belt: bluetooth ? new BeltSource(bluetooth, clock, time) : missing(whyNoBluetooth(navigator)),
		motion: moves ? new MotionSource(dependencies) : motionless,
		attitude: moves ? new AttitudeSource(dependencies) : motionless,
		position:
			geolocation && window.isSecureContext
				? new PositionSource(geolocation, time)
				: missing("This browser does not support location access."),
		loudness: mediaDevices
			? new LoudnessSource(
					() => openMicrophone(capture.devicesFor("sensor", mediaDevices)),
					clock,
					time,
					() => capture.loudnessPause(isIos(navigator)),
				)
			: missing("This browser does not support microphone access."),
		battery: navigator.getBattery
			? new BatterySource(() => navigator.getBattery!(), clock, time)
			: missing("This browser does not report the battery level."),
		feedback: feedbackRelay(time),
	};
}

function camerasOf(devices: MediaDevices): Cameras {
	return { ...capture.devicesFor("sensor", devices), enumerateDevices: () => devices.enumerateDevices() };
}

function whyNoBluetooth(navigator: SensingNavigator): string {
	if (isIos(navigator))
		return "iPhone and iPad browsers do not support Bluetooth. To connect a chest strap, use Chrome on an Android phone or a computer.";
	if (/X11;.*Linux.*Chrome\//.test(navigator.userAgent))
		return "On Linux, Bluetooth is off by default. Open chrome://flags/#enable-web-bluetooth, select Enabled and restart the browser.";
	return "This browser does not support Bluetooth. Use Chrome or Edge.";
}
