import { zstdCompressSync } from "node:zlib";
import { expect, it } from "vitest";
import { unpack } from "./unpack.ts";

it("decodes Windows-1252 in names and values, also before the terminator of a C string", () => {
	for (const end of ["", "\0"])
		expect(unpack(Buffer.from(`{"Größe":"3 \x80"}${end}`, "latin1"))).toBe('{"Größe":"3 €"}');
});

it.each([
	["CBOR without a control character", Buffer.from([0xa1, 0x61, 0x61, 0x20]), "binary data"],
	["16-bit integers", Buffer.from(Int16Array.of(49, 50, 51, 52, 53, 54).buffer), "binary data"],
	["Zstandard", zstdCompressSync("temp=1"), "Zstandard"],
])("does not take %s for text", (_, bytes, description) => {
	expect(() => unpack(bytes)).toThrow(description);
});
