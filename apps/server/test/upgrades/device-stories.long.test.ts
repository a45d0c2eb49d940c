import { SeededRng } from "@sensocto/testkit";
import { beforeAll, describe, expect, it } from "vitest";
import { hasCommit, installRelease, PREVIOUS_RELEASE } from "../harness/previous-release.ts";
import { describeFaults, findFaults } from "../harness/stories/faults.ts";
import { generateStories, SOURCES } from "../harness/stories/generate.ts";
import { playUpgrade, type Signals } from "../harness/stories/play-upgrade.ts";
import { deviceOf } from "../harness/stories/story.ts";
import { SERVER_COMMAND } from "../launch-server.ts";

const PER_SOURCE = Number(process.env.STORIES_PER_SOURCE ?? 10);
const EARLIER = process.env.STORIES_FROM ?? PREVIOUS_RELEASE;
/** The commit under test. By default, it is this checkout. */
const TESTED = process.env.STORIES_TO;
const SEED = Number(process.env.STORIES_SEED ?? 3);

const stories = generateStories(new SeededRng(SEED), PER_SOURCE);

describe.skipIf(!hasCommit(EARLIER))(`devices across an upgrade from ${EARLIER}`, () => {
	let signals: { earlier: Signals; current: Signals };

	beforeAll(async () => {
		const earlier = (await installRelease(EARLIER)).command;
		const current = TESTED === undefined ? SERVER_COMMAND : (await installRelease(TESTED)).command;
		signals = await playUpgrade(stories, earlier, current);
	}, 1_500_000);

	it("raise an alarm from every kind of source", () => {
		const firing = [...signals.earlier.values()].filter(({ alarm }) =>
			[...alarm.values()].includes("firing"),
		);
		const devices = new Set(firing.map(({ sensorId }) => deviceOf(sensorId)));
		const sources = new Set(stories.filter(({ id }) => devices.has(id)).map(({ source }) => source));
		expect(Object.keys(SOURCES).filter((source) => !sources.has(source))).toEqual([]);
	});

	it("are stored as they were sent, and keep their signals, alarms and statistics", () => {
		const faults = findFaults(stories, signals.earlier, signals.current);
		const broken = [...Map.groupBy(faults, ({ story }) => story).values()];
		const report = [`STORIES_SEED=${SEED}`, ...broken.map(describeFaults)].join("\n\n");
		expect(broken.length, report).toBe(0);
	});
});
