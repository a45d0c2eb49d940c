import { FormulaError } from "@sensocto/formulas";
import { type AttentionLevel, SensoctoError } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Logger } from "pino";
import { Work } from "../../../infrastructure/heavy-work.ts";
import type { Retries } from "../../../infrastructure/retries.ts";
import type { Identity } from "../../../policy/identity.ts";
import { may, readableRanges } from "../../../policy/may.ts";
import type { AttentionTable } from "../../attention/attention-table.ts";
import { presentOffsets } from "../../reading/clock/present-offsets.ts";
import type { TimeRange } from "../../reading/signal.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { FormulaReader } from "../formula-reader.ts";
import type { FormulaStatuses } from "../formula-statuses.ts";
import type { FormulaStore } from "../formula-store.ts";
import { inputSensorIds, resultRateHz, type SavedFormula } from "../saved-formula.ts";
import type { FormulaBacklogs } from "./formula-backlogs.ts";
import { InputLeases } from "./input-leases.ts";
import type { LiveBudget } from "./live-budget.ts";
import { LiveEvaluation } from "./live-evaluation.ts";
import { LiveResults, type LiveResultsContext } from "./live-results.ts";

/** Time between two reads of the inputs' ring buffers, in ms. */
const STEP_MS: Readonly<Record<AttentionLevel, number>> = { high: 20, medium: 100, low: 500, none: 500 };

/** Interval at which a run checks the rates of its inputs, and starts again after a failure, in ms. */
const CHECK_MS = 10_000;

/** Change of a device's clock offset after which the inputs are aligned again, in ms. */
const MAX_CLOCK_CHANGE_MS = 1_000;

/** Number of a backlog's results that the alarms get at a time. */
const BACKLOG_PAGE = { samples: 50_000 };

/** Dependencies of {@link FormulaRun}. */
export interface FormulaRunContext extends LiveResultsContext {
	readonly attention: AttentionTable;
	readonly backlogs: Pick<FormulaBacklogs, "add" | "take">;
	readonly budgetOf: (owner: string) => LiveBudget;
	readonly identityOf: (personId: string) => Identity;
	readonly log: Pick<Logger, "warn">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly reader: Pick<FormulaReader, "compute" | "openInputs">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly retries: Pick<Retries, "run">;
	/** Resolves once the samples that any node has ingested so far are stored. */
	readonly settled: () => Promise<void>;
	readonly statuses: Pick<FormulaStatuses, "check" | "isInDoubt" | "of">;
	readonly store: Pick<FormulaStore, "ofSensor">;
}

/**
 * Computes the live results of one formula, with its author's permissions.
 *
 * 1. A change of the formula, of the author's access or of stored samples discards all results immediately.
 * 2. Results that are computed again after that are sent as past values.
 * 3. A run needs the database only to start, and for a backlog.
 * 4. The alarms also get the results of a backlog, as samples that are older than the newest one.
 */
export class FormulaRun implements Worker {
	readonly #context: FormulaRunContext;
	readonly #record: SensorRecord;
	readonly #leases: InputLeases;
	#formula!: SavedFormula;
	#scope: Scope | undefined;
	#results!: LiveResults;
	#evaluation: LiveEvaluation | undefined;
	/** Set while the history is being read. */
	#loading: AbortController | undefined;
	/** The status and the readable times, and the inputs' clock offsets, on which the results depend. */
	#access = "";
	#offsets: readonly number[] = [];
	/** The results of a waveform have the times of its samples, so an inferred offset changes none of them. */
	#followsWaveform = false;
	#hasAlarms = false;
	#isRechecking = false;

	constructor(context: FormulaRunContext, record: SensorRecord) {
		this.#context = context;
		this.#record = record;
		this.#leases = new InputLeases(context.attention);
	}

	/** Time of the newest result in ms, or undefined while the run follows no samples. */
	get computedUntil(): number | undefined {
		return this.#evaluation && (this.#results.lastMs ?? 0);
	}

