/*
 * SQL for repeating the changes in `restore_journal`. The temporary table `later` has the journal's entries that the backup
 * lacks. Its column `state` has each entry's row as JSON, or null if the replaced database had no such row.
 */

const BY_ID = "t.id = j.subject_id::uuid";
const IN_ROOM = "t.room_id = nullif(j.room_id, '')::uuid";
const OF_SENSOR = "t.sensor_id = (select external_id from sensors where id = j.subject_id::uuid)";

/** The condition under which the row `t` of each journaled table belongs to the entry `j`. */
const MATCHES = {
	users: BY_ID,
	accounts: BY_ID,
	two_factors: "t.user_id = j.subject_id::uuid",
	sessions: BY_ID,
	tokens: BY_ID,
	guests: "t.id = j.subject_id",
	sensors: BY_ID,
	sensor_grants: `${IN_ROOM} and ${OF_SENSOR}`,
	sensor_offers: OF_SENSOR,
	rooms: BY_ID,
	room_memberships: `${IN_ROOM} and t.user_id = j.subject_id::uuid`,
	room_guests: `${IN_ROOM} and t.guest_id = j.subject_id`,
	room_docs: "t.room_id = j.subject_id::uuid",
	room_tickets: "t.signature = j.subject_id",
	room_annotations: `${IN_ROOM} and ${BY_ID}`,
	blob_refs: `${IN_ROOM} and t.name = j.subject_id`,
	recordings: BY_ID,
	view_links: BY_ID,
} as const;

type Source = keyof typeof MATCHES;

/** The entries of one table. `offset 0` keeps the planner from casting the ids of other tables' entries. */
const entries = (source: Source | "erasures", condition = "true"): string =>
	`(select * from later where source = '${source}' and ${condition} offset 0) j`;

/** A row that is missing without having been deleted was only lost in an earlier restore. */
const DELETED = "is_deleted and state is null";
const PRESENT = "state is not null";
const CHANGED = `(${DELETED} or ${PRESENT})`;

const remove = (source: Source, condition = DELETED): string =>
	`delete from ${source} t using ${entries(source, condition)} where ${MATCHES[source]}`;

/** Updates the restored rows. The assignments can refer to the later row as `l`. */
const update = (source: Source, assignments: string, condition = "true"): string =>
	`update ${source} t set ${assignments}
	from ${entries(source, PRESENT)}, jsonb_populate_record(null::${source}, j.state) l
	where ${MATCHES[source]} and ${condition}`;

const copied = (columns: string): string =>
	columns
		.split(" ")
		.map((name) => `${name} = l.${name}`)
		.join();

const isUser = (id: string): string => `exists (select from users where id = ${id})`;

/** Statements that fill `later` from the database that is about to be replaced. */
export const READ_LATER: readonly string[] = [
	"create temporary table later on commit drop as select *, null::jsonb as state from restore_journal",
	...Object.entries(MATCHES).map(
		([source, matches]) =>
			`update later j set state = (select to_jsonb(t) - 'snapshot' from ${source} t where ${matches})
			where source = '${source}'`,
	),
	`create temporary table later_departures on commit drop as
		select room_id, user_id, was_viewer, blocked_code from room_departures`,
	"create temporary table later_merged on commit drop as select unnest(guest_ids) from users",
	`create temporary table later_permanent on commit drop as select room_id, sensor_id from room_sensors`,
	"create temporary table later_attached on commit drop as select id from attached_recordings",
	`create temporary table later_edits on commit drop as
		select e.*, s.id as sensor_row_id, s.removed_at is not null as is_whole
		from sample_edits e join sensors s on s.external_id = e.sensor_id;
	create index on later_edits (sensor_id)`,
];

const ERASED_IDS = "select subject_id from later where source = 'erasures'";
const CHANGED_ROOMS = "select subject_id::uuid from later where source = 'rooms'";
const ERASED_USERS = `select id from users where id::text in (${ERASED_IDS})`;

