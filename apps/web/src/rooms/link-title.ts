/** A title for a pasted link: the name of its file. Empty where it names none, as at YouTube, whose player knows the title. */
export function linkTitle(link: string): string {
	try {
		return decodeURIComponent(/([^/]+)\.\w+$/.exec(new URL(link).pathname)?.[1] ?? "");
	} catch {
		// The server says what is wrong with the link.
		return "";
	}
}
