import { isDeepStrictEqual } from "node:util";
import { ListenerSet, SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { SerialQueue } from "../../infrastructure/serial-queue.ts";
import type { ReadableRange } from "../../policy/grants.ts";
import { replacedSamples } from "../../storage/history/hours/replaced-samples.ts";
import type { EditedSamples, SelectedSamples } from "../../storage/history/removal/affected-series.ts";
import {
	type Edit,
	type EditTransaction,
	listEdits,
	rangeOfEdit,
} from "../../storage/history/removal/edit-list.ts";
import type { ChangedSamples, ValueRange } from "../../storage/history/removal/move-values.ts";
import {
	type Removal,
	type RemovalRequest,
	type Removals,
	UNDO_MS,
} from "../../storage/history/removal/removals.ts";
import { type Rescale, rescaleSamples, undoRescale } from "../../storage/history/removal/rescale-samples.ts";
import {
	reverseOf,
	type Shift,
	shiftSamples,
	undoShift,
} from "../../storage/history/removal/shift-samples.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import type { GrantStore } from "../rooms/sharing/grant-store.ts";
import type { Phones } from "../rooms/sharing/practice/phones.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { Sources } from "../sensor-index/sources.ts";
import { offsetsOf } from "../sensors/removal/offsets-of.ts";
import type { SensorRemovals } from "../sensors/removal/sensor-removals.ts";
import type { ShiftedSamples } from "../thresholds/deleted-quotes.ts";
import { confirmOffset } from "./clock-corrections.ts";
import type { ScaleChanges } from "./scale-changes.ts";
import { applyTimeRules } from "./time-rules.ts";
import { type UndoProblem, undoProblem, undoRefusal } from "./undo-problem.ts";

/** Maximum number of repairs that run or wait on one node. */
const MAX_PENDING = 8;

/** Dependencies of {@link SampleRepairs}. */
export interface SampleRepairsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly grants: Pick<GrantStore, "rewrite">;
	readonly opener: Pick<SignalOpener, "editClock">;
	readonly ownership: Pick<Ownership, "reload">;
	readonly peers: Pick<Peers, "callAll" | "on">;
	readonly phones: Pick<Phones, "othersOf">;
	readonly reloadClocks: (sensorIds: readonly string[]) => Promise<void>;
	readonly removals: Pick<Removals, "edit" | "removeValues">;
	readonly scaleChanges: Pick<ScaleChanges, "rescaled" | "undone">;
	readonly sensors: Pick<
		SensorRemovals,
		| "find"
		| "recallClockOffset"
		| "recallLastValues"
		| "restorable"
		| "restore"
		| "samplesChanged"
		| "withDerived"
	>;
	readonly sources: Pick<Sources, "deleted" | "restart">;
}

/** An entry of a sensor's list, with the reason why it cannot be undone. */
export interface ListedEdit extends Edit {
	readonly undoProblem: UndoProblem | null;
}

/** The result of a shift or of its undo. */
export interface Shifted {
	readonly edit: ListedEdit;
	/** The number of visible samples that have moved. */
	readonly samples: number;
}

/** The message that tells every node about changed samples. */
interface Announcement {
	readonly changed: SelectedSamples;
	/** Whether the samples are now hidden, instead of having other times or values. */
	readonly isRemoved?: true;
	/** Whether hidden samples are back. The samples in memory are then still right. */
	readonly isRestored?: true;
	readonly shift?: ShiftedSamples;
	/** Whether the shift has changed the offsets of its samples. */
	readonly correctsClock?: boolean;
}

/**
 * Edits stored samples, lists a sensor's edits and undoes them. Deletions join the list through {@link Removals}.
 *
 * Invariants:
 * 1. An edit, its entry and everything that `TIME_RULES` names change in one transaction.
 * 2. An undo changes only the samples of its entry, or is refused.
 * 3. Repairs run one at a time, because each occupies a connection of the history writers.
 */
export class SampleRepairs {
	/** Called on every node after a shift or its undo. */
	readonly shiftListeners = new ListenerSet<[shift: ShiftedSamples]>();
	/** Called on every node after samples were rescaled or restored, once the sensor's last values are up to date. */
	readonly valueListeners = new ListenerSet<[changed: EditedSamples]>();
	/** Called on every node after any edit but a deletion, with the device times whose samples have changed. */
	readonly editListeners = new ListenerSet<[sensorId: string, times: readonly ReadableRange[]]>();
	readonly #context: SampleRepairsContext;
	readonly #queue = new SerialQueue({ tasks: MAX_PENDING, busy: () => new SensoctoError("storage_busy") });

