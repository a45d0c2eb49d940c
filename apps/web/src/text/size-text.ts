import { numberText } from "./number-text.ts";

/** Formats a number of bytes in kB or MB. */
export function sizeText(bytes: number): string {
	return bytes < 1e6 ? `${numberText(bytes / 1e3, 0)} kB` : `${numberText(bytes / 1e6, 1)} MB`;
}
