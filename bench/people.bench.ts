import { DAY_MS } from "@sensocto/protocol";
import type { HostedPerson, Progress } from "@sensocto/protocol/schemas";
import type { BenchContext, Result } from "./benchmark.ts";
import { DAYS, HostedYear, PEOPLE } from "./load/hosted-year.ts";
import { median, significant } from "./statistics.ts";

export const name = "people";
export const description =
	"Loads the People page of a host with 100 people in 10 rooms. Each person has a year of weekly group sessions and of shared daily practice. As in the web UI, the list comes first, and then the results of the 10 rows on the screen, which are computed from the beats of each person's last 7 days";
export const target =
	"≤ 1 s for the list and the results of the rows on the screen, with 2 000 rooms of other hosts on the server";

const TARGET_S = 1;
const OTHER_ROOMS = 2_000;
/** The rows on a laptop's screen, and how many of them the web UI requests concurrently. */
const ROWS = { visible: 10, concurrent: 3 };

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

async function readResults(year: HostedYear, people: readonly HostedPerson[]): Promise<void> {
	const waiting = people.values();
	const readRows = async (): Promise<void> => {
		for (const { id, recent_sessions } of waiting) {
			const path = `/api/progress?person=${id}&limit=${recent_sessions.length}`;
			const { sessions } = await year.asHost<Progress>(path);
			const measured = sessions.filter(({ results }) => results.coherence.value !== null);
			if (measured.length < recent_sessions.length) throw new Error("a row has no results");
		}
	};
	await Promise.all(Array.from({ length: ROWS.concurrent }, readRows));
}

async function readScreen(year: HostedYear): Promise<void> {
	const people = await readList(year);
	await readResults(year, people.slice(0, ROWS.visible));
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
		const first = await timed(() => readScreen(year));
		// The threads are now running, but their code is not optimised yet.
		await readScreen(year);
		const screen = await measure(() => readScreen(year));
		const crowded = await measure(() => readList(year));
		const all = await timed(async () => readResults(year, await readList(year)));
		const metric = (value: number) => ({ value: significant(value, 3), unit: "s" });
		return {
			metrics: {
				screen: metric(screen),
				"screen, first after a start": metric(first),
				"list only": metric(crowded),
				"list only, without other hosts' rooms": metric(alone),
				"all rows": metric(all),
			},
			met: Math.max(screen, first) <= TARGET_S,
			acceptable: 0.6 * screen <= TARGET_S,
			notes: [
				`Each person has ${DAYS} days of sessions. Only those of the last 7 days have samples, because the page reads no older ones.`,
				"Nothing is cached. The times exclude drawing the page. Each other room has 10 sessions.",
				"The first screen also starts three analysis threads. They stop after an idle minute, so most visits to a quiet server start them.",
			],
		};
	} finally {
		await year.stop();
	}
}
