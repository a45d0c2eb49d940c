import { DAY_MS, MAX_SUMMARIES } from "@sensocto/protocol";
import type { HostedPerson, Progress, ProgressSummary } from "@sensocto/protocol/schemas";
import type { BenchContext, Result } from "./benchmark.ts";
import { DAYS, HostedYear, PEOPLE, VETERAN } from "./load/hosted-year.ts";
import { median, significant } from "./statistics.ts";

export const name = "people";
export const description =
	"Loads the People page of a host with 100 people in 10 rooms. Each person has a year of weekly group sessions and of shared daily practice. As in the web UI, the list comes first, and then the results and trends of the 10 rows on the screen";

const OTHER_ROOMS = 2_000;
/** Number of rows on a laptop's screen. */
const VISIBLE_ROWS = 10;

async function timed(work: () => Promise<unknown>): Promise<number> {
	const startedAt = performance.now();
	await work();
	return (performance.now() - startedAt) / 1_000;
}

async function readList(year: HostedYear): Promise<HostedPerson[]> {
	const { people } = await year.asHost<{ people: HostedPerson[] }>("/api/me/people");
	const isComplete = ({ last_session, recent_sessions }: HostedPerson): boolean =>
		recent_sessions.length >= 7 && Date.parse(last_session!.from) > Date.now() - DAY_MS;
	if (people.filter(isComplete).length !== PEOPLE) throw new Error("the list is incomplete");
	return people;
}

/** Reads the rows as the web UI does: those on the screen first, and then the others. */
async function readResults(
	year: HostedYear,
	people: readonly HostedPerson[],
	query = "trends=wait",
): Promise<ProgressSummary[]> {
	const all: ProgressSummary[] = [];
	for (
		let [from, count] = [0, VISIBLE_ROWS];
		from < people.length;
		[from, count] = [from + count, MAX_SUMMARIES]
	) {
		const ids = people.slice(from, from + count).map(({ id }) => id);
		const path = `/api/progress/summaries?people=${ids}&${query}`;
		all.push(...(await year.asHost<{ summaries: ProgressSummary[] }>(path)).summaries);
	}
	return all;
}

async function readRows(year: HostedYear, people: readonly HostedPerson[]): Promise<void> {
	const summaries = await readResults(year, people);
	for (const [index, { recent_sessions }] of people.entries()) {
		const { sessions, trends } = summaries[index]!;
		const measured = sessions.filter(({ results }) => results.coherence.value !== null);
		if (measured.length < recent_sessions.length || !trends?.[0]) throw new Error("a row has no results");
	}
}

async function readScreen(year: HostedYear): Promise<void> {
	const people = await readList(year);
	await readRows(year, people.slice(0, VISIBLE_ROWS));
}

/** Reads all pages of one person's Progress, as the web UI does. */
async function readYear(year: HostedYear, { id }: HostedPerson): Promise<void> {
	const path = `/api/progress?person=${id}&limit=30`;
	let page = await year.asHost<Progress>(`${path}&trends=if_ready`);
	let { trends } = page;
	while (page.has_more) page = await year.asHost<Progress>(`${path}&before=${page.sessions.at(-1)!.from}`);
	trends ??= (await year.asHost<Progress>(`${path}&trends=wait`)).trends;
	if (trends![0]!.measures.coherence.weeks < 52) throw new Error("the year is incomplete");
}

export async function run({ log, repeats, root }: BenchContext): Promise<Result> {
	const year = await HostedYear.start(root, log);
	const measure = async (work: () => Promise<unknown>): Promise<number> => {
		const seconds: number[] = [];
		for (let turn = 0; turn < Math.max(3, repeats); turn++) seconds.push(await timed(work));
		log(seconds.map((each) => each.toFixed(3)).join(", "));
		return median(seconds);
	};
	try {
		const alone = await measure(() => readList(year));
		await year.addOtherRooms(OTHER_ROOMS);
		const veteran = (await readList(year)).find(({ name }) => name === VETERAN)!;
		const readAll = async (): Promise<void> => readRows(year, await readList(year));
		const newYear = await timed(() => readYear(year, veteran));
		const newRows = await timed(readAll);
		const screen = await measure(() => readScreen(year));
		const crowded = await measure(() => readList(year));
		const all = await measure(readAll);
		const home = await measure(async () => readResults(year, await readList(year), "only=concerns"));
		const storedYear = await measure(() => readYear(year, veteran));
		const yearRow = await measure(() => readRows(year, [veteran]));
		const metric = (value: number) => ({ value: significant(value, 3), unit: "s" });
		return {
			metrics: {
				screen: metric(screen),
				"list only": metric(crowded),
				"list only, without other hosts' rooms": metric(alone),
				"all rows": metric(all),
				"all rows / list": { value: significant(all / crowded, 3), unit: "×" },
				"concerns on Home": metric(home),
				"all rows, not stored": metric(newRows),
				"row with a year of samples": metric(yearRow),
				"year of progress": metric(storedYear),
				"year of progress, not stored": metric(newYear),
			},
			notes: [
				`Each person has ${DAYS} days of sessions. One has samples for all of them. The others have samples for the last 7 days, and their rows look up 80 sessions each.`,
				"Results are stored unless a metric says otherwise. The times exclude drawing the page. Each other room has 10 sessions.",
			],
		};
	} finally {
		await year.stop();
	}
}