	start(scope: Scope): void {
		this.#scope = scope;
		scope.defer(() => {
			this.#scope = undefined;
			this.#loading?.abort();
			this.#leases.set([], "none");
			this.#results?.release();
		});
		this.reset();
		this.#step(scope);
		scope.every(CHECK_MS, () => this.#check());
	}

	/** Discards the results, and computes them again. */
	reset(): void {
		const { statuses, store } = this.#context;
		if (this.#scope === undefined) return;
		const formula = store.ofSensor(this.#record.id) ?? this.#formula;
		if (formula !== this.#formula) this.#keepUnsent(this.#scope.clock.now());
		this.#loading?.abort();
		this.#loading = undefined;
		this.#evaluation = undefined;
		this.#formula = formula;
		this.#followsWaveform = resultRateHz(formula) !== null;
		this.#access = this.#presentAccess();
		this.#offsets = this.#presentOffsets();
		this.#results = new LiveResults(this.#context, this.#record, this.#formula);
		this.#results.publish();
		this.attend();
		const isUsable =
			store.ofSensor(this.#record.id) !== undefined && statuses.of(this.#formula).status === "ok";
		if (isUsable) this.#load("past");
		else this.#results.interrupt(this.#scope.clock.now());
	}

	/** Resets the run if the formula's status or the author's access to an input has changed. */
	update(): void {
		if (this.#scope !== undefined && this.#presentAccess() !== this.#access) this.reset();
	}

	/** Passes the attention that the formula has on this node to the inputs that its author sees live. */
	attend(): void {
		const { attention, identityOf, ownership } = this.#context;
		if (this.#scope === undefined) return;
		const author = identityOf(this.#formula.owner);
		const seen = this.#formula.inputs.filter(({ sensorId }) =>
			may(author, "see", ownership.resource(sensorId)),
		);
		this.#leases.set(seen, attention.localLevel(this.#record.id));
	}

	#step(scope: Scope): void {
		const now = scope.clock.now();
		const hadAlarms = this.#hasAlarms;
		this.#hasAlarms = this.#context.watchersOf(this.#record.id).length > 0;
		// No node has checked the results since the previous one gave up the alarms.
		if (this.#hasAlarms && !hadAlarms) this.#results.announce();
		const hasMoved = (ms: number, k: number): boolean =>
			Math.abs(ms - this.#offsets[k]!) > MAX_CLOCK_CHANGE_MS;
		if (this.#presentOffsets().some(hasMoved)) {
			// The frame that has revealed the offset can be a backlog.
			this.#keepUnsent(now);
			this.reset();
		}
		try {
			const progress = this.#evaluation?.step(now, (block) => this.#results.send(block, now)) ?? "ok";
			if (progress === "lost") this.#evaluation = undefined;
			if (progress !== "ok") this.#load("live");
		} catch (error) {
			this.#fail(error);
		}
		this.#takeBacklog(scope);
		scope.after(STEP_MS[this.#context.attention.localLevel(this.#record.id)], () => this.#step(scope));
	}

	/** Makes the alarms check the results that a reset would turn into past values before they were sent. */
	#keepUnsent(now: number): void {
		const lastMs = (this.#evaluation ?? this.#loading) && this.#results.lastMs;
		if (lastMs !== undefined)
			this.#context.backlogs.add(this.#record.id, { from: Math.floor(lastMs) + 1, to: now });
	}

	#takeBacklog({ signal }: Scope): void {
		if (this.#loading !== undefined || this.#isRechecking) return;
		const ranges = this.#context.backlogs.take(this.#record.id);
		if (ranges === undefined || this.#evaluation === undefined) return;
		const waiting = [...ranges];
		const recheck = async (): Promise<void> => {
			for (; waiting.length > 0; waiting.shift())
				await Work.run(this.#formula.owner, signal, (work) => this.#recheck(waiting[0]!, work)).catch(
					(error: unknown) => signal.aborted || this.#fail(error),
				);
			this.#isRechecking = false;
			// The windows of the live results lack these samples too.
			if (!signal.aborted && this.#evaluation !== undefined) this.#load("live");
		};
		this.#isRechecking = true;
		void this.#context.retries.run(`check the backlog of formula ${this.#formula.id}`, recheck, { signal });
	}

	async #recheck(range: TimeRange, work: Work): Promise<void> {
		const { backlogs, identityOf, reader, settled } = this.#context;
		const [formula, results] = [this.#formula, this.#results];
		const to = Math.min(range.to, Math.ceil(results.lastMs ?? 0));
		if (this.#evaluation === undefined) return backlogs.add(formula.sensorId, range);
		if (to < range.from) return;
		await settled();
		const signal = await reader.compute(identityOf(formula.owner), formula, work);
		for await (const { times, values } of signal.pages({ from: range.from, to }, BACKLOG_PAGE)) {
			if (results === this.#results) results.recheck({ times, values: values as Float64Array });
			// The results may now be hidden or deleted, so the rest is read again.
			else return backlogs.add(formula.sensorId, { from: Math.floor(times[0]!), to });
		}
	}

	#check(): void {
		const { retries, statuses } = this.#context;
		const formula = this.#formula;
		const hasFailed = this.#evaluation === undefined && this.#loading === undefined;
		if (hasFailed && statuses.of(formula).status === "ok") this.#load("past");
		if (!statuses.isInDoubt(formula)) return;
		const options = { signal: this.#scope?.signal };
		void retries.run(`measure the inputs of formula ${formula.id}`, () => statuses.check(formula), options);
	}

	/** @param sendAs `live` continues after the last result, and `past` replaces all results. */
	#load(sendAs: "live" | "past"): void {
		if (this.#loading !== undefined) return;
		this.#loading = new AbortController();
		const { signal } = this.#loading;
		const load = async (): Promise<void> => {
			await Work.run(this.#formula.owner, signal, (work) => this.#catchUp(sendAs, work)).catch(
				(error: unknown) => signal.aborted || this.#fail(error),
			);
			if (!signal.aborted) this.#loading = undefined;
		};
		void this.#context.retries.run(`start formula ${this.#formula.id}`, load, { signal });
	}

	async #catchUp(sendAs: "live" | "past", work: Work): Promise<void> {
		const { budgetOf, identityOf, reader, registry, settled, statuses } = this.#context;
		const { clock } = this.#scope!;
		const formula = this.#formula;
		await settled();
		await statuses.check(formula);
		const opened = await reader.openInputs(identityOf(formula.owner), formula, work);
		work.signal.throwIfAborted();
		const evaluation = new LiveEvaluation(formula, opened, registry, budgetOf(formula.owner));
		const results = sendAs === "live" ? this.#results : new LiveResults(this.#context, this.#record, formula);
		try {
			const wanted = { work, afterMs: results.lastMs, isComplete: this.#hasAlarms, now: clock.now() };
			for await (const block of evaluation.catchUp(wanted)) {
				work.signal.throwIfAborted();
				if (sendAs === "live") results.send(block, clock.now());
				else results.addPast(block, clock.now());
			}
			work.signal.throwIfAborted();
		} catch (error) {
			if (sendAs === "past") results.release();
			throw error;
		}
		this.#evaluation = evaluation;
		this.#results = results;
		if (sendAs === "past") results.publish();
	}

	/** Makes the results unknown if the inputs cannot be computed. @throws any other error, such as an outage or a full queue */
	#fail(error: unknown): void {
		const isRefused =
			error instanceof SensoctoError && error.status < 500 && error.code !== "too_many_analyses";
		if (!isRefused && !(error instanceof FormulaError)) throw error;
		this.#context.log.warn({ err: error, formula: this.#formula.id }, "a formula cannot be computed");
		this.#evaluation = undefined;
		this.#results.interrupt(this.#scope!.clock.now());
	}

	#presentAccess(): string {
		const { identityOf, ownership, statuses } = this.#context;
		const author = identityOf(this.#formula.owner);
		const ranges = inputSensorIds(this.#formula).map((id) =>
			readableRanges(author, ownership.resource(id), 0),
		);
		return JSON.stringify([statuses.of(this.#formula), ranges]);
	}

	#presentOffsets(): number[] {
		const { registry } = this.#context;
		return inputSensorIds(this.#formula).flatMap((id) => {
			const { appliedMs, inferredMs } = presentOffsets(registry.lookup(id));
			return [appliedMs, this.#followsWaveform ? 0 : inferredMs];
		});
	}
}
