import type { BenchContext, Result } from "./benchmark.ts";
import { fullUplink } from "./overload/full-uplink.ts";
import { saturatedCpu } from "./overload/saturated-cpu.ts";

export const name = "overload";
export const description =
	"Measures the age of focused and background values under two kinds of overload. Full uplink: 12 sensors (a waveform at 250 Hz and a number at 5 Hz) and 8 viewers that each show all of them and focus on one waveform. They need about 3 Mbit/s, and share a link of 1.25 Mbit/s to a server with UPLINK_MBIT=1. The cases are all adaptive modules on, each one off, and all off. Saturated CPU: 240 accelerometers at 50 Hz and 120 viewers that each show 12 and focus on one, on a server with 120, 80 and 60 % of the CPU time that this load needs. The cases are all modules on, the load monitor alone, and neither";

export async function run(context: BenchContext): Promise<Result> {
	const [uplink, cpu] = [await fullUplink(context), await saturatedCpu(context)];
	return {
		metrics: { ...uplink.metrics, ...cpu.metrics },
		notes: [uplink, cpu].flatMap(({ notes = [] }) => notes),
	};
}
