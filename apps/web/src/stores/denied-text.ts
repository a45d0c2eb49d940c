import { word } from "../text/word.ts";
import { isIos } from "../ui/is-ios.ts";

const DENIED = {
	camera: "Camera access was denied.",
	microphone: "Microphone access was denied.",
	location: "Location access was denied.",
	motion: "Motion access was denied.",
} as const;

type Permission = keyof typeof DENIED;
type Browser = Parameters<typeof isIos>[0];

/** Returns the message for a denied permission, with the steps that undo the denial in this browser. */
export function deniedText(permission: Permission, browser: Browser = navigator): string {
	return [word(DENIED[permission]), adviceFor(permission, browser)].join(" ");
}

function adviceFor(permission: Permission, browser: Browser): string {
	if (!isIos(browser)) return "Allow it in the address bar, then try again.";
	// WebKit caches this decision for all tabs until the browser quits. It caches the others until the page reloads.
	if (permission === "motion")
		return "Close the browser in the app switcher, open this page again and tap Allow.";
	return "Reload the page and tap Allow. If no prompt appears, allow it for your browser in the Settings app.";
}
