import type { AlertFigures } from "@sensocto/protocol";
import { isGap, type NoveltyMethodName, REFRACTORY_MS, type StreamNovelty } from "@sensocto/signals";
import type { Scope, Worker } from "@sensocto/supervision";
import { type BioContext, decisionRecorder, type RecordDecision } from "./bio-context.ts";
import { LearnedStates } from "./learned-states.ts";
import { NoveltyBank, type WatchedCause } from "./novelty/novelty-bank.ts";
import { describeNovelty } from "./novelty/novelty-description.ts";
import {
	implausibleDetails,
	quantityDetails,
	shiftDetails,
	spikeDetails,
} from "./novelty/novelty-details.ts";
import type { NoveltyStream } from "./novelty/novelty-stream.ts";
import type { NoveltyAlarm } from "./wires.ts";

const MODULE = "NoveltyDetector";

/**
 * How long an alarm raises attention, in ms: the minimum, the extra per standard deviation over the threshold, the
 * maximum.
 */
const HOLD = { base: 10_000, perDeviation: 5_000, longest: 60_000 };

/** Shorter silences are never reported, because they are normal on networks. In ms. */
const MIN_GAP_MS = 5_000;

export interface NoveltyOptions {
	/** The outlier detection method. `welford` uses the plain running mean and deviation. */
	readonly detector?: NoveltyMethodName;
}

/**
 * Detects anomalies in sensor streams and requests attention for them (modelled on the locus coeruleus).
 *
 * Invariants:
 * 1. The detector never reads sensor data itself. The code that reads the streams calls {@link NoveltyDetector.step}.
 * 2. An attribute and those derived from it raise at most one value alarm per 30 s, and fewer if the anomaly repeats. A
 *    sensor raises at most one silence alarm per 30 s.
 * 3. A flat line, a run of implausible values and a silence are each reported once, at their start, and less often if
 *    they repeat. A stream that has never been plausible is reported once and gets no attention.
 * 4. In shadow mode, alarms are logged but not sent. When off, the detector does not learn either.
 */
export class NoveltyDetector implements Worker {
	readonly #context: BioContext;
	readonly #record: RecordDecision;
	readonly #bank: NoveltyBank;
	readonly #learned: LearnedStates;
	#send: (alarm: NoveltyAlarm) => void = () => {};

	constructor(context: BioContext, options: NoveltyOptions = {}) {
		this.#context = context;
		this.#record = decisionRecorder(context, MODULE);
		const bank = new NoveltyBank(options.detector ?? "robust");
		this.#bank = bank;
		this.#learned = new LearnedStates({
			states: context.states,
			retries: context.retries,
			module: MODULE,
			collect: () => bank.snapshots(),
			restore: (sensorId, state) => bank.remember(sensorId, state),
			problem: (reason) => this.#record("learned state", 0, reason),
		});
	}

	/** Number of monitored streams. */
	get streams(): number {
		return this.#bank.size;
	}

	start(scope: Scope): void {
		this.#send = this.#context.wires.novelty.produceIn(scope, MODULE);
		this.#learned.start(scope);
	}

	async stop(): Promise<void> {
		await this.#learned.stop();
	}

	/**
	 * Processes one value of a stream.
	 *
	 * @param timeMs device time of the value in ms.
	 * @param typicalMs typical interval between values in ms.
	 */
	step(stream: NoveltyStream, timeMs: number, value: number, typicalMs: number): void {
		if (this.#context.modes.of(MODULE) === "off") return;
		const now = this.#context.clock.now();
		const { attribute, detector, sensor } = this.#bank.watched(stream, now);
		sensor.changed = true;
		attribute.silences.ends(now);
		const verdict = detector.step(timeMs, value, typicalMs);
		switch (verdict) {
			case "none":
				return;
			case "spike":
			case "shift":
				this.#handleOutlier(stream, attribute.cause, detector, verdict, value);
				return;
			case "flat line": {
				if (!attribute.cause.flatLines.shouldReport(now, 1)) return;
				const { flatLine } = detector;
				const times = { lasted_ms: flatLine!.runMs(timeMs), usual_ms: flatLine!.typicalMs };
				this.#alarm(stream, verdict, value, { ...quantityDetails(stream), value, ...times });
				return;
			}
			case "implausible":
				if (!attribute.cause.implausible.shouldReport(now, 1)) return;
				this.#alarm(stream, verdict, value, implausibleDetails(stream, value, stream.plausible!));
				return;
			case "never plausible": {
				const figures = implausibleDetails(stream, value, stream.plausible!);
				this.#alarm(stream, "implausible", value, { ...figures, always: true }, { holdMs: 0 });
				return;
			}
			default:
				verdict satisfies never;
		}
	}

	/**
	 * Processes a silence of an attribute. Called repeatedly while the silence lasts.
	 *
	 * @param typicalMs typical interval between values in ms.
	 * @param windowMs how long the device may buffer a value, in ms.
	 */
	silence(stream: NoveltyStream, silentMs: number, typicalMs: number, windowMs: number): void {
		if (silentMs <= MIN_GAP_MS || !isGap(silentMs, Math.max(typicalMs, windowMs))) return;
		if (this.#context.modes.of(MODULE) === "off") return;
		const now = this.#context.clock.now();
		const sensor = this.#bank.sensor(stream.sensorId, now);
		const attribute = this.#bank.attribute(sensor, stream);
		if (!attribute.silences.lasts(silentMs, now)) return;
		if (now - sensor.silenceReportedAt <= REFRACTORY_MS) return;
		sensor.silenceReportedAt = now;
		const times = { lasted_ms: silentMs, usual_ms: typicalMs };
		this.#alarm(stream, "gap", Number.NaN, { ...quantityDetails(stream), ...times });
	}

	/** Discards a sensor's baselines, including the stored ones. */
	forget(sensorId: string): void {
		this.#bank.forget(sensorId);
		void this.#learned.delete(sensorId);
	}

	/** Records in the decision log that a stream cannot be monitored. */
	recordUnmonitored(sensorId: string, attributeId: string, reason: string): void {
		this.#record(`${attributeId} left out`, 0, reason, sensorId);
	}

	#handleOutlier(
		stream: NoveltyStream,
		cause: WatchedCause,
		detector: StreamNovelty,
		kind: "spike" | "shift",
		value: number,
	): void {
		const now = this.#context.clock.now();
		if (now - cause.alarmedAt <= REFRACTORY_MS) return;
		const method = detector.method!;
		const habituation = kind === "spike" ? cause.spikes : cause.shifts;
		if (!habituation.shouldReport(now, method.score)) return;
		cause.alarmedAt = now;
		const excess = Math.max(0, method.score - method.threshold);
		const baseline = method.usual();
		const figures = kind === "spike" ? spikeDetails(stream, value, baseline) : shiftDetails(stream, baseline);
		this.#alarm(stream, kind, value, figures, {
			score: method.score,
			holdMs: Math.min(HOLD.longest, HOLD.base + HOLD.perDeviation * excess),
		});
	}

	#alarm(
		stream: NoveltyStream,
		kind: NoveltyAlarm["kind"],
		value: number,
		figures: AlertFigures,
		{ holdMs = HOLD.base, score = 0 } = {},
	): void {
		const { attributeId, sensorId } = stream;
		const reason = describeNovelty(kind, figures);
		this.#record(`${attributeId} ${kind}`, score, reason, sensorId);
		if (this.#context.modes.of(MODULE) === "shadow") return;
		const at = this.#context.clock.now();
		this.#send({ at, sensorId, attributeId, kind, score, value, holdMs, reason, figures });
	}
}
