import type { SensoctoError } from "@sensocto/protocol";
import { rangeOf } from "@sensocto/results";
import type { Work } from "../../infrastructure/heavy-work.ts";
import { type Identity, withListedIds } from "../../policy/identity.ts";
import { type Excerpt, openExcerpts } from "../reading/excerpt.ts";
import type { SignalCatalogue } from "../reading/signal-catalogue.ts";
import type { SignalOpener } from "../reading/signal-opener.ts";
import type { Attendance } from "./subjects.ts";

/** Signal that is read before the start, so that the detectors are ready in the first phase, in ms. */
export const LEAD_IN_MS = 45_000;

/** The caller of a request, and the lookups that its reads share. */
export interface Reader {
	readonly who: Identity;
	readonly work: Work;
	readonly catalogue: SignalCatalogue;
	/** False if no one receives the results. */
	readonly isAudited: boolean;
}

/** Returns the reader of one request. */
export const readerOf = (opener: SignalOpener, who: Identity, work: Work): Reader => ({
	who,
	work,
	catalogue: opener.catalogue(),
	isAudited: true,
});

/** Opens the signals of a person in a session. Leaves out a sensor that has been deleted, has stored nothing or is no longer shared. */
export async function memberSignals(
	opener: SignalOpener,
	{ catalogue, isAudited, who, work }: Reader,
	{ member, subject }: Attendance,
	clockOffsets: ReadonlyMap<string, number> | undefined,
): Promise<Excerpt[]> {
	const { from, to } = rangeOf(subject.outline);
	const range = { from: from - LEAD_IN_MS, to };
	const options = { catalogue, clock: "server", clockOffsets, isAudited, work } as const;
	const read = (id: string) =>
		openExcerpts(opener, withListedIds(who), id, range, options).catch(unlessMissing);
	return (await Promise.all(member.sensors.map(read))).flat();
}

/** Treats a sensor whose history the caller cannot read as one without signals, and throws any other error. */
export function unlessMissing(error: unknown): never[] {
	if (["sensor_not_found", "history_not_shared"].includes((error as SensoctoError).code)) return [];
	throw error;
}
