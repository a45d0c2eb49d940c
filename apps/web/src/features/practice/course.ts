import { WEEK_MS } from "@sensocto/protocol";
import type { ProgressEntry, Trends } from "@sensocto/protocol/schemas";
import { ownCache } from "../../stores/account/own-cache.ts";
import { MAX_WEEKS } from "./course-weeks.ts";
import { type ProgressQuery, practiceApi, trendsOf } from "./practice-api.ts";

/** Number of sessions per request. */
const PAGE = 30;

/** A person's sessions of one kind. */
interface Series {
	/** Newest first. */
	readonly sessions: readonly ProgressEntry[];
	readonly trends: readonly Trends[];
}

/** The sessions of a person that the user may read. */
export interface Course {
	readonly paced: Series;
	readonly resting: Series;
	/** A course that the previous release has cached has none. */
	readonly feedback?: Series;
}

interface ReadOptions {
	/** Default: the user. */
	readonly person?: string | undefined;
	readonly signal: AbortSignal;
	/** Receives the sessions of one kind after each page, and returns whether to continue. */
	readonly onpage: (sessions: Series["sessions"], kind: ProgressQuery["kind"]) => boolean;
}

/** Reads a person's sessions and their trends. Rejects when `signal` aborts. */
export async function readCourse(options: ReadOptions): Promise<Course> {
	const [paced, resting, feedback] = await Promise.all([
		readSeries(undefined, options),
		readSeries("resting", options),
		readSeries("feedback", options),
	]);
	options.signal.throwIfAborted();
	return { paced, resting, feedback };
}

async function readSeries(
	kind: ProgressQuery["kind"],
	{ onpage, person, signal }: ReadOptions,
): Promise<Series> {
	const first = await practiceApi.progress({ person, kind, limit: PAGE, trends: "if_ready" });
	let { sessions } = first;
	for (let page = first; !signal.aborted && onpage(sessions, kind) && page.has_more;) {
		page = await practiceApi.progress({ person, kind, before: sessions.at(-1)!.from, limit: PAGE });
		sessions = [...sessions, ...page.sessions];
	}
	signal.throwIfAborted();
	return { sessions, trends: await trendsOf(first, person, kind) };
}

/** Stores the weeks of the user's overview on this device. */
export async function cacheOwnCourse(personId: string, signal: AbortSignal): Promise<void> {
	const onpage = (sessions: Series["sessions"]): boolean =>
		sessions.every(({ from }) => Date.parse(sessions[0]!.from) - Date.parse(from) < MAX_WEEKS * WEEK_MS);
	// Naming the person keeps another tab's new sign-in from supplying the response.
	ownCache.set(personId, "course", await readCourse({ person: personId, signal, onpage }));
}
