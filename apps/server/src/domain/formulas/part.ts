import { type AttributeSummary, ClockMap, ListenerSet, MINUTE_MS } from "@sensocto/protocol";
import { Ref, type Scope, Supervisor } from "@sensocto/supervision";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, UNBOUNDED, worker } from "../../part.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import type { AttentionPart } from "../attention/part.ts";
import type { DeliveryPart } from "../delivery/part.ts";
import type { MirrorsPart } from "../mirrors/part.ts";
import type { ReadingPart } from "../reading/part.ts";
import type { SensorWatcher } from "../samples/sample-listener.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { DeletedSamples } from "../sensor-index/sources.ts";
import type { SensorChangeKind } from "../sensors/listing/sensors-state-agent.ts";
import { summarise } from "../sensors/listing/summarise.ts";
import type { SensorsPart } from "../sensors/part.ts";
import { FormulaEditor } from "./formula-editor.ts";
import { FormulaReader } from "./formula-reader.ts";
import { FormulaSensors } from "./formula-sensors.ts";
import { FormulaStatuses } from "./formula-statuses.ts";
import { FormulaStore } from "./formula-store.ts";
import { formulaView } from "./formula-view.ts";
import { FormulaBacklogs } from "./live/formula-backlogs.ts";
import { FormulaRuns } from "./live/formula-runs.ts";
import { liveBudgets } from "./live/live-budget.ts";
import { affectedResults, inputSensorIds, type SavedFormula } from "./saved-formula.ts";

interface Dependencies {
	readonly attention: AttentionPart;
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly delivery: DeliveryPart;
	readonly history: HistoryPart;
	readonly mirrors: MirrorsPart;
	readonly reading: ReadingPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly accounts: {
		readonly onGone: (listener: (personId: string) => void) => void;
		readonly roles: { identityOf(personId: string): Identity };
		readonly users: { onChange(listener: (personId: string) => Promise<void>): unknown };
	};
	readonly imports: { readonly sampleListeners: ListenerSet<[sensorId: string]> };
}

const NO_WATCHERS: readonly SensorWatcher[] = [];

