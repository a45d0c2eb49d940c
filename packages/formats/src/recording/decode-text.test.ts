import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeText, SAMPLE_BYTES } from "./decode-text.ts";
import { wholeText } from "./text-stream.ts";

const utf8 = (text: string): Buffer => Buffer.from(text);
const utf16 = (text: string): Buffer => Buffer.from(text, "utf16le");
const windows = (text: string): Buffer => Buffer.from(text.replaceAll("€", "\x80"), "latin1");

const ENCODINGS: [name: string, encode: (text: string) => Buffer][] = [
	["UTF-8", utf8],
	["UTF-8 with a byte order mark", (text) => utf8(`\uFEFF${text}`)],
	["UTF-16LE", utf16],
	["UTF-16BE", (text) => utf16(text).swap16()],
	["UTF-16LE with a byte order mark", (text) => utf16(`\uFEFF${text}`)],
	["UTF-16BE with a byte order mark", (text) => utf16(`\uFEFF${text}`).swap16()],
	["Windows-1252", windows],
];

const TEXTS = ["µV", "°C", "Küche", "Größe", "µg/m³", "Café", "ÄÖÜ", "€", "plain"].flatMap((word) => [
	`time,a (${word})\n1,2\n3,4\n`,
	`t;${word}\r\n${"1;2,5\r\n".repeat(300)}`,
	`{"t":21.5,"u":"${word}"}`,
	`21.5 ${word}`,
]);

/** Reads a file whose chunks end at these positions. */
const streamed = (bytes: Buffer, ends: readonly number[] = []): Promise<string> =>
	wholeText({
		name: "a.csv",
		size: bytes.length,
		open: async function* () {
			for (const [index, from] of [0, ...ends].entries()) yield bytes.subarray(from, ends[index]);
		},
	});

describe.each(ENCODINGS)("%s", (_, encode) => {
	it("is decoded in small tables and messages", async () => {
		for (const text of TEXTS) {
			expect(decodeText(encode(text))).toBe(text);
			expect(await streamed(encode(text))).toBe(text);
		}
	});

	it("is decoded wherever the chunks end after the first line, and however late the first umlaut is", async () => {
		const lengths = fc.oneof(fc.nat(20), fc.integer({ min: SAMPLE_BYTES - 40, max: SAMPLE_BYTES }));
		await fc.assert(
			fc.property(
				lengths,
				fc.constantFrom(...TEXTS),
				fc.uniqueArray(fc.nat(60)),
				async (length, end, cuts) => {
					const start = `time,value,note\n${"1".repeat(length)}`;
					const ends = cuts.map((cut) => encode(start).length + cut).sort((a, b) => a - b);
					expect(await streamed(encode(start + end), ends)).toBe(start + end);
				},
			),
			{ numRuns: 40 },
		);
	});
});

it("decodes the short fields of binary files", () => {
	for (const text of ["", "V", "µ", "µV", "°C", "é", "Café"])
		expect([decodeText(utf8(text)), decodeText(windows(text))]).toEqual([text, text]);
});

it("keeps UTF-8 whose valid characters far outnumber its invalid bytes", () => {
	const text = "Küche 21 °C\n".repeat(20);
	expect(decodeText(Buffer.concat([utf8(text), windows("Büro")]))).toBe(`${text}B\uFFFDro`);
});

it("reads a file that was cut within a character", async () => {
	expect(await streamed(utf8("Küche,21 €").subarray(0, -1))).toBe("Küche,21 ");
});

it("rejects a file that changes its encoding or contains zeros", async () => {
	await expect(streamed(Buffer.concat([utf8("Küche\n"), windows("Büro\n")]), [7])).rejects.toThrow(
		"only partly UTF-8",
	);
	await expect(streamed(utf8("time,value\n\0\0\0\0"))).rejects.toThrow("binary data");
});

it("reads UTF-8 with a cut character as UTF-8", () => {
	const bytes = Buffer.concat([utf8('{"temp":"21 °C","note":"'), utf8("😀").subarray(0, 2), utf8('"}')]);
	expect(decodeText(bytes)).toBe('{"temp":"21 °C","note":"\uFFFD"}');
});
