/** A channel of an EDF+ or BDF+ file. */
export interface ParsedChannel {
	readonly label: string;
	readonly prefiltering: string;
	readonly rateHz: number;
	readonly digits: number[];
	readonly values: number[];
}

/** The content of an EDF+ or BDF+ file. Onsets are in s since its first sample. */
export interface ParsedEdf {
	readonly recording: string;
	readonly channels: ParsedChannel[];
	readonly annotations: { readonly onset: number; readonly text: string }[];
}

/** Reads a continuous file by the specification, without the project's reader. */
export function parseEdf(bytes: Buffer): ParsedEdf {
	const text = (at: number, length: number): string => bytes.toString("latin1", at, at + length).trim();
	const count = Number(text(252, 4));
	const width = bytes[0] === 0xff ? 3 : 2;
	const headers = Array.from({ length: count }, (_, index) => {
		const field = (before: number, length: number): string =>
			text(256 + before * count + index * length, length);
		const [min, max, low, high] = [104, 112, 120, 128].map((before) => Number(field(before, 8)));
		return {
			label: field(0, 16),
			prefiltering: field(136, 80),
			samples: Number(field(216, 8)),
			physical: (digit: number): number => min! + ((digit - low!) * (max! - min!)) / (high! - low!),
			parts: [] as Buffer[],
		};
	});
	for (let at = 256 * (count + 1); at < bytes.length;)
		for (const { parts, samples } of headers) {
			parts.push(bytes.subarray(at, at + samples * width));
			at += samples * width;
		}
	const lists = Buffer.concat(headers.pop()!.parts).toString().split("\0").filter(Boolean);
	const firstS = Number.parseFloat(lists[0]!);
	return {
		recording: text(88, 80),
		channels: headers.map(({ label, parts, physical, prefiltering, samples }) => {
			const data = Buffer.concat(parts);
			const digits = Array.from({ length: data.length / width }, (_, k) => data.readIntLE(k * width, width));
			return {
				label,
				prefiltering,
				digits,
				rateHz: samples / Number(text(244, 8)),
				values: digits.map(physical),
			};
		}),
		annotations: lists
			.map((list) => ({ onset: Number.parseFloat(list) - firstS, text: list.split("\x14")[1]! }))
			.filter(({ text }) => text !== ""),
	};
}