/** Statements that apply `later` to the restored rows, in order. Nothing that the backup lacks is created, except stops and second factors. */
export const APPLY_LATER: readonly string[] = [
	update("users", "banned = true, ban_reason = l.ban_reason", "l.banned"),
	update("users", "role = 'user'", "l.role = 'user'"),
	update("accounts", copied("password")),
	remove("two_factors", CHANGED),
	`insert into two_factors select l.*
		from ${entries("two_factors", PRESENT)}, jsonb_populate_record(null::two_factors, j.state) l where ${isUser("l.user_id")}`,
	`update users t set two_factor_enabled = exists (select from two_factors where user_id = t.id and verified)
		from ${entries("two_factors", CHANGED)} where ${BY_ID}`,
	// The next sign-in would otherwise link the provider again.
	`update users u set has_unlinked_provider = true from accounts t, ${entries("accounts", DELETED)}
		where ${BY_ID} and t.user_id = u.id and t.provider_id <> 'credential'`,
	update("tokens", copied("revoked_at"), "l.revoked_at is not null"),
	update("guests", copied("key_hashes replaced_key_hashes devices generation restricted_to")),
	update("room_docs", "secret = null", "t.secret <> l.secret is not false"),
	update("room_tickets", "issuer_id = null", "l.issuer_id is null"),
	...(["accounts", "sessions", "tokens", "room_tickets", "recordings"] as const).map((source) =>
		remove(source),
	),
	remove("sensor_offers", "true"),
	// The restored view may show more than the link has shown since its last change.
	remove("view_links", "true"),
	// The room's document would bring a shared annotation back, so the server removes it from there when it starts.
	`insert into erasures (kind, subject_ids) select 'annotation', array[j.room_id, j.subject_id]
		from room_annotations t, ${entries("room_annotations", DELETED)} where ${MATCHES.room_annotations} and t.audience = 'room'`,
	`${remove("room_annotations")} and t.audience <> 'room'`,
	// The document lists files too. A recording that is still attached has only had its file replaced.
	`insert into erasures (kind, subject_ids) select 'room file', array[j.room_id, j.subject_id]
		from blob_refs t, ${entries("blob_refs", DELETED)} where ${MATCHES.blob_refs}
			and (t.room_id, t.name) not in (select room_id, source from attached_recordings where id in (table later_attached))`,

	update("sensors", copied("visibility public_sharing link_sharing wearers was_withdrawn")),
	update(
		"sensors",
		copied("owner_id guest_id"),
		`(${isUser("l.owner_id")} or l.owner_id is null and l.removed_at is null)`,
	),
	// The new owner has no account in the backup. The former owner must neither read the sensor nor take it along.
	update(
		"sensors",
		"owner_id = null, visibility = 'private'",
		`t.owner_id is not null and l.owner_id is not null and not ${isUser("l.owner_id")}`,
	),

	`create temporary table restored_grants on commit drop as
		select s.id::text as sensor_row_id, g.room_id::text from sensor_grants g join sensors s on s.external_id = g.sensor_id`,
	`with replaced as (${remove("sensor_grants", "true")} returning t.room_id, t.sensor_id)
		delete from room_sensors where (room_id, sensor_id) in (table replaced except table later_permanent)`,
	`insert into sensor_grants select l.*
		from ${entries("sensor_grants", PRESENT)}, jsonb_populate_record(null::sensor_grants, j.state) l
		where l.room_id in (select id from rooms) and exists (select from sensors where id = j.subject_id::uuid)
			and (l.is_paused or l.is_hidden or (j.subject_id, j.room_id) in (table restored_grants))`,

	update(
		"rooms",
		copied("join_code deleted_at is_public waiting_room live_audience history_audience guest_retention"),
	),
	update("rooms", copied("owner_id"), isUser("l.owner_id")),
	`update rooms t set deleted_at = coalesce(deleted_at, now()) from ${entries("rooms", DELETED)}
		where ${MATCHES.rooms} and t.owner_id is not null`,
	update("room_memberships", copied("role joined_at reads_earlier practice_grants")),
	remove("room_memberships"),
	`insert into room_departures (room_id, user_id, was_viewer, blocked_code) select d.* from later_departures d
		where room_id in (select id from rooms) and user_id in (select id from users)
			and (user_id::text, room_id::text) in (select subject_id, room_id from later where source = 'room_memberships')
		on conflict (room_id, user_id) do update set was_viewer = excluded.was_viewer, blocked_code = excluded.blocked_code`,
	update("room_guests", copied("role joined_at reads_earlier was_viewer blocked_code practice_grants")),
	// A room whose later owner the backup lacks passes to an admin, as in the deletion of an account.
	`update rooms r set owner_id = coalesce((
			select user_id from room_memberships where room_id = r.id and role = 'admin' and user_id not in (${ERASED_USERS})
			order by joined_at limit 1), owner_id)
		where owner_id in (${ERASED_USERS}) and deleted_at is null`,
	`update room_memberships m set role = 'admin' from rooms r
		where r.id = m.room_id and m.role = 'owner' and m.user_id <> r.owner_id`,
	`insert into room_memberships (room_id, user_id, role)
		select id, owner_id, 'owner' from rooms where owner_id is not null and id in (${CHANGED_ROOMS})
		on conflict (room_id, user_id) do update set role = 'owner'`,

	// The server erases the rest when it starts. Until then, the sensors must not count as the platform's.
	`update sensors set visibility = 'private' where owner_id in (${ERASED_USERS}) or guest_id in (${ERASED_IDS})`,
	`insert into erasures (kind, subject_ids) select 'person', array[subject_id] from ${entries("erasures")}
		where not exists (select from users where id::text = subject_id)`,
	`delete from users where id in (${ERASED_USERS})`,
	// A guest who has moved to an account stays, because the move is not repeated.
	remove("guests", `${DELETED} and subject_id not in (table later_merged)`),
	`delete from guests where id in (${ERASED_IDS})`,
];
