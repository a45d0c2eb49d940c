/** Whether the browser runs on an iPhone or iPad. iPads identify themselves as Macs, but Macs have no touch screen. */
export function isIos({
	maxTouchPoints,
	userAgent,
}: Pick<Navigator, "maxTouchPoints" | "userAgent">): boolean {
	return /iPhone|iPad/.test(userAgent) || (userAgent.includes("Macintosh") && maxTouchPoints > 1);
}
