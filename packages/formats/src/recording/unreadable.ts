import { type Phrase, phrase, SensoctoError } from "@sensocto/protocol";

/** Remedies that apply to several formats. */
export const UNPACK = phrase`Unpack it, and import the files that you need.`;
export const EXPORT = phrase`Export it as EDF or CSV from the application that created it.`;

/**
 * Creates the error for an unreadable file.
 *
 * @param received the problem that was found, with its location
 * @param remedy a sentence that explains how the user can fix it
 */
export function unreadable(file: string, received: Phrase, remedy?: Phrase): SensoctoError {
	return new SensoctoError("unreadable_file", { file, received, ...(remedy !== undefined && { remedy }) });
}

/** Returns whether an error reports an unreadable file. */
export function isUnreadable(error: unknown): error is SensoctoError {
	return error instanceof SensoctoError && error.code === "unreadable_file";
}

/** Creates the error for a file that needs an option to be read. `needs` is the option's field name in a request. */
export function needsOption(
	needs: "rate" | "date_order" | "decimal" | "recipe" | "time_unit" | "zone",
	file: string,
	received: Phrase,
	remedy: Phrase,
): SensoctoError {
	return new SensoctoError("unreadable_file", { file, received, remedy, needs });
}
