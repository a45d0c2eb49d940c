import BatteryMedium from "@lucide/svelte/icons/battery-medium";
import FingerprintPattern from "@lucide/svelte/icons/fingerprint-pattern";
import HeartPulse from "@lucide/svelte/icons/heart-pulse";
import MapPin from "@lucide/svelte/icons/map-pin";
import Move3d from "@lucide/svelte/icons/move-3d";
import Rotate3d from "@lucide/svelte/icons/rotate-3d";
import Target from "@lucide/svelte/icons/target";
import Volume2 from "@lucide/svelte/icons/volume-2";
import Wind from "@lucide/svelte/icons/wind";
import type { Component } from "svelte";
import type { SourceId } from "./sensing.ts";

/** Display properties of a source. */
export interface SourceDisplay {
	readonly title: string;
	/** One-line description. */
	readonly about: string;
	readonly icon: Component;
	/** Colour token of its curve. */
	readonly token: string;
	/** Attributes to show as a value, in order of preference. */
	readonly values: readonly string[];
	/** Attributes to plot, in order of preference. */
	readonly curves: readonly string[];
}

/** Display properties of each source. */
export const SOURCE_DISPLAYS: Readonly<Record<SourceId, SourceDisplay>> = {
	breath: {
		title: "Breathing",
		about: "Lay the phone on your belly",
		icon: Wind,
		token: "--s3",
		values: [],
		curves: ["respiration"],
	},
	pulse: {
		title: "Pulse",
		about: "Put a fingertip on the camera",
		icon: FingerprintPattern,
		token: "--s9",
		values: ["pulse"],
		curves: ["ppg"],
	},
	belt: {
		title: "Pulse (strap)",
		about: "Bluetooth chest strap",
		icon: HeartPulse,
		token: "--s4",
		values: ["heartrate"],
		curves: ["ecg", "rr", "strap_pulse_interval", "heartrate"],
	},
	motion: {
		title: "Movement",
		about: "How the phone moves",
		icon: Move3d,
		token: "--s1",
		values: [],
		curves: ["accelerometer"],
	},
	attitude: {
		title: "Tilt",
		about: "How the phone is held",
		icon: Rotate3d,
		token: "--s5",
		values: [],
		curves: ["euler"],
	},
	position: {
		title: "Position",
		about: "Where you are, for the map",
		icon: MapPin,
		token: "--s7",
		values: ["geolocation"],
		curves: [],
	},
	loudness: {
		title: "Loudness",
		about: "Volume level only, no audio",
		icon: Volume2,
		token: "--s2",
		values: ["microphone"],
		curves: ["microphone"],
	},
	battery: {
		title: "Battery",
		about: "Lets others see when it is low",
		icon: BatteryMedium,
		token: "--s6",
		values: ["battery"],
		curves: [],
	},
	feedback: {
		title: "Feedback",
		about: "Your level, target and time on target",
		icon: Target,
		token: "--s1",
		values: [],
		curves: ["feedback_level"],
	},
};
