import { type Phrase, SensoctoError } from "@sensocto/protocol";

/**
 * The refusal of a file.
 *
 * @param received what was found in it, with its place
 * @param remedy what the person can do about it, as a sentence
 */
export function unreadable(file: string, received: Phrase, remedy?: Phrase): SensoctoError {
	return new SensoctoError("unreadable_file", { file, received, ...(remedy !== undefined && { remedy }) });
}

/** The refusal of a file that can be read once an option is given; `needs` is the option's field in a request. */
export function undecided(
	needs: "rate" | "date_order" | "decimal",
	file: string,
	received: Phrase,
	remedy: Phrase,
): SensoctoError {
	return new SensoctoError("unreadable_file", { file, received, remedy, needs });
}
