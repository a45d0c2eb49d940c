import type { ClientClock } from "@sensocto/client";
import { attributeType, type JsonValue, ListenerSet, normalise } from "@sensocto/protocol";
import {
	type BodySource,
	QUALITY_ATTRIBUTES,
	QUALITY_PERCENT,
	REASON_ATTRIBUTES,
} from "../../stores/source-quality.ts";
import { StreamBuffer } from "../../stores/streams/stream-buffer.ts";
import {
	type Condition,
	QualityMonitor,
	type SourceState,
	stateUnder,
	stoppedState,
} from "./quality/quality-monitor.ts";
import { DESCRIPTIONS, type SharedAttribute } from "./sharing/shared-attributes.ts";
import type { SampleClock } from "./sources/sample-clock.ts";
import { type SignalSource, SourceError, type SourceOutput } from "./sources/signal-source.ts";

/** Ids of the signal sources. */
export type SourceId =
	"motion" | "attitude" | "breath" | "pulse" | "belt" | "position" | "loudness" | "battery" | "feedback";

/** All sources, with the reason for each one that is unavailable. */
export type Sources = Readonly<Record<SourceId, SignalSource | { readonly missing: string }>>;

/** A source's state for display. */
export interface SourceView extends SourceState {
	readonly phase: "off" | "starting" | "on";
	readonly isShared: boolean;
	/** Whether the source has released its sensor until it is started again. */
	readonly isSuspended: boolean;
	/** Why the source failed to start. */
	readonly problem: string;
	/** Why the source is unsupported on this device. */
	readonly missing: string;
	/** The latest samples of each measured attribute. */
	readonly buffers: readonly StreamBuffer[];
}

/** Receiver of shared samples. */
export interface ShareTarget {
	add(attributes: readonly SharedAttribute[]): void;
	remove(attributes: readonly SharedAttribute[]): void;
	declareRate(attribute: SharedAttribute, rateHz: number): void;
	record(attribute: string, payload: JsonValue, timeMs: number): void;
	/** Sends the samples so far without waiting for more. */
	flush(): void;
	stop(): unknown;
}

/** A source from its start until it is turned off. */
interface Run {
	/** Undefined while the source is starting or suspended. */
	stop: (() => void) | undefined;
	/** The output of the source's current start. Earlier ones are ignored. */
	output: SourceOutput | undefined;
	/** Why the source has released its sensor. */
	suspension: "interrupted" | "forgotten" | "ended" | undefined;
	monitor: QualityMonitor;
}

const OFF = {
	phase: "off",
	isShared: false,
	isSuspended: false,
	quality: "none",
	note: "",
	reason: undefined,
	buffers: [],
} as const;

/** Interval between checks of a body source's state, in ms. */
const CHECK_MS = 250;

/** The quality is sent once per second. */
const CHECKS_PER_SAMPLE = 1_000 / CHECK_MS;

const isBodySource = (id: SourceId): id is BodySource => id in QUALITY_ATTRIBUTES;

/**
 * Manages this device's signal sources and which of them are shared.
 *
 * 1. A source is local at first. Its samples leave the device only after {@link share} is called for that source.
 * 2. {@link stop} immediately stops all sharing and measuring.
 * 3. Each source has one state. The quality of a body source and its reason are shared along with its samples.
 * 4. Sources measure on the device's clock. Their times are converted to server time here, and nowhere else.
 * 5. A suspended source stays shared, so that its reason and the samples from an outage still reach the room.
 */
export class Sensing {
	/** Called with each sample of a body source and its age in ms, whether it is shared or not. */
	readonly bodySamples = new ListenerSet<[attribute: SharedAttribute, payload: JsonValue, ageMs: number]>();
	readonly #sources: Sources;
	readonly #target: ShareTarget;
	readonly #changed: () => void;
	readonly #clock: ClientClock;
	readonly #time: Pick<SampleClock, "now" | "toServer">;
	readonly #views = new Map<SourceId, SourceView>();
	readonly #runs = new Map<SourceId, Run>();
	readonly #conditions = new Set<Condition>();
	/** Whether a session is running in the room with which the pulse is shared. */
	#hasSession = false;
	/** Sample count per buffer. */
	readonly #counts = new WeakMap<StreamBuffer, number>();