	constructor(context: SampleRepairsContext) {
		this.#context = context;
		context.peers.on<Announcement>("samples.edited", (announcement) => this.#follow(announcement));
	}

	/** Returns a sensor's edits, newest first. */
	async list(sensorId: string): Promise<ListedEdit[]> {
		const { clock, database } = this.#context;
		const edits = await listEdits(database.get().pool, sensorId);
		return edits.map((edit) => ({ ...edit, undoProblem: undoProblem(edit, edits, clock.now()) }));
	}

	/** Returns how many of a sensor's samples later writes have replaced with other values. */
	replaced(sensorId: string): Promise<number> {
		return replacedSamples(this.#context.database.get().pool, sensorId);
	}

	/** Hides the samples with certain values, as a removal that can be undone. @throws SensoctoError `conflict` if none matches */
	markMissing(request: RemovalRequest, values: ValueRange): Promise<Removal & ChangedSamples> {
		const { removals, sensors, sources } = this.#context;
		return this.#queue.run(async () => {
			const record = await sensors.find(request.sensorId);
			const { derivedIds } = await sensors.withDerived(request);
			// Values that are derived during the removal are stored after it, so they must not depend on the samples either.
			sources.restart(record.id);
			const removal = await removals.removeValues({ ...request, ...offsetsOf(record, request) }, values);
			const { attributeId, fromMs, sensorId, toMs } = removal;
			await this.#announce({ changed: { sensorId, attributeId, fromMs, toMs }, isRemoved: true });
			const { offsetMs } = offsetsOf(record, removal);
			sources.deleted({ sensorId, attributeId, fromMs, toMs, offsetMs, values, derivedIds });
			return removal;
		});
	}

