import type { BenchContext, Result } from "./benchmark.ts";
import { fullUplink } from "./overload/full-uplink.ts";
import { type Overload, saturatedCpu } from "./overload/saturated-cpu.ts";

export const name = "overload";
export const description =
	"Measures the age of focused and background values under two kinds of overload. Full uplink: 12 sensors (a waveform at 250 Hz and a number at 5 Hz) and 8 viewers that each show all of them and focus on one waveform. They need about 3 Mbit/s, and share a link of 1.25 Mbit/s to a server with UPLINK_MBIT=1. The cases are all adaptive modules on, each one off, and all off. Saturated CPU: this version and the previous release run at the same time, each with 120 and then 60 % of the CPU time that the previous release needs with the modules off. The load is 240 accelerometers at 50 Hz with 120 viewers that each show 12 and focus on one, or 300 ECGs at 125 Hz, half of them unwatched, with 100 viewers that each show 20, a third with a focus. All use the JavaScript client; a third of the devices number their batches, and the viewers acknowledge. The limit applies to the main thread, or to all threads as in a container. Fails unless every sample is stored or counted as dropped";

const OVERLOADS: readonly Overload[] = [
	{ name: "motion", mix: "motion", threads: "main" },
	{ name: "ECG", mix: "ECG", threads: "main" },
	{ name: "ECG in a container", mix: "ECG", threads: "all" },
];

/** `OVERLOAD_ONLY` selects "uplink" or one of the {@link OVERLOADS}. */
const isChosen = (part: string): boolean => (process.env.OVERLOAD_ONLY ?? part) === part;

async function saturatedCpus(context: BenchContext): Promise<Result["metrics"]> {
	const metrics: Result["metrics"] = {};
	for (const overload of OVERLOADS)
		if (isChosen(overload.name)) Object.assign(metrics, (await saturatedCpu(context, overload)).metrics);
	return metrics;
}

export async function run(context: BenchContext): Promise<Result> {
	// The uplink's load takes little CPU time, so it runs beside the others.
	const [uplink, cpu] = await Promise.all([
		isChosen("uplink") ? fullUplink(context) : undefined,
		saturatedCpus(context),
	]);
	const notes = [
		"The CPU limit does not apply to the database.",
		"After a minute's warm-up, the need is measured for 15 s. The limit of 120 % then lasts 30 s, and that of 60 % lasts 150 s. A range is that of equal intervals in this one run.",
		...(uplink?.notes ?? []),
	];
	return { metrics: { ...uplink?.metrics, ...cpu }, notes };
}