	constructor(
		sources: Sources,
		target: ShareTarget,
		changed: () => void,
		clock: ClientClock,
		time: Pick<SampleClock, "now" | "toServer">,
	) {
		this.#sources = sources;
		this.#target = target;
		this.#changed = changed;
		this.#clock = clock;
		this.#time = time;
		for (const [id, source] of Object.entries(sources) as [SourceId, Sources[SourceId]][])
			this.#views.set(id, { ...OFF, problem: "", missing: "missing" in source ? source.missing : "" });
	}

	/** Returns a source's current state. Each change produces a new object. */
	view(id: SourceId): SourceView {
		return this.#views.get(id)!;
	}

	/** Starts measuring without sharing, or resumes a suspended source. */
	async start(id: SourceId): Promise<void> {
		const source = this.#sources[id];
		if ("missing" in source || this.#runs.get(id)?.output !== undefined) return;
		const run = this.#runs.get(id) ?? this.#addRun(id);
		const { suspension } = run;
		const output = this.#outputOf(id, run);
		run.output = output;
		run.suspension = undefined;
		run.monitor = new QualityMonitor();
		try {
			const stop = await source.start(output);
			if (run.output !== output) return stop();
			run.stop = stop;
			this.#set(id, { phase: "on", isSuspended: false, problem: "" });
		} catch (error) {
			if (run.output !== output) return;
			const isExpected = error instanceof SourceError;
			const problem = isExpected ? error.message : `Could not start: ${String(error)}`;
			if (suspension === undefined) this.end(id);
			else this.#suspend(id, run, suspension === "ended" ? "interrupted" : suspension);
			this.#set(id, { problem });
		}
	}

	/** Stops measuring and sharing one source. */
	end(id: SourceId): void {
		this.unshare(id);
		const run = this.#runs.get(id);
		if (run === undefined) return;
		this.#runs.delete(id);
		release(run);
		this.#set(id, { ...OFF, problem: "" });
	}

	/** Starts sharing a running source. */
	share(id: SourceId): void {
		const { buffers, isShared, phase } = this.view(id);
		if (isShared || phase !== "on") return;
		this.#target.add(attributesOf(buffers));
		this.#set(id, { isShared: true });
	}

	/** Stops sharing a source. It keeps measuring locally. */
	unshare(id: SourceId): void {
		const { buffers, isShared } = this.view(id);
		if (!isShared) return;
		this.#target.remove(attributesOf(buffers));
		if (id === "pulse") this.#hasSession = false;
		this.#set(id, { isShared: false });
	}

	/** Sets whether a circumstance applies to this device. */
	setCondition(condition: Condition, applies: boolean): void {
		if (applies === this.#conditions.has(condition)) return;
		if (applies) this.#conditions.add(condition);
		else this.#conditions.delete(condition);
		if (condition !== "hidden") return;
		// A phone freezes a hidden page before the next check.
		for (const [id, run] of this.#runs) if (isBodySource(id)) this.#check(id, run, true);
		this.#target.flush();
	}

	/** Turns a shared camera and its light off when the room's session ends, and on again when the next one starts. */
	followSession(isRunning: boolean): void {
		const run = this.#runs.get("pulse");
		if (run === undefined || !this.view("pulse").isShared || isRunning === this.#hasSession) return;
		this.#hasSession = isRunning;
		if (!isRunning) this.#suspend("pulse", run, "ended");
		else if (run.suspension === "ended") void this.start("pulse");
	}

	/** Inverts a source's signal. */
	turn(id: SourceId): void {
		const source = this.#sources[id];
		if ("turn" in source) source.turn?.();
	}

	/** Stops all sharing and measuring. */
	stop(): void {
		this.#target.stop();
		this.#hasSession = false;
		for (const id of this.#views.keys()) {
			this.#set(id, { isShared: false });
			this.end(id);
		}
	}

	#addRun(id: SourceId): Run {
		const run: Run = {
			stop: undefined,
			output: undefined,
			suspension: undefined,
			monitor: new QualityMonitor(),
		};
		this.#runs.set(id, run);
		this.#set(id, { phase: "starting", problem: "", note: "", buffers: [] });
		if (isBodySource(id)) this.#watch(id, run, 0);
		return run;
	}

	#suspend(id: SourceId, run: Run, reason: NonNullable<Run["suspension"]>): void {
		release(run);
		run.suspension = reason;
		this.#set(id, { ...stateUnder(this.#conditions, stoppedState(reason)), phase: "on", isSuspended: true });
	}

	/** Returns the output for one start of a source. It ignores calls after that source has stopped. */
	#outputOf(id: SourceId, run: Run): SourceOutput {
		const isCurrent = (): boolean => run.output === output;
		const output: SourceOutput = {
			note: (note, quality = note === "" ? "good" : "none", reason = undefined, batchMs = 0) => {
				if (!isCurrent()) return;
				if (isBodySource(id)) run.monitor.report({ note, quality, reason }, this.#clock.now(), batchMs);
				else this.#set(id, { note, quality });
			},
			interrupt: (cause) => isCurrent() && this.#suspend(id, run, cause ?? "interrupted"),
			declareRate: (attribute, rateHz) => isCurrent() && this.#target.declareRate(attribute, rateHz),
			record: (attribute, payload, timeMs) => {
				if (!isCurrent()) return;
				if (isBodySource(id)) run.monitor.sampled(this.#clock.now());
				else if (this.view(id).quality === "none") this.#set(id, { quality: "good" });
				this.#take(id, attribute, payload, this.#time.toServer(timeMs));
			},
		};
		return output;
	}

	/** Checks a body source regularly until its run ends. */
	#watch(id: BodySource, run: Run, checks: number): void {
		this.#clock.setTimeout(() => {
			if (this.#runs.get(id) !== run) return;
			this.#watch(id, run, checks + 1);
			this.#check(id, run, checks % CHECKS_PER_SAMPLE === 0);
		}, CHECK_MS);
	}

	/** Shows a body source's state, and optionally records it. */
	#check(id: BodySource, run: Run, isRecorded: boolean): void {
		const measured = run.suspension ? stoppedState(run.suspension) : run.monitor.read(this.#clock.now());
		this.#set(id, stateUnder(this.#conditions, measured));
		if (!isRecorded) return;
		const timeMs = this.#time.toServer(this.#time.now());
		// The room cannot receive "offline" or "paused" while they apply. It needs "hidden" before the samples stop.
		const isHidden =
			this.#conditions.has("hidden") && [undefined, "slow", "rate_only"].includes(measured.reason);
		const reason = isHidden ? "hidden" : measured.reason;
		if (reason !== undefined) this.#take(id, REASON_ATTRIBUTES[id], { reason }, timeMs);
		this.#take(id, QUALITY_ATTRIBUTES[id], QUALITY_PERCENT[measured.quality], timeMs);
	}

	/** @param timeMs server time */
	#take(id: SourceId, attribute: string, payload: JsonValue, timeMs: number): void {
		const { buffers, isShared } = this.view(id);
		let buffer = buffers.find(({ attributeId }) => attributeId === attribute);
		if (buffer === undefined) {
			buffer = new StreamBuffer(
				"",
				attribute,
				attributeType(DESCRIPTIONS[attribute as SharedAttribute].attribute_type),
			);
			this.#set(id, { buffers: [...buffers, buffer] });
			if (isShared) this.#target.add([attribute as SharedAttribute]);
		}
		const sample = normalise(buffer.type, payload);
		if (typeof sample === "number" || sample instanceof Float64Array) {
			const v = typeof sample === "number" ? [sample] : sample;
			const seq = this.#counts.get(buffer) ?? 0;
			this.#counts.set(buffer, seq + 1);
			buffer.append({ seq, t0: timeMs, dt: [0], v }, false);
		}
		if (isShared) this.#target.record(attribute, payload, timeMs);
		if (!isBodySource(id)) return;
		const ageMs = this.#time.toServer(this.#time.now()) - timeMs;
		this.bodySamples.emit(attribute as SharedAttribute, payload, ageMs);
	}

	#set(id: SourceId, change: Partial<SourceView>): void {
		const before = this.view(id);
		const isSame = Object.entries(change).every(([key, value]) => before[key as keyof SourceView] === value);
		if (isSame) return;
		this.#views.set(id, { ...before, ...change });
		this.#changed();
	}
}

/** Stops a run's source, which releases its sensor. */
function release(run: Run): void {
	run.output = undefined;
	run.stop?.();
	run.stop = undefined;
}

const attributesOf = (buffers: readonly StreamBuffer[]): SharedAttribute[] =>
	buffers.map(({ attributeId }) => attributeId as SharedAttribute);
