import { phrase, SensoctoError } from "@sensocto/protocol";
import type { SampleEdit } from "@sensocto/protocol/schemas";
import { type Edit, rangeOfEdit } from "../../storage/history/removal/edit-list.ts";
import type { RemovalRange } from "../../storage/history/removal/move-samples.ts";

/** Why an edit cannot be undone. */
export type UndoProblem = NonNullable<SampleEdit["undo_problem"]>;

/**
 * Returns why an edit cannot be undone, as far as the list shows it. The undo of a shift also needs free times.
 *
 * @param edits all edits of the sensor
 */
export function undoProblem(edit: Edit, edits: readonly Edit[], nowMs: number): UndoProblem | null {
	if (edit.undone_at !== null) return "undone";
	if (edit.undo_until !== null && edit.undo_until.getTime() <= nowMs) return "expired";
	const isBlocked = edits.some(
		(later) => later.number > edit.number && later.undone_at === null && buildsOn(later, edit),
	);
	return isBlocked ? "later_edit" : null;
}

/** Returns the error that names the problem. */
export function undoRefusal(problem: UndoProblem): SensoctoError {
	const received = {
		undone: phrase`this edit has already been undone`,
		expired: phrase`this edit could only be undone within ten minutes`,
		later_edit: phrase`a later edit has changed the same samples: undo it first`,
	}[problem];
	return new SensoctoError("conflict", { received });
}

/** Edits of different kinds are independent, because each also applies to the samples that the others have hidden. */
function buildsOn(later: Edit, edit: Edit): boolean {
	if (later.kind !== edit.kind) return false;
	if (edit.kind === "rescale") return later.attribute_id === edit.attribute_id;
	if (edit.kind !== "shift") return false;
	return timesOf(later).some((a) => timesOf(edit).some((b) => a.fromMs <= b.toMs && b.fromMs <= a.toMs));
}

/** Returns the old and the new times of a shift. */
function timesOf(shift: Edit): RemovalRange[] {
	return [rangeOfEdit(shift), rangeOfEdit(shift, shift.by_ms!)];
}
