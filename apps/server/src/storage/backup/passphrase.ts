import { isUtf8 } from "node:buffer";
import { readFile } from "node:fs/promises";
import { buffer } from "node:stream/consumers";

const BYTE_ORDER_MARK = "\uFEFF";
const EMPTY = "The first line of the passphrase file is empty.";

/**
 * Reads the first line of a file, or of standard input for `-`. An argument would be visible to other users.
 * @param warn receives a message if the file's encoding has to be guessed
 */
export async function readPassphrase(
	file: string | undefined,
	warn: (message: string) => void,
): Promise<string | undefined> {
	if (file === undefined) return undefined;
	const bytes = await readBytes(file);
	const encoding = encodingOf(bytes);
	const passphrase = firstLine(new TextDecoder(encoding).decode(bytes));
	if (passphrase === "") throw new Error(EMPTY);
	if (encoding === "windows-1252")
		warn("The passphrase file is not in UTF-8 or UTF-16, and was read as Windows-1252. Save it as UTF-8.");
	return passphrase;
}

/**
 * Returns the passphrases to try on a backup, the likeliest first.
 *
 * Old backups were encrypted with the file read as UTF-8, with its byte order mark. The list has that reading of this file, and of
 * every file that a Windows editor makes from the same text, because the original file may be lost.
 */
export async function readPassphraseCandidates(file: string | undefined): Promise<string[] | undefined> {
	if (file === undefined) return undefined;
	const bytes = await readBytes(file);
	const typed = firstLine(new TextDecoder(encodingOf(bytes)).decode(bytes));
	const files = typed === "" ? [bytes] : [bytes, ...windowsFiles(typed)];
	const candidates = new Set([typed, ...files.map((content) => firstLine(content.toString("utf8")))]);
	candidates.delete("");
	if (candidates.size === 0) throw new Error(EMPTY);
	return [...candidates];
}

function readBytes(file: string): Promise<Buffer> {
	return file === "-" ? buffer(process.stdin) : readFile(file);
}

function firstLine(text: string): string {
	return text.split(/\r?\n/)[0]!;
}

/** Nobody types a null character, so one at the start shows UTF-16 without a byte order mark. */
function encodingOf(bytes: Buffer): "utf-8" | "utf-16le" | "utf-16be" | "windows-1252" {
	const [first, second] = bytes;
	if ((first === 0xff && second === 0xfe) || second === 0) return "utf-16le";
	if ((first === 0xfe && second === 0xff) || first === 0) return "utf-16be";
	return isUtf8(bytes) ? "utf-8" : "windows-1252";
}

/** Returns the text in the encodings of Notepad and PowerShell. In UTF-16, the line ending affects the old reading. */
function windowsFiles(text: string): Buffer[] {
	const marked = BYTE_ORDER_MARK + text;
	const littleEndian = ["\r\n", "", "\n"].map((ending) => Buffer.from(marked + ending, "utf16le"));
	const bigEndian = littleEndian.map((content) => Buffer.from(content).swap16());
	return [Buffer.from(marked), ...littleEndian, inWindows1252(text), ...bigEndian];
}

/** Replaces a character that the code page lacks with a question mark, as Windows does. */
function inWindows1252(text: string): Buffer {
	const characters = new TextDecoder("windows-1252").decode(
		Uint8Array.from({ length: 256 }, (_, byte) => byte),
	);
	const bytes = [...text].map((character) =>
		characters.indexOf(characters.includes(character) ? character : "?"),
	);
	return Buffer.from(bytes);
}
