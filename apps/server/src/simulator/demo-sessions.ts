import { setImmediate as nextTurn } from "node:timers/promises";
import { DAY_MS, MINUTE_MS, type SharedPacer } from "@sensocto/protocol";
import { pastSamples, type Scenario } from "@sensocto/simulator";
import type { Clock } from "@sensocto/supervision";
import type pg from "pg";
import type { PracticePlans } from "../domain/practice/practice-plans.ts";
import { feelingSignals } from "../domain/recordings/sessions/feeling-signals.ts";
import type { StoredPhase } from "../domain/recordings/tables.ts";
import { LEAD_IN_MS } from "../domain/reports/member-signals.ts";
import type { Room } from "../domain/rooms/room.ts";
import type { DatabaseRef } from "../infrastructure/database/database.ts";
import { uuidV7 } from "../infrastructure/database/uuid-v7.ts";
import { getOrInsert } from "../infrastructure/get-or-insert.ts";
import type { HistoryPart, StoredSignal } from "../storage/history/part.ts";
import type { AdoptedSensor } from "../storage/history/staging/adopt-series.ts";
import type { StagedSamples, StagedSeries } from "../storage/history/staging/staged-samples.ts";
import { continueCourse, currentCourse, DEMO_PLAN, DEMO_RATIO, type DemoSession } from "./demo-course.ts";
import { recordCourse, recordedCourse, usedHours } from "./demo-course-rows.ts";

/** A less steady person would often not follow the pacer at all, and such a session counts for no trend. */
const MIN_STEADINESS = 0.47;

/** The simulator's values depend on the time. Every course is simulated from this time, so that its results are the same. */
const SIMULATED_START_MS = Date.UTC(2026, 0, 5);

/** Dependencies of {@link storeDemoSessions}. */
export interface DemoSessionsContext {
	readonly clock: Clock;
	readonly database: DatabaseRef;
	readonly history: Pick<HistoryPart, "seriesOf" | "stage">;
	readonly plans: Pick<PracticePlans, "set">;
}

/** A session that is being generated. Times are in ms since 1970. */
interface PastSession extends Pick<DemoSession, "feeling" | "fromMs" | "isPractice" | "name" | "skill"> {
	readonly sensorIds: readonly string[];
	readonly toMs: number;
	readonly phases: readonly StoredPhase[];
	/** The pacer of each paced phase. */
	readonly pacers: readonly SharedPacer[];
}

/** The staged series of the scenario, by sensor id and attribute id. */
type Series = ReadonlyMap<string, Map<string, StagedSeries>>;

/**
 * Simulates the sessions that the demo room's course has had since the last call, and stores them and their samples in one
 * transaction. Their reports are computed on request, like any others.
 *
 * @returns false while the live run has not stored every signal. The earlier samples are added to its series.
 */
export async function storeDemoSessions(
	{ clock, database, history, plans }: DemoSessionsContext,
	room: Room,
	scenario: Scenario,
	signal: AbortSignal,
): Promise<boolean> {
	const stored = new Map<string, StoredSignal[]>();
	for (const { attributes, id } of scenario.connectors.flatMap(({ sensors }) => sensors)) {
		const signals = await history.seriesOf(
			id,
			attributes.map((each) => each.id),
		);
		if (signals.length < attributes.length) return false;
		stored.set(id, signals);
	}
	const nowMs = clock.now();
	const { kysely } = database.get();
	const recorded = await recordedCourse(kysely);
	const before = currentCourse(recorded, nowMs);
	const used = await usedHours(kysely, [...stored.values()].flat(), before.startedAt - DAY_MS);
	const { course, sessions: due } = continueCourse(before, nowMs, used);
	if (due.length === 0) return true;
	// The plan is set only once, so that the user's changes stay.
	if (recorded === undefined)
		await plans.set({ roomId: room.id, personId: null }, DEMO_PLAN, new Date(course.startedAt));
	const sensorIds = [...stored.keys()];
	const sessions = due.map((session) => plan(session, sensorIds));
	const shiftMs = course.startedAt - SIMULATED_START_MS;
	const simulated = due.map((session) => plan({ ...session, fromMs: session.fromMs - shiftMs }, sensorIds));
	const staged = history.stage(uuidV7(nowMs));
	const series: Series = new Map(
		Array.from(stored, ([id, signals]) => [
			id,
			new Map(signals.map((each) => [each.attribute_id, stage(staged, each)])),
		]),
	);
	try {
		for (const session of simulated) await simulate(scenario, session, shiftMs, series, signal);
		for (const session of sessions) stageFeeling(staged, session, series);
		await staged.adopt(adopted(scenario, series, sessions.at(-1)!.toMs), async (client) => {
			for (const session of sessions) await insertSession(client, room, session);
			await recordCourse(client, course);
		});
	} catch (error) {
		// After a stop, `StagingCleaner` deletes the samples.
		if (!signal.aborted) await staged.discard();
		throw error;
	}
	return true;
}