/** Users' formulas: sensors whose samples are computed from other signals, live and on every read. */
export function formulasPart(
	{ clock, log, parts, retries }: Base,
	{
		accounts,
		attention,
		cluster,
		database,
		delivery,
		history,
		imports,
		mirrors,
		reading,
		sensorIndex,
		sensors,
	}: Dependencies,
) {
	const { audience, ownership, registry, sources, watchers } = sensorIndex;
	const { opener } = reading;
	const identityOf = (personId: string): Identity => accounts.roles.identityOf(personId);
	const changed = (record: SensorRecord, what: SensorChangeKind = "state"): void =>
		sensors.directory.peek()?.changed(record, what);
	const signalOf = (sensorId: string, attributeId: string): AttributeSummary | undefined => {
		const record = registry.lookup(sensorId);
		return (
			record &&
			summarise(record, attention.table).attributes.find((each) => each.attribute_id === attributeId)
		);
	};
	const recall = (sensorId: string): Promise<unknown> => sensors.removals.lookUp(sensorId);
	const store = new FormulaStore(database.ref, clock);
	const shared = { changed, clock, identityOf, opener, ownership, registry, store };
	const statuses = new FormulaStatuses({ ...shared, recall, signalOf });
	const reader = new FormulaReader({ ...shared, statuses });
	const editor = new FormulaEditor({ ...shared, reader, gate: database.gate });
	const listed = new FormulaSensors({ ...shared, statuses });
	const budgetOf = liveBudgets(clock);
	const supervisor = new Ref<Supervisor>("the formula supervisor");
	const runs = new Ref<FormulaRuns>("the running formulas");
	const watchersOf = (sensorId: string): readonly SensorWatcher[] =>
		(mirrors.isResponsible(sensorId) && watchers.get(sensorId)) || NO_WATCHERS;
	const backlogs = new FormulaBacklogs({
		...shared,
		watchers,
		watchersOf,
		peers: cluster.peers,
		computedUntil: (sensorId) => runs.peek()?.find(sensorId)?.computedUntil,
	});
	/** Called when a formula's newest result was computed again from the history. */
	const sampleListeners = new ListenerSet<[sensorId: string]>();
	/** Called with the results that have depended on deleted samples. */
	const deletionListeners = new ListenerSet<[deleted: DeletedSamples]>();

	const update = (formula: SavedFormula): void => {
		if (store.ofSensor(formula.sensorId) !== formula) return;
		listed.update(formula);
		runs.peek()?.find(formula.sensorId)?.update();
	};
	const updateReaders = (sensorId: string): void => store.reading(sensorId).forEach(update);
	const resetReaders = (sensorId: string): void => {
		for (const formula of store.reading(sensorId)) runs.peek()?.find(formula.sensorId)?.reset();
	};
	const restart = ({ sensorId }: SavedFormula): void => {
		backlogs.watch(sensorId);
		runs.peek()?.find(sensorId)?.reset();
		runs.peek()?.consider(sensorId);
	};
	store.savedListeners.add((formula) => listed.set(formula));
	store.savedListeners.add(restart);
	store.deletedListeners.add(restart);
	store.deletedListeners.add((formula) => listed.remove(formula));
	statuses.listeners.add(update);
	sensors.onChange(({ id }) => updateReaders(id));
	audience.onAnyChange(updateReaders);
	sources.onRestart(resetReaders);
	imports.sampleListeners.add(resetReaders);
	sources.onDeleted((deleted) => {
		const timeline = new ClockMap(registry.lookup(deleted.sensorId)?.clockPeriods ?? [], clock.now());
		for (const formula of store.reading(deleted.sensorId))
			for (const results of affectedResults(formula, deleted, timeline)) deletionListeners.emit(results);
	});
	ownership.onPurged((sensorId) => store.forget(sensorId));
	accounts.onGone((personId) => store.release(personId));
	// A new role or a ban changes what the author may read.
	accounts.users.onChange(async (personId) => store.of(personId).forEach(update));
	opener.openFormula = reader.open;

	const start = async (scope: Scope): Promise<void> => {
		backlogs.start(scope);
		await store.load();
		const inputIds = new Set([...store.all()].flatMap(inputSensorIds));
		for (const sensorId of inputIds) await recall(sensorId);
		// No event reports that the last sample of a sleeping device has expired.
		scope.every(MINUTE_MS, () => [...store.all()].forEach(update));
	};
	const createRuns = (): FormulaRuns =>
		new FormulaRuns({
			...shared,
			backlogs,
			budgetOf,
			log,
			reader,
			retries,
			statuses,
			supervisor,
			watchersOf,
			attention: attention.table,
			ledger: delivery.ledger,
			topics: delivery.state.topics,
			settled: mirrors.flushHistory,
			recomputed: (sensorId) => sampleListeners.emit(sensorId),
		});
	const createSupervisor = (): Supervisor =>
		new Supervisor("FormulaSupervisor", { strategy: "one_for_all", clock }, [
			worker(
				"FormulaRunSupervisor",
				() => new Supervisor("FormulaRunSupervisor", { strategy: "one_for_one", clock, ...UNBOUNDED }),
				supervisor,
			),
			worker("FormulaRuns", createRuns, runs),
		]);
	return parts.make(
		{
			workers: [worker("FormulaBook", () => ({ start })), worker("FormulaSupervisor", createSupervisor)],
			caches: { formulas: (ids) => store.reload(ids) },
			metrics: (telemetry) =>
				telemetry.gauge(
					"sensocto_formulas_running",
					"Formulas that this node computes live",
					() => runs.peek()?.size ?? 0,
				),
		},
		{
			backlogs,
			budgetOf,
			deletionListeners,
			editor,
			reader,
			sampleListeners,
			statuses,
			store,
			/** Returns a formula as the API shows it to its author. */
			view: (who: Identity, formula: SavedFormula) =>
				formulaView(formula, statuses.of(formula), (id) => may(who, "see past", ownership.resource(id))),
			/** Deletes a formula, with the notes about it. */
			remove: async (formula: SavedFormula): Promise<void> => {
				await history.removals.beforePurge(formula.sensorId);
				await store.remove(formula);
			},
		},
	);
}

export type FormulasPart = ReturnType<typeof formulasPart>;
