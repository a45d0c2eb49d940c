import { crc32, deflateRawSync } from "node:zlib";

/** Text or bytes. */
export type Part = string | number[] | Uint8Array;

/** File contents by name. */
export type Files = Record<string, Part>;

export const bytes = (...parts: Part[]): Buffer => Buffer.concat(parts.map((part) => Buffer.from(part)));
export const u32 = (...values: number[]): Uint8Array => new Uint8Array(Uint32Array.from(values).buffer);
export const i16 = (...values: number[]): Uint8Array => new Uint8Array(Int16Array.from(values).buffer);
export const f64 = (...values: number[]): Uint8Array => new Uint8Array(Float64Array.from(values).buffer);

/** Returns fields of a fixed width, as in an EDF header. */
export const padded = (width: number, ...fields: unknown[]): string =>
	fields.map((field) => `${field}`.padEnd(width)).join("");

/** Returns an XDF chunk. */
export const chunk = (tag: number, ...parts: Part[]): Buffer =>
	bytes([4], u32(bytes(...parts).length + 2), i16(tag), ...parts);

/** Returns a FIT file with these messages. */
export const fitFile = (...messages: Part[]): Buffer =>
	bytes([12, 16, 0, 0], u32(bytes(...messages).length), ".FIT", ...messages, [0, 0]);

/** Returns a ZIP archive. @param declaredSize a false unpacked size for every entry */
export function zip(files: Files, declaredSize?: number): Buffer {
	const [entries, directory]: [Buffer[], Buffer[]] = [[], []];
	for (const [name, part] of Object.entries(files)) {
		const content = bytes(part);
		const packed = deflateRawSync(content);
		const shared = bytes(
			i16(20, 0x800, 8, 0, 33),
			u32(crc32(content), packed.length, declaredSize ?? content.length),
			i16(bytes(name).length, 0),
		);
		directory.push(
			bytes("PK\x01\x02", i16(20), shared, i16(0, 0, 0), u32(0, bytes(...entries).length), name),
		);
		entries.push(bytes("PK\x03\x04", shared, name, packed));
	}
	const sizes = u32(bytes(...directory).length, bytes(...entries).length);
	return bytes(
		...entries,
		...directory,
		"PK\x05\x06",
		i16(0, 0, entries.length, entries.length),
		sizes,
		i16(0),
	);
}

/** Returns an Excel workbook with the XML of each sheet's rows. Cells with `s="1"` are dates. */
export function workbook(sheets: Record<string, string>, otherParts: Record<string, string> = {}): Buffer {
	const names = Object.keys(sheets);
	const type = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
	return zip({
		...otherParts,
		"xl/workbook.xml": `<workbook xmlns:r="${type}"><sheets>${names.map((name, at) => `<sheet name="${name}" sheetId="${at + 1}" r:id="s${at}"/>`).join("")}</sheets></workbook>`,
		"xl/_rels/workbook.xml.rels": `<Relationships>${names.map((_, at) => `<Relationship Id="s${at}" Type="${type}/worksheet" Target="worksheets/${at}.xml"/>`).join("")}<Relationship Id="styles" Type="${type}/styles" Target="styles.xml"/></Relationships>`,
		"xl/styles.xml": '<styleSheet><cellXfs><xf numFmtId="0"/><xf numFmtId="22"/></cellXfs></styleSheet>',
		...Object.fromEntries(
			names.map((name, at) => [
				`xl/worksheets/${at}.xml`,
				`<worksheet><sheetData>${sheets[name]}</sheetData></worksheet>`,
			]),
		),
	});
}
