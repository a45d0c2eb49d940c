import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Deletes the record of which sensors were viewed in succession, which versions up to 1.6 kept.
 *
 * Also records the demo's course that version 1.3 has simulated, with its plan. It had six weekly meetings, and the last
 * was one day before the room was created.
 */
export const oldStatesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			delete from bio_states where module = 'CoAccess';
			with course as (
				insert into demo_course (started_at, weeks, practised_until)
				select date_trunc('hour', created_at, 'UTC') - (24 + 5 * 7 * 24) * interval '1 hour', 6, 'epoch' from rooms
				where id = '00000000-0000-8000-8000-000000000002' and not exists (select from demo_course)
					and exists (select from demo_room_steps where step = 'sessions')
				returning started_at
			)
			insert into practice_plans (room_id, plan, set_at)
			select '00000000-0000-8000-8000-000000000002',
				'{"rhythm": {"rate": 6, "ratio": {"inhale": 4, "hold": 0, "exhale": 6}}, "minutes": 5, "days_per_week": 4}',
				started_at
			from course on conflict do nothing`.execute(db);
	},
};
