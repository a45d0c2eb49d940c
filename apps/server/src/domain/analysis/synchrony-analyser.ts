import type { ExportedSignal } from "@sensocto/formats";
import { HOUR_MS, phrase, SensoctoError, SYNCHRONY_LIMITS, type SynchronyKind } from "@sensocto/protocol";
import type { StoredSynchrony } from "@sensocto/protocol/schemas";
import { preferCorrected } from "@sensocto/results";
import type { SessionPart } from "@sensocto/signals";
import type { Work } from "../../infrastructure/heavy-work.ts";
import type { Identity } from "../../policy/identity.ts";
import { type SignalInfo, servePages } from "../exports/signal-pages.ts";
import { openExcerpts } from "../reading/excerpt.ts";
import type { TimeRange } from "../reading/signal.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import { COMPARED_TYPES } from "../synchrony/phase-input.ts";
import { neededRange, synchronyThreads } from "./stored-synchrony.ts";

/** Maximum length of a range, and of the range times the number of sensors. The CPU time grows with the latter. */
const MAX_HOURS = 24;
const MAX_SENSOR_HOURS = 100;

/** The group and the time range to analyse. */
export interface SynchronyRequest {
	readonly kind: SynchronyKind;
	readonly sensorIds: readonly string[];
	/** In server time, because each device has its own clock. */
	readonly range: TimeRange;
	/** Time between two points, in ms. Default: 5 s. */
	readonly stepMs?: number | undefined;
	/** The parts of a session that is tested as a whole, in server time. */
	readonly parts?: readonly SessionPart[];
	/** The clock offsets of that time in ms, by sensor id. Default: each sensor's periods. */
	readonly clockOffsets?: ReadonlyMap<string, number>;
}

/** Computes the synchrony of stored signals, for callers who may export them. */
export class SynchronyAnalyser {
	readonly #opener: SignalOpener;

	constructor(opener: SignalOpener) {
		this.#opener = opener;
	}

	/**
	 * Returns the group's index and its significance over time. A sensor without a suitable signal is listed, but not
	 * compared. A sensor whose history the caller may not read is an error.
	 *
	 * @throws SensoctoError `cannot_analyse`, `too_many_analyses`, and the errors of {@link openExcerpts}
	 */
	async analyse(
		who: Identity,
		{ clockOffsets, kind, parts, range, sensorIds, stepMs }: SynchronyRequest,
		work: Work,
	): Promise<StoredSynchrony> {
		const count = new Set(sensorIds).size;
		if (count > SYNCHRONY_LIMITS.members)
			throw new SensoctoError("cannot_analyse", {
				received: phrase`The group has more than ${SYNCHRONY_LIMITS.members} sensors`,
			});
		const hours = Math.min(MAX_HOURS, Math.floor(MAX_SENSOR_HOURS / count));
		if (range.to - range.from > hours * HOUR_MS)
			throw new SensoctoError("cannot_analyse", {
				received: phrase`The synchrony of ${count} sensors can cover at most ${hours} hours`,
			});
		return synchronyThreads.withThread({ work }, async (run) => {
			const members = new Map<string, { sensorId: string; signal: ExportedSignal | undefined }>();
			for (const requestedId of new Set(sensorIds)) {
				const all = await openExcerpts(this.#opener, who, requestedId, neededRange(range), {
					clock: "server",
					clockOffsets,
					work,
				});
				const signals = kind === "respiration" ? all : await preferCorrected(all);
				const suitable = signals.filter(({ attributeType }) => attributeType === COMPARED_TYPES[kind]);
				const corrected =
					signals === all ? undefined : signals.find(({ corrections }) => corrections?.length);
				const signal =
					suitable.find(({ provenance }) => provenance !== "derived") ?? suitable[0] ?? corrected;
				// Two ids can resolve to the same sensor, which would be in sync with itself.
				members.set(signal?.sensorId ?? requestedId, { sensorId: requestedId, signal });
			}
			const [infos, calls] = servePages([...members.values()].flatMap(({ signal }) => signal ?? []));
			const group = Array.from(members.values(), ({ sensorId, signal }): [string, SignalInfo | undefined] => [
				sensorId,
				signal && infos.shift(),
			]);
			return run({ kind, group, range, stepMs, parts }, calls);
		});
	}
}
