import { BACKPRESSURE } from "@sensocto/protocol";
import type { BenchContext, Result } from "./benchmark.ts";
import { ecgWireBytes } from "./load/ecg-wire.ts";
import { SensoctoServer } from "./sensocto-server.ts";
import { significant } from "./statistics.ts";

export const name = "wire-ecg";
export const description =
	"Bytes per second, including WebSocket headers, to send one 250 Hz ECG with 1 µV resolution to one viewer that displays or focuses it. Compares binary frames with plain and deflated JSON rows";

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
		};
	} finally {
		await server.stop();
	}
}
