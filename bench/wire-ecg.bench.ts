import { BACKPRESSURE } from "@sensocto/protocol";
import type { BenchContext, Result } from "./benchmark.ts";
import { ecgWireBytes } from "./load/ecg-wire.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { significant } from "./statistics.ts";

export const name = "wire-ecg";
export const description =
	"Bytes per second, including WebSocket headers, to send one 250 Hz ECG with 1 µV resolution to one viewer that displays or focuses it. Compares binary frames with plain and deflated JSON rows";
export const target = "≤ 0.02 × JSON rows, ≤ 500 B/s";

const ROWS_TARGET = 0.02;
const BYTES_TARGET = 500;
/** Fraction of a target that is enough to pass in CI. */
const ACCEPTABLE = 0.6;
const SECONDS = 10;

export async function run({ log, root }: BenchContext): Promise<Result> {
	const server = await SensoctoServer.start(root, { HOST_SENSOR: "false" });
	try {
		const { high, medium } = BACKPRESSURE.levels;
		const seen = await ecgWireBytes(server.port, {
			focus: false,
			seconds: SECONDS,
			windowMs: medium.windowMs,
		});
		const focused = await ecgWireBytes(server.port, {
			focus: true,
			seconds: SECONDS,
			windowMs: high.windowMs,
		});
		for (const bytes of [seen, focused]) log(JSON.stringify(bytes));
		const ofRows = seen.binary / seen.rows;
		const ofDeflated = seen.binary / seen.deflated;
		const bytesPerSecond = (value: number) => ({ value: significant(value, 3), unit: "B/s" });
		const ratio = (value: number) => ({ value: significant(value, 3), unit: "" });
		const reaches = (share: number): boolean =>
			[
				[ofRows, ROWS_TARGET],
				[seen.binary, BYTES_TARGET],
			].every(([value = Number.NaN, target = 0]) => value <= target / share);
		return {
			metrics: {
				binary: bytesPerSecond(seen.binary),
				"JSON rows": bytesPerSecond(seen.rows),
				"deflated rows": bytesPerSecond(seen.deflated),
				"rows deflated per frame": bytesPerSecond(seen.deflatedAlone),
				"ratio to rows": ratio(ofRows),
				"ratio to deflated rows": ratio(ofDeflated),
				"binary, focused": bytesPerSecond(focused.binary),
				"ratio to rows, focused": ratio(focused.binary / focused.rows),
				"ratio to deflated rows, focused": ratio(focused.binary / focused.deflated),
			},
			met: reaches(1),
			acceptable: reaches(ACCEPTABLE),
		};
	} finally {
		await server.stop();
	}
}