	/** Shifts samples. @throws SensoctoError `conflict` */
	shift(sensorId: string, shift: Shift): Promise<Shifted> {
		return this.#shift(sensorId, async (transaction) => {
			const edit = await shiftSamples(transaction, shift);
			return { edit, samples: edit.samples!, isUndo: false };
		});
	}

	/** Moves the samples of a shift back. @throws SensoctoError `conflict`, `edit_not_found` unless `back` reverses that entry */
	undoShift(sensorId: string, back: Shift, id: string): Promise<Shifted> {
		return this.#shift(sensorId, async (transaction) => {
			const edit = await undoable(transaction, id);
			if (edit.kind !== "shift" || !isDeepStrictEqual(reverseOf(edit), back))
				throw new SensoctoError("edit_not_found", { id });
			return { edit, samples: await undoShift(transaction, edit), isUndo: true };
		});
	}

	/**
	 * Confirms or withdraws the clock offset that was inferred for a server time. Other nodes reload the periods with
	 * the sensor's row.
	 *
	 * @throws SensoctoError `conflict`, `sensor_not_found`
	 */
	confirmOffset(sensorId: string, serverMs: number, isConfirmed: boolean): Promise<void> {
		const { reloadClocks, removals, sensors } = this.#context;
		return this.#queue.run(async () => {
			await sensors.find(sensorId);
			await removals.edit(sensorId, (transaction) => confirmOffset(transaction, serverMs, isConfirmed));
			await reloadClocks([sensorId]);
		});
	}

	/** Rescales the samples of an attribute. @throws SensoctoError `attribute_not_found`, `conflict` */
	rescale(sensorId: string, rescale: Rescale): Promise<ListedEdit> {
		const { removals, scaleChanges, sensors } = this.#context;
		return this.#queue.run(async () => {
			await sensors.find(sensorId);
			const edit = await removals.edit(sensorId, (transaction) =>
				rescaleSamples(transaction, rescale, transaction.now + UNDO_MS),
			);
			await scaleChanges.rescaled(edit, rescale);
			await this.#announce({ changed: { sensorId, attributeId: rescale.attributeId, ...rangeOfEdit(edit) } });
			return { ...edit, undoProblem: null };
		});
	}

	/** Undoes an edit of any kind. @throws SensoctoError `conflict`, `edit_not_found`, `removal_over` */
	async undo(sensorId: string, id: string): Promise<ListedEdit> {
		const { clock } = this.#context;
		const edit = (await this.list(sensorId)).find((each) => each.id === id);
		if (edit === undefined) throw new SensoctoError("edit_not_found", { id });
		if (edit.kind === "shift") await this.undoShift(sensorId, reverseOf(edit), id);
		else if (edit.kind === "rescale") await this.#undoRescale(edit);
		else await this.restore(sensorId, id);
		return asUndone(edit, clock.now());
	}

	/** Undoes one deletion or marking, or the recent ones; see {@link SensorRemovals.restore}. @throws SensoctoError `removal_over` */
	async restore(sensorId: string, removalId?: string): Promise<void> {
		const { phones, sensors } = this.#context;
		const restored = await sensors.restore(sensorId, removalId);
		const selections = new Set(await this.#selectionsOf(sensorId, restored));
		for (const copyId of phones.othersOf(sensorId))
			for (const removal of await sensors.restorable(copyId))
				if ((await this.#selectionsOf(copyId, [removal])).some((each) => selections.has(each)))
					restored.push(...(await sensors.restore(copyId, removal.id)));
		for (const { attributeId, fromMs, sensorId: id, toMs } of restored)
			await this.#announce({ changed: { sensorId: id, attributeId, fromMs, toMs }, isRestored: true });
	}

	/** Identifies the removals that one request has made in the sensors of a phone, on either clock. */
	async #selectionsOf(sensorId: string, removals: readonly SelectedSamples[]): Promise<string[]> {
		const clock = await this.#context.opener.editClock(sensorId, "server");
		return removals.flatMap(({ attributeId, fromMs: from, toMs: to }) =>
			[{ from, to }, clock.fromDevice({ from, to })].map(
				(range) => `${Math.round(range.from)} ${Math.round(range.to)} ${attributeId}`,
			),
		);
	}

	#undoRescale(edit: Edit): Promise<void> {
		const { attribute_id: attributeId, id, sensor_id: sensorId } = edit;
		return this.#queue.run(async () => {
			const times = await this.#context.removals.edit(sensorId, async (transaction) =>
				undoRescale(transaction, await undoable(transaction, id)),
			);
			await this.#announce({ changed: { sensorId, attributeId, ...times } });
			await this.#context.scaleChanges.undone(edit);
		});
	}

	/** Moves samples with `move`, and everything that refers to their times with them. */
	#shift(
		sensorId: string,
		move: (transaction: EditTransaction) => Promise<{ edit: Edit; samples: number; isUndo: boolean }>,
	): Promise<Shifted> {
		const { clock, grants, ownership, removals, sensors } = this.#context;
		return this.#queue.run(async () => {
			const sensor = await sensors.find(sensorId);
			const { afterwards, edit, isUndo, samples, shift } = await removals.edit(
				sensorId,
				async (transaction) => {
					const moved = await move(transaction);
					const { edit, isUndo } = moved;
					const shift = isUndo ? reverseOf(edit) : { ...rangeOfEdit(edit), byMs: edit.by_ms! };
					const afterwards = await applyTimeRules({ ...transaction, ...shift, edit, grants, isUndo, sensor });
					return { ...moved, afterwards, shift };
				},
			);
			await Promise.all([...afterwards.map((committed) => committed()), ownership.reload([sensorId])]);
			const span = {
				fromMs: shift.fromMs + Math.min(shift.byMs, 0),
				toMs: shift.toMs + Math.max(shift.byMs, 0),
			};
			await this.#announce({
				changed: { sensorId, attributeId: null, ...span },
				shift: { ...shift, sensorId, arrivedBefore: edit.created_at.getTime() },
				correctsClock: edit.corrects_clock,
			});
			return { samples, edit: isUndo ? asUndone(edit, clock.now()) : { ...edit, undoProblem: null } };
		});
	}

	async #announce(announcement: Announcement): Promise<void> {
		await Promise.all([
			this.#follow(announcement),
			this.#context.peers.callAll("samples.edited", announcement),
		]);
	}

	async #follow({ changed, correctsClock, isRemoved, isRestored, shift }: Announcement): Promise<void> {
		const { reloadClocks, sensors, sources } = this.#context;
		if (shift !== undefined) this.shiftListeners.emit(shift);
		if (correctsClock) {
			await reloadClocks([changed.sensorId]);
			await sensors.recallClockOffset(changed.sensorId);
		}
		const edited = await sensors.withDerived(changed);
		if (isRestored) sources.restart(changed.sensorId);
		else await sensors.samplesChanged(edited);
		if (isRemoved) return;
		await sensors.recallLastValues(edited);
		if (shift === undefined) this.valueListeners.emit(edited);
		// The samples between the old and the new times of a shift are unchanged.
		const { fromMs, toMs } = shift ?? changed;
		const times = [0, shift?.byMs ?? 0].map((byMs) => ({ from: fromMs + byMs, to: toMs + byMs }));
		this.editListeners.emit(changed.sensorId, times);
	}
}

/** Returns an entry that can be undone. @throws SensoctoError `conflict`, `edit_not_found` */
async function undoable({ client, now, sensorId }: EditTransaction, id: string): Promise<Edit> {
	await client.query("select from sample_edits where id = $1 for update", [id]);
	const edits = await listEdits(client, sensorId);
	const edit = edits.find((each) => each.id === id);
	if (edit === undefined) throw new SensoctoError("edit_not_found", { id });
	const isPurged = edit.kind === "rescale" && edit.kept_as === null;
	const problem = undoProblem(edit, edits, now) ?? (isPurged ? "expired" : null);
	if (problem !== null) throw undoRefusal(problem);
	return edit;
}

function asUndone(edit: Edit, nowMs: number): ListedEdit {
	return { ...edit, undone_at: new Date(nowMs), undoProblem: "undone" };
}
