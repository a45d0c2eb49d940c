import { word } from "../../text/word.ts";
import { isIos } from "../../ui/is-ios.ts";

/** The `navigator` properties that identify the device type. */
export interface NamedNavigator {
	readonly userAgent: string;
	readonly maxTouchPoints: number;
	readonly userAgentData?: { getHighEntropyValues(hints: string[]): Promise<{ model?: string }> };
}

/** Returns the device's model if the browser reports it, otherwise its type. */
export async function deviceKind(device: NamedNavigator): Promise<string> {
	const model = await device.userAgentData?.getHighEntropyValues(["model"]).then(
		(values) => values.model,
		() => undefined,
	);
	return model || deviceType(device);
}

/** Returns the type of a device, such as "iPhone" or "tablet". */
export function deviceType({ maxTouchPoints, userAgent }: NamedNavigator): string {
	if (userAgent.includes("iPhone")) return "iPhone";
	if (isIos({ maxTouchPoints, userAgent })) return "iPad";
	if (userAgent.includes("Android")) return userAgent.includes("Mobile") ? word("phone") : word("tablet");
	return word("computer");
}

/** Builds a sensor name from the user and the device, e.g. "Ada's iPhone". */
export function sensorName(person: string | undefined, kind: string): string {
	// Preserve brand capitalisation such as "iPhone".
	if (!person) return /^[a-z]+$/.test(kind) ? kind.charAt(0).toUpperCase() + kind.slice(1) : kind;
	const pattern = /s$/i.test(person) ? word("{0}’ {1}") : word("{0}’s {1}");
	return pattern.replace(/\{[01]\}/g, (placeholder) => (placeholder === "{0}" ? person : kind));
}
