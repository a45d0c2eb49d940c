import { type Annotation, authorLabel } from "@sensocto/protocol";
import { word } from "./word.ts";

/** Returns the label of an annotation's author in the user's language. */
export const authorText = (author: Annotation["author"]): string => authorLabel(author, word);