function plan({ people, phases, ...session }: DemoSession, allIds: readonly string[]): PastSession {
	const pacers: SharedPacer[] = [];
	let atMs = session.fromMs;
	const stored = phases.map(([phaseName, minutes, rate]): StoredPhase => {
		const run = { at_ms: atMs, phase: 0, ramp_ms: 0, until_ms: atMs + minutes * MINUTE_MS };
		atMs = run.until_ms;
		const phase = { id: uuidV7(run.at_ms), name: phaseName, duration_s: 60 * minutes };
		if (rate === undefined) return { ...phase, paced: false };
		pacers.push({ rate, ratio: DEMO_RATIO, run: { ...run, from_rate: rate } });
		return {
			...phase,
			paced: true,
			rhythm: { rate, ratio: DEMO_RATIO },
			pacer_rate: { min: rate, max: rate },
		};
	});
	const sensorIds = allIds.filter((_, index) => people.includes(index));
	return { ...session, sensorIds, toMs: atMs, phases: stored, pacers };
}

function stage(staged: StagedSamples, signal: StoredSignal): StagedSeries {
	return staged.series({
		attributeType: signal.attribute_type,
		unit: signal.unit,
		samplingRateHz: signal.sampling_rate_hz,
		provenance: "simulated",
		precision: signal.value_kind === "float4" ? 32 : 64,
		stride: signal.stride,
	});
}

function stageFeeling(
	staged: StagedSamples,
	{ feeling = {}, fromMs, sensorIds, toMs }: PastSession,
	series: Series,
): void {
	for (const signal of feelingSignals(feeling, toMs - fromMs)) {
		const { handle } = getOrInsert(series.get(sensorIds[0]!)!, signal.attribute_id, () =>
			staged.series({
				attributeType: signal.attribute_type,
				unit: null,
				samplingRateHz: null,
				provenance: "simulated",
				precision: 32,
				stride: 1,
			}),
		);
		handle.append(fromMs + signal.steps_ms[0]!, signal.values[0]!);
	}
}

async function simulate(
	scenario: Scenario,
	{ fromMs, pacers, sensorIds, skill, toMs }: PastSession,
	shiftMs: number,
	series: Series,
	signal: AbortSignal,
): Promise<void> {
	const thatWeek = structuredClone(scenario);
	for (const connector of thatWeek.connectors)
		connector.sensors = connector.sensors.filter(({ id }) => sensorIds.includes(id));
	for (const { traits } of thatWeek.connectors.flatMap(({ sensors }) => sensors))
		traits.follows_pacer = Math.min(1, Math.max(MIN_STEADINESS, skill * (traits.follows_pacer ?? 0)));
	const pacer = (_: string, timeMs: number) => pacers.findLast(({ run }) => run!.at_ms <= timeMs);
	for await (const samples of pastSamples(thatWeek, { fromMs: fromMs - LEAD_IN_MS, toMs, pacer })) {
		for (const { attributeId, payload, sensorId, timestampMs } of samples)
			series
				.get(sensorId)!
				.get(attributeId)!
				.handle.append(timestampMs + shiftMs, payload as number);
		await nextTurn();
		signal.throwIfAborted();
	}
}

function adopted({ connectors }: Scenario, series: Series, lastMs: number): AdoptedSensor[] {
	return connectors.flatMap((connector) =>
		connector.sensors.map(({ id, name, type }) => ({
			sensorId: id,
			name,
			type,
			connectorId: connector.id,
			connectorName: connector.name,
			connectorType: connector.type,
			source: "",
			ownerId: null,
			visibility: "public" as const,
			lastMs,
			newId: () => uuidV7(lastMs),
			attributes: Array.from(series.get(id)!, ([attributeId, { key }]) => ({ key, attributeId })),
		})),
	);
}

async function insertSession(
	client: pg.ClientBase,
	room: Room,
	{ fromMs, isPractice, name, phases, sensorIds, toMs }: PastSession,
): Promise<void> {
	const offsets = Object.fromEntries(sensorIds.map((id) => [id, 0]));
	await client.query(
		`insert into recordings (id, owner_id, room_id, name, from_at, to_at, sensors, phases, clock_offsets)
		values ($1, $2, $3, $4, $5, $6, $7, $8, $9)`,
		[
			uuidV7(fromMs),
			// A simulated person has no practice room. A session without an owner is practice in any room.
			isPractice ? null : room.ownerId,
			room.id,
			name,
			new Date(fromMs),
			new Date(toMs),
			JSON.stringify(sensorIds),
			JSON.stringify(phases),
			JSON.stringify(offsets),
		],
	);
}
