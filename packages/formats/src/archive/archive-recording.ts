import { phrase } from "@sensocto/protocol";
import type { Reading, SampleBlock, Signal } from "../recording/recording.ts";
import { isUnreadable } from "../recording/unreadable.ts";
import type { UnpackBudget } from "./unpack-budget.ts";

/** A recording in an archive, or a sheet of a workbook. */
export interface Member {
	/** Path in the archive. */
	readonly name: string;
	readonly format: string;
	read(reading: Reading): AsyncGenerator<SampleBlock>;
}

/** Apple Health writes one file per workout and ECG. The files of each folder form one sensor. */
const APPLE_FOLDER = /(?:^|\/)(workout-routes|electrocardiograms)\/[^/]+$/;

/**
 * Reads the members of an archive. An unreadable member is skipped with a note. The read fails instead if an option
 * other than the rate would make the member readable, if the member fails partway, or if no member is readable.
 */
export async function* readArchive(
	archive: string,
	members: readonly Member[],
	budget: UnpackBudget,
	reading: Reading,
): AsyncGenerator<SampleBlock> {
	const merged = new Map<string, Signal>();
	const failures: Error[] = [];
	const skipped: string[] = [];
	let hasSamples = false;
	for (const member of members) {
		const signals = new Map<Signal, Signal>();
		try {
			for await (const block of member.read(reading)) {
				const signal = signals.get(block.signal) ?? signalOf(block.signal, member, archive, merged);
				signals.set(block.signal, signal);
				hasSamples = true;
				yield { ...block, signal };
			}
		} catch (error) {
			if (!isUnreadable(error) || budget.isExceeded || signals.size > 0) throw error;
			const needs = error.details?.needs;
			// A missing rate only skips the member, because tables without samples, such as participant lists, also lack one.
			if (needs !== undefined && needs !== "rate") throw error;
			if (needs === undefined) failures.push(error);
			else failures.unshift(error);
			skipped.push(member.name);
		}
	}
	if (!hasSamples && failures.length > 0) throw failures[0]!;
	if (skipped.length > 0)
		reading.note(
			"left_out",
			phrase`${archive}: these parts could not be read and were skipped (${skipped.length}): ${skipped.slice(0, 20).join(", ")}. Import one alone to see the reason.`,
		);
}

/**
 * Assigns a signal to a device. Each folder gets its own devices, because a folder often represents one participant.
 */
function signalOf(
	signal: Signal,
	{ format, name }: Member,
	archive: string,
	merged: Map<string, Signal>,
): Signal {
	const shared = APPLE_FOLDER.exec(name)?.[1];
	if (shared !== undefined) {
		const key = `${shared} ${signal.name} ${signal.unit}`;
		const device = {
			key: `${archive}/${shared}`,
			name: shared === "workout-routes" ? "Workout routes" : "Apple Watch ECG",
		};
		if (!merged.has(key)) merged.set(key, { ...signal, device });
		return merged.get(key)!;
	}
	const folder = name.slice(0, name.lastIndexOf("/") + 1);
	const own = signal.device ?? {
		key: name,
		name: name.replace(/\.[^./]+$/, ""),
		source: `${name} (${format})`,
	};
	const label = signal.device === undefined || format === "Apple Health" ? own.name : `${folder}${own.name}`;
	return { ...signal, device: { ...own, key: `${archive}/${folder}${own.key}`, name: label } };
}
