import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Stores which rooms a note about a sensor reaches, which sensors an annotation's author could see, and the
 * deletion that hides a note.
 *
 * An existing shared note in the lobby is limited to its author's rooms that have had the sensor. The owner's notes, and
 * those on a public sensor, were not written for a room and are left alone.
 */
export const sensorNotesMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			alter table room_annotations
				add column shared_in uuid[],
				add column has_sensor_list boolean not null default false,
				add column removal_id uuid references removals (id) on delete set null;
			create table annotation_sensors (
				room_id uuid not null,
				annotation_id uuid not null,
				sensor_id text not null,
				is_removed boolean not null default false,
				primary key (room_id, annotation_id, sensor_id),
				foreign key (room_id, annotation_id) references room_annotations (room_id, id) on delete cascade
			);
			create index annotation_sensors_sensor_id on annotation_sensors (sensor_id);
			create index room_annotations_removal_id on room_annotations (removal_id);
			create index room_annotations_of_whole_room on room_annotations (room_id, at) where sensor_id is null;
			create index users_guest_ids on users using gin (guest_ids);

			update room_annotations a set author_id = u.id from users u
			where a.sensor_id is not null and u.guest_ids @> array[a.author_id];

			with members as (
				select room_id, user_id::text as person_id, practice_grants <> '[]' as shares_practice from room_memberships
				union all select room_id, user_id::text, false from room_departures
				union all select room_id, guest_id, practice_grants <> '[]' from room_guests
			), notes as (
				select distinct a.room_id, a.author_id, a.sensor_id, coalesce(s.owner_id::text, s.guest_id) as owner_id
				from room_annotations a join sensors s on s.external_id = a.sensor_id
				where a.room_id = '00000000-0000-8000-8000-000000000001' and s.visibility <> 'public'
					and a.author_id is distinct from coalesce(s.owner_id::text, s.guest_id) and a.author_id not like 'token:%'
			), holders as (
				select n.sensor_id, g.room_id from notes n join sensor_grants g using (sensor_id)
				union select n.sensor_id, m.room_id from notes n join members m on m.person_id = n.owner_id and m.shares_practice
			), reach as (
				select n.author_id, n.sensor_id, array_agg(distinct m.room_id) as room_ids
				from notes n join members m on m.person_id = n.author_id
					join holders h on h.sensor_id = n.sensor_id and h.room_id = m.room_id
				where n.owner_id is not null or n.author_id not in (select id::text from users where role = 'admin')
				group by n.author_id, n.sensor_id
			)
			update room_annotations a set shared_in = coalesce(r.room_ids, '{}')
			from notes n left join reach r using (author_id, sensor_id)
			where (a.room_id, a.author_id, a.sensor_id) = (n.room_id, n.author_id, n.sensor_id)
				and (r.room_ids is not null or n.author_id not in (select id::text from users where role = 'admin'))`.execute(
			db,
		);
	},
};
