import type { BenchContext, Result } from "./benchmark.ts";
import { fullUplink } from "./overload/full-uplink.ts";
import { saturatedCpu } from "./overload/saturated-cpu.ts";

export const name = "overload";
export const description =
	"Measures the age of focused and background values under two kinds of overload. Full uplink: 12 sensors (a waveform at 250 Hz and a number at 5 Hz) and 8 viewers that each show all of them and focus on one waveform. They need about 3 Mbit/s, and share a link of 1.25 Mbit/s to a server with UPLINK_MBIT=1. The cases are all adaptive modules on, each one off, and all off. Saturated CPU: a server with 120, 80 and 60 % of the CPU time that its load needs with the modules off. The load is 240 accelerometers at 50 Hz with 120 viewers that each show 12 and focus on one, or 300 ECGs at 125 Hz, half of them unwatched, with 100 viewers that each show 20, a third with a focus. All use the JavaScript client; a third of the devices number their batches, and the viewers acknowledge. The cases are all modules on, all off, and the previous release. Fails unless every sample is stored or counted as dropped";

/** `OVERLOAD_ONLY` selects one of these. */
const PARTS: Readonly<Record<string, (context: BenchContext) => Promise<Result>>> = {
	uplink: fullUplink,
	motion: (context) => saturatedCpu(context, "motion"),
	ECG: (context) => saturatedCpu(context, "ECG"),
};

export async function run(context: BenchContext): Promise<Result> {
	const metrics: Result["metrics"] = {};
	const notes = [
		"The CPU limit applies to the server's main thread, and not to the database.",
		"Each turn lowers the limit of a new server in three steps of 13 s, and measures the last 9 s of each. Where the server cannot keep up, its ages grow with the duration.",
	];
	for (const [part, measure] of Object.entries(PARTS)) {
		if ((process.env.OVERLOAD_ONLY ?? part) !== part) continue;
		const result = await measure(context);
		Object.assign(metrics, result.metrics);
		notes.push(...(result.notes ?? []));
	}
	return { metrics, notes };
}
