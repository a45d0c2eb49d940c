import { BoundedMap } from "@sensocto/protocol";
import { loadScenario, type Scenario, ScenarioError } from "@sensocto/simulator";
import { Threads } from "../infrastructure/threads.ts";

/** A longer text is parsed on a worker thread. */
const MAX_INLINE_LENGTH = 4_096;

/** Number of long texts whose results are cached, because each list of scenarios needs all of them. */
const MAX_CACHED = 16;

type Outcome = Scenario | Pick<ScenarioError, "problems">;

const threads = new Threads(import.meta.url, "other", (yaml: string): Outcome => {
	try {
		return loadScenario(yaml);
	} catch (error) {
		if (!(error instanceof ScenarioError)) throw error;
		return { problems: error.problems };
	}
});

const cache = new BoundedMap<string, Outcome>(MAX_CACHED);

/** Like `loadScenario`, but does not block the event loop. @throws ScenarioError */
export async function parseScenario(yaml: string): Promise<Scenario> {
	if (yaml.length <= MAX_INLINE_LENGTH) return loadScenario(yaml);
	const outcome = cache.get(yaml) ?? (await parseOnThread(yaml));
	cache.set(yaml, outcome);
	if ("problems" in outcome) throw new ScenarioError(outcome.problems);
	return outcome;
}

/** Checks the cache again, because an earlier job may have parsed the same text. */
function parseOnThread(yaml: string): Promise<Outcome> {
	return threads.withThread({ caller: "scenarios" }, async (run) => cache.get(yaml) ?? run(yaml, {}));
}
