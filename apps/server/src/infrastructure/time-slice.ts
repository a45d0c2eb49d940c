import { setImmediate as nextTurn } from "node:timers/promises";

/** Time for which loops may run in one turn of the event loop, in ms. */
const SLICE_MS = 10;

let startedAt: number | undefined;

/**
 * Lets other work run if the loops that call this function have used up this turn of the event loop. Await it before
 * each step of a loop whose length a user controls. Awaiting other promises is not enough, because they may be settled.
 */
export function yieldIfBusy(): Promise<void> | undefined {
	return performance.now() - sliceStart() > SLICE_MS ? nextSlice() : undefined;
}

/** A result that is a promise only if the work took more than one turn of the event loop. */
export type Sliced<T> = T | Promise<T>;

/** Calls `next` with a result as soon as it is available. */
export function whenReady<T, U>(result: Sliced<T>, next: (value: T) => Sliced<U>): Sliced<U> {
	return result instanceof Promise ? result.then(next) : next(result);
}

/** Runs up to `immediateSteps` steps now, and any further ones in slices. Small jobs therefore stay synchronous. */
export function runInSlices<T>(step: () => IteratorResult<void, T>, immediateSteps: number): Sliced<T> {
	for (let count = 0; count < immediateSteps; count++) {
		const { done, value } = step();
		if (done) return value;
	}
	return finishInSlices(step);
}

async function finishInSlices<T>(step: () => IteratorResult<void, T>): Promise<T> {
	for (await nextSlice(); ; await yieldIfBusy()) {
		const { done, value } = step();
		if (done) return value;
	}
}

function sliceStart(): number {
	if (startedAt === undefined)
		setImmediate(() => {
			startedAt = undefined;
		});
	startedAt ??= performance.now();
	return startedAt;
}

/** Resolves after other connections have had their turn. */
export async function nextSlice(): Promise<void> {
	// After an I/O callback, the first immediate runs before any further input is read.
	await nextTurn();
	await nextTurn();
	sliceStart();
}
