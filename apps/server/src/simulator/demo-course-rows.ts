import { type Kysely, sql } from "kysely";
import type pg from "pg";
import type { Schema } from "../infrastructure/database/schema.ts";
import type { StoredSignal } from "../storage/history/part.ts";
import type { DemoCourse } from "./demo-course.ts";

/** Returns how far the demo's course has been simulated. */
export async function recordedCourse(kysely: Kysely<Schema>): Promise<DemoCourse | undefined> {
	const row = await kysely.selectFrom("demo_course").selectAll().executeTakeFirst();
	return (
		row && {
			startedAt: row.started_at.getTime(),
			weeks: row.weeks,
			practisedUntil: row.practised_until.getTime(),
		}
	);
}

/** Records the course, in the transaction that stores its sessions. */
export async function recordCourse(client: pg.ClientBase, course: DemoCourse): Promise<void> {
	await client.query("delete from demo_course");
	await client.query("insert into demo_course (started_at, weeks, practised_until) values ($1, $2, $3)", [
		new Date(course.startedAt),
		course.weeks,
		new Date(course.practisedUntil),
	]);
}

/** Returns the starts of the hours since a time in which one of these signals has samples, in ms. */
export async function usedHours(
	kysely: Kysely<Schema>,
	signals: readonly StoredSignal[],
	fromMs: number,
): Promise<Set<number>> {
	const { rows } = await sql<{ hour: Date }>`
		select distinct hour from history_hours
		where series_id = any(${signals.map(({ series_id }) => series_id)}::int[]) and hour >= ${new Date(fromMs)}`.execute(
		kysely,
	);
	return new Set(rows.map(({ hour }) => hour.getTime()));
}
