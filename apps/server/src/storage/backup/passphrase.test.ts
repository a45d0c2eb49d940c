import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, describe, expect, it, vi } from "vitest";
import { readPassphrase, readPassphraseCandidates } from "./passphrase.ts";

const TYPED = "Grüße für 5 € ";
const folder = mkdtempSync(path.join(tmpdir(), "passphrase-"));
afterAll(() => rmSync(folder, { recursive: true }));

function fileOf(content: Buffer | string): string {
	const file = path.join(folder, "passphrase");
	writeFileSync(file, content);
	return file;
}

const ENCODINGS: Record<string, (text: string) => Buffer> = {
	"UTF-8": (text) => Buffer.from(text),
	"UTF-8 with a byte order mark": (text) => Buffer.from(`\uFEFF${text}`),
	"UTF-16 LE": (text) => Buffer.from(`\uFEFF${text}`, "utf16le"),
	"UTF-16 BE": (text) => Buffer.from(`\uFEFF${text}`, "utf16le").swap16(),
	ANSI: (text) => Buffer.from(text.replace("€", "\x80"), "latin1"),
};

describe.each(Object.entries(ENCODINGS))("a passphrase file in %s", (name, encode) => {
	const contents = ["", "\n", "\r\n", "\r\na note\r\n"].map((ending) => encode(TYPED + ending));

	it("gives the passphrase that was typed, and reports a guess", async () => {
		const warn = vi.fn();
		for (const content of contents) expect(await readPassphrase(fileOf(content), warn)).toBe(TYPED);
		expect(warn).toHaveBeenCalledTimes(name === "ANSI" ? contents.length : 0);
	});

	it("opens the backups of version 1.2, also if the passphrase is typed again", async () => {
		for (const content of contents) {
			const [readBy12] = content.toString("utf8").split(/\r?\n/);
			expect(await readPassphraseCandidates(fileOf(content))).toContain(readBy12);
			expect(await readPassphraseCandidates(fileOf(TYPED))).toContain(readBy12);
		}
	});

	it("is refused for a new backup if its first line is empty", async () => {
		await expect(readPassphrase(fileOf(encode("\r\nsecond")), () => {})).rejects.toThrow("is empty");
	});
});

it("reads UTF-16 without a byte order mark", async () => {
	expect(await readPassphrase(fileOf(Buffer.from(`${TYPED}\r\n`, "utf16le")), () => {})).toBe(TYPED);
});
