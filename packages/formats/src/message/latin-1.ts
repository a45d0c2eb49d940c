/** Added to each byte that is not valid UTF-8, in a text that has a single-byte encoding. */
export const BYTE_ESCAPE = 0xdc00;

/** Reads the escaped bytes of a text as Latin-1. */
export const restoreLatin1 = (text: string): string =>
	text.replace(/[\uDCA0-\uDCFF]/gu, (each) => String.fromCharCode(each.charCodeAt(0) - BYTE_ESCAPE));
