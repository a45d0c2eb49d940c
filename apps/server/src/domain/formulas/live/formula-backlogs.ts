import { ClockMap, MINUTE_MS } from "@sensocto/protocol";
import type { Clock, Scope } from "@sensocto/supervision";
import type { Peers } from "../../../infrastructure/cluster/peers.ts";
import type { Identity } from "../../../policy/identity.ts";
import { may } from "../../../policy/may.ts";
import { presentOffsets } from "../../reading/clock/present-offsets.ts";
import type { TimeRange } from "../../reading/signal.ts";
import type { SignalOpener } from "../../reading/signal-opener.ts";
import type { SensorWatcher } from "../../samples/sample-listener.ts";
import type { Ownership } from "../../sensor-index/ownership.ts";
import type { Registry } from "../../sensor-index/registry.ts";
import type { SensorRecord } from "../../sensor-index/sensor-record.ts";
import type { FormulaStore } from "../formula-store.ts";
import { compile, RESULT_ID, type SavedFormula, type SavedInput } from "../saved-formula.ts";
import { type Fate, InputWatch } from "./input-watch.ts";
import type { LiveResultsContext } from "./live-results.ts";

/** Time for which missed samples are collected before their results are computed, in ms. */
const COLLECT_MS = 1_000;

/** A node that does not run the formula takes a sample for late after this delay, in ms. */
const ASSUMED_LATE_MS = 2_000;

/** The longest time after a backlog for which the results that depend on it are checked, in ms. */
const MAX_EFFECT_MS = 10 * MINUTE_MS;

/** Maximum number of separate ranges that wait for one formula. */
const MAX_RANGES = 100;

/** Dependencies of {@link FormulaBacklogs}. */
export interface FormulaBacklogsContext extends Pick<LiveResultsContext, "watchersOf"> {
	readonly clock: Clock;
	readonly identityOf: (personId: string) => Identity;
	readonly opener: Pick<SignalOpener, "lastValueFilter">;
	readonly ownership: Pick<Ownership, "resource">;
	readonly peers: Pick<Peers, "broadcast" | "on">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
	readonly store: Pick<FormulaStore, "ofSensor">;
	readonly watchers: Map<string, readonly SensorWatcher[]>;
	/** Returns the time of a formula's newest live result in ms, or undefined while its run follows no samples. */
	readonly computedUntil: (sensorId: string) => number | undefined;
}

interface Watched {
	readonly formula: SavedFormula;
	readonly watches: readonly InputWatch[];
}

/**
 * Finds the times at which a formula has results that its alarms have not seen, because the samples arrived late, out of
 * order, or while the run was starting. Each node watches the inputs that it receives, and the run takes the ranges.
 */
export class FormulaBacklogs {
	readonly #context: FormulaBacklogsContext;
	/** The formulas that have alarms, and their unchecked ranges in server time, by sensor id. */
	readonly #watched = new Map<string, Watched>();
	readonly #ranges = new Map<string, TimeRange[]>();
	#scope: Scope | undefined;

	constructor(context: FormulaBacklogsContext) {
		this.#context = context;
		context.peers.on<{ sensorId: string; range: TimeRange }>("formulas.backlog", ({ range, sensorId }) =>
			this.add(sensorId, range),
		);
	}

	start(scope: Scope): void {
		this.#scope = scope;
		// The timers of an earlier scope have ended with it.
		for (const { formula, watches } of this.#watched.values())
			for (const [k, watch] of watches.entries()) this.#report(formula, formula.inputs[k]!, watch);
	}

	/** Watches a formula's present inputs while it has alarms. */
	watch(sensorId: string, hasAlarms = this.#context.watchers.has(sensorId)): void {
		const { store, watchers } = this.#context;
		const formula = hasAlarms ? store.ofSensor(sensorId) : undefined;
		const known = this.#watched.get(sensorId);
		if (known?.formula === formula) return;
		this.#watched.delete(sensorId);
		// A backlog can itself change an input's proposed gap, which replaces the formula.
		if (formula === undefined) this.#ranges.delete(sensorId);
		for (const [k, { sensorId: id }] of known?.formula.inputs.entries() ?? []) {
			const others = watchers.get(id)!.filter((each) => each !== known!.watches[k]);
			if (others.length > 0) watchers.set(id, others);
			else watchers.delete(id);
		}
		if (formula === undefined) return;
		const watches = formula.inputs.map((input) => this.#watchOf(formula, input));
		for (const [k, { sensorId: id }] of formula.inputs.entries())
			watchers.set(id, [...(watchers.get(id) ?? []), watches[k]!]);
		this.#watched.set(sensorId, { formula, watches });
	}

	/** Adds a range of server time, if this node evaluates the formula's alarms. */
	add(sensorId: string, range: TimeRange): void {
		if (!this.#watched.has(sensorId) || this.#context.watchersOf(sensorId).length === 0) return;
		const ranges = this.#ranges.get(sensorId) ?? [];
		const last = ranges.at(-1);
		const isJoined =
			last && (ranges.length >= MAX_RANGES || (range.from <= last.to && last.from <= range.to));
		if (isJoined)
			ranges.splice(-1, 1, { from: Math.min(last.from, range.from), to: Math.max(last.to, range.to) });
		else ranges.push(range);
		this.#ranges.set(sensorId, ranges);
	}

	/** Removes and returns a formula's ranges. */
	take(sensorId: string): readonly TimeRange[] | undefined {
		const ranges = this.#ranges.get(sensorId);
		this.#ranges.delete(sensorId);
		return ranges;
	}

	#watchOf(formula: SavedFormula, input: SavedInput): InputWatch {
		const { clock, computedUntil, identityOf, opener, ownership, registry, watchersOf } = this.#context;
		const { sensorId } = formula;
		const isLead = compile(formula).lead?.name === input.name;
		const serverTimeOf = (deviceMs: number): number =>
			deviceMs + presentOffsets(registry.lookup(input.sensorId)).appliedMs;
		const fateOf = (deviceMs: number): Fate => {
			const isHere = watchersOf(sensorId).length > 0;
			const untilMs = isHere ? computedUntil(sensorId) : clock.now() - ASSUMED_LATE_MS;
			if (untilMs === undefined) return "skipped";
			return isLead || serverTimeOf(deviceMs) > untilMs ? "computed" : "late";
		};
		const isLive = (): boolean => may(identityOf(formula.owner), "see", ownership.resource(input.sensorId));
		const watch: InputWatch = new InputWatch(registry.lookup(input.sensorId), input.attributeId, {
			clock,
			fateOf,
			sampleFilter: () =>
				isLive() ? opener.lastValueFilter(identityOf(formula.owner), input.sensorId) : () => false,
			wake: () => this.#scope?.after(COLLECT_MS, () => this.#report(formula, input, watch)),
			rejected: () => {
				if (isLive()) for (const watcher of watchersOf(sensorId)) watcher.rejected?.(RESULT_ID);
			},
		});
		return watch;
	}

	#report(formula: SavedFormula, input: SavedInput, watch: InputWatch): void {
		const { clock, peers, registry } = this.#context;
		const { sensorId } = formula;
		const missed = watch.take();
		if (missed === undefined) return;
		const clocks = new ClockMap(registry.lookup(input.sensorId)?.clockPeriods ?? [], clock.now());
		const effectMs = Math.min(MAX_EFFECT_MS, compile(formula).lookBackMs(input.name));
		for (const { from, to } of clocks.toServerRanges(missed)) {
			const range = { from, to: to + effectMs };
			this.add(sensorId, range);
			peers.broadcast("formulas.backlog", { sensorId, range });
		}
	}
}
