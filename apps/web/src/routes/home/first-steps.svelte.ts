import { deviceStorage } from "../../api/browser-storage.ts";
import { preferences } from "../../stores/account/user-preferences.ts";

const HIDDEN = "sensocto:first-steps-hidden";
const SAW_SENSOR = "sensocto:saw-sensor";

/** The user's onboarding progress, stored on this device and, if there is one, in the account. */
class FirstSteps {
	hidden = $state(deviceStorage.get(HIDDEN) !== undefined);
	sawSensor = $state(deviceStorage.get(SAW_SENSOR) !== undefined);
}

/** Shared onboarding state. */
export const firstSteps = new FirstSteps();

const keepHidden = preferences.register("first_steps_hidden", (isHidden) => {
	if (isHidden === true) firstSteps.hidden = true;
});
const keepSawSensor = preferences.register("saw_sensor", (isSeen) => {
	if (isSeen === true) firstSteps.sawSensor = true;
});

/** Hides the checklist permanently. */
export function hideFirstSteps(): void {
	firstSteps.hidden = true;
	deviceStorage.set(HIDDEN, "1");
	keepHidden(true);
}

/** Records that the user has opened a sensor. */
export function noteSensorSeen(): void {
	if (firstSteps.sawSensor) return;
	firstSteps.sawSensor = true;
	deviceStorage.set(SAW_SENSOR, "1");
	keepSawSensor(true);
}
