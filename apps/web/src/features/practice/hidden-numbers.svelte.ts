import { remember, remembered } from "../sensing/remembered.ts";

const KEY = "practice:numbers";

let isOn = $state(remembered(KEY) === "hidden");

/** Whether a practice on this device hides its time, rates and coherence. */
export const hiddenNumbers = {
	get isOn(): boolean {
		return isOn;
	},

	toggle(): void {
		isOn = !isOn;
		remember(KEY, isOn ? "hidden" : "shown");
	},
};
