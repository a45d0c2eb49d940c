import { type ClockName, phrase, SensoctoError } from "@sensocto/protocol";
import { preferCorrected } from "@sensocto/results";
import type { Waveform } from "@sensocto/signals";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { Identity } from "../../policy/identity.ts";
import { servePages } from "../exports/signal-pages.ts";
import { openExcerpts } from "../reading/excerpt.ts";
import type { TimeRange } from "../reading/signal.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import { type HrvJob, type HrvResult, hrvThreads } from "./hrv-thread.ts";

/** Long pages save time, because the query for each also reads the preceding minute. */
const PAGE_SAMPLES = 250_000;

/** What to analyse. */
export interface HrvRequest extends HrvJob {
	readonly sensorId: string;
	/** Default: a corrected signal, or else the sensor's ECG, or else its beat-to-beat intervals, or else its pulse wave. */
	readonly attributeId: string | undefined;
	readonly range: TimeRange;
	/** The clock of the range and of the beats. */
	readonly clock: ClockName;
}

/** The analysis of one attribute. From a pulse wave (`ppg`), the result is pulse rate variability. */
type SensorHrv = HrvResult & {
	readonly attribute_id: string;
	readonly corrections: number;
	readonly source: Waveform | "rr";
};

/** Computes heart rate variability from stored signals, for callers who may export them. */
export class HrvAnalyser {
	readonly #opener: SignalOpener;

	constructor(opener: SignalOpener) {
		this.#opener = opener;
	}

	/** @throws SensoctoError `cannot_analyse`, `too_many_analyses`, and the errors of {@link openExcerpts} */
	analyse(who: Identity, request: HrvRequest, work: Work): Promise<SensorHrv> {
		return hrvThreads.withThread({ work }, async (run) => {
			const { attributeId, clock, range, sensorId, ...job } = request;
			const attributeIds = attributeId === undefined ? undefined : [attributeId];
			const all = await openExcerpts(this.#opener, who, sensorId, range, {
				attributeIds,
				clock,
				work,
				pageSamples: PAGE_SAMPLES,
			});
			const signals = await preferCorrected(all);
			const ofType = (type: string) => signals.find(({ attributeType }) => attributeType === type);
			const signal = ofType("ecg") ?? ofType("rr") ?? ofType("ppg");
			if (signal === undefined)
				throw new SensoctoError("cannot_analyse", {
					received: phrase`The selection has no ECG, pulse wave or beat-to-beat intervals`,
				});
			const [[info], calls] = servePages([signal]);
			const source = signal.attributeType as SensorHrv["source"];
			return {
				attribute_id: signal.attributeId,
				source,
				corrections: signal.corrections?.length ?? 0,
				...(await run({ info: info!, ...job }, calls)),
			};
		});
	}
}
