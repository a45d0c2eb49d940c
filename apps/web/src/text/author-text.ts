import { type Annotation, authorLabel, authorMark } from "@sensocto/protocol";
import { word } from "./word.ts";

/** Returns the label of an annotation's author in the user's language. */
export const authorText = (author: Annotation["author"]): string => authorLabel(author, word);

/** Returns an annotation's text for a plot. The author's mark comes first, because a plot shortens long texts. */
export function markedText({ author, data: { text = "" } }: Pick<Annotation, "author" | "data">): string {
	const mark = authorMark(author);
	return mark === undefined || text === "" ? text : `(${word(mark)}) ${text}`;
}
