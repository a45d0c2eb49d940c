import type { Annotation } from "./annotation.ts";

type Author = Annotation["author"];

/** The start of every guest's id. */
export const GUEST_ID_PREFIX = "guest_";

/** The start of the id of a browser peer or a command-line peer. */
export const PEER_ID_PREFIX = "peer:";

/** Maximum number of characters of a marked name, so that the mark stays in view. */
const MAX_MARKED_LENGTH = 60;

/**
 * Marks an annotation's author as external unless the author is a member. A peer chooses its author's id and name
 * freely, except that the home server rejects the id of a member.
 */
export function withMembership<Note extends Pick<Annotation, "author">>(
	note: Note,
	isMember: (id: string) => boolean,
): Note {
	return isMember(note.author.id) ? note : { ...note, author: { ...note.author, is_external: true } };
}

/**
 * Returns an author's name for display or export. A guest, a peer and any other non-member get a mark, as in
 * "Ann (guest)", so that they cannot pass for a host with the same name.
 *
 * @param translate Translates the mark.
 */
export function authorLabel(author: Author, translate = (mark: string): string => mark): string {
	const mark = authorMark(author);
	if (mark === undefined) return author.name;
	// Line breaks, padding and reversed text could separate the name from its mark.
	const name = author.name.replace(/[\s\p{Cc}\p{Bidi_Control}]+/gu, " ").trim();
	if (name.toLowerCase() === mark) return name;
	return `${[...name].slice(0, MAX_MARKED_LENGTH).join("")} (${translate(mark)})`;
}

/** Returns the mark of an author who is a guest, a peer or another non-member. */
export function authorMark({ id, is_external }: Author): string | undefined {
	if (id.startsWith(GUEST_ID_PREFIX)) return "guest";
	if (id.startsWith(PEER_ID_PREFIX)) return "via link";
	return is_external ? "external" : undefined;
}
