/** Six bytes, or eight as in Zigbee and LoRaWAN, with or without one kind of separator. */
const MAC_ADDRESS = /^[\da-f]{2}([:-]?)[\da-f]{2}(?:(?:\1[\da-f]{2}){4}|(?:\1[\da-f]{2}){6})$/i;

/**
 * Parses a MAC address such as `a4-c1-38-0b-5e-ed` or `A4C1380B5EED`.
 *
 * @returns the address in the form `A4:C1:38:0B:5E:ED`, or undefined if the value is not one
 */
export function readMacAddress(value: unknown): string | undefined {
	if (typeof value !== "string" || !MAC_ADDRESS.test(value.trim())) return undefined;
	return value
		.toUpperCase()
		.match(/[\dA-F]{2}/g)!
		.join(":");
}
