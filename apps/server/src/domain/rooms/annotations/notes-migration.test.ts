import { randomUUID } from "node:crypto";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { expect, it, onTestFinished } from "vitest";
import { MIGRATIONS } from "../../../infrastructure/database/all-migrations.ts";
import { migrate } from "../../../infrastructure/database/migrate.ts";
import { startTemporaryDatabase } from "../../../infrastructure/database/temporary-database.ts";

const [FIRST, NEXT, HOST, OWNER, STRANGER] = Array.from({ length: 5 }, () => randomUUID());

it("limits the notes of version 1.6 to their authors' rooms, and gives a guest's notes to the account", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { kysely, pool } = database.get();
	await pool.query("drop schema public cascade; create schema public");
	await migrate(kysely, Object.fromEntries(Object.entries(MIGRATIONS).filter(([name]) => name < "0635")));
	await pool.query(`
		insert into users (id, name, email, guest_ids) values ('${HOST}', 'H', 'h@example.org', '{guest_1}'),
			('${OWNER}', 'O', 'o@example.org', '{}'), ('${STRANGER}', 'S', 's@example.org', '{}');
		insert into rooms (id, name, owner_id, join_code)
			values ('${FIRST}', 'First', '${HOST}', 'AAAAAAAA'), ('${NEXT}', 'Next', '${OWNER}', 'BBBBBBBB');
		insert into room_memberships (room_id, user_id, role) values ('${FIRST}', '${HOST}', 'owner');
		insert into sensors (id, external_id, name, sensor_type, provenance, owner_id, visibility)
			values (gen_random_uuid(), 'belt', 'belt', 'strap', 'real', '${OWNER}', 'room');
		insert into sensor_grants (room_id, sensor_id, terms, grants, is_paused)
			values ('${FIRST}', 'belt', '{}', '[]', true), ('${NEXT}', 'belt', '{}', '[]', false);
		insert into room_annotations (id, room_id, author_id, author_name, type, at, sensor_id)
			select gen_random_uuid(), '${LOBBY_ROOM_ID}', id, position::text, 'note', now(), 'belt'
			from unnest(array['${HOST}', 'guest_1', '${OWNER}', '${STRANGER}']) with ordinality authors (id, position)`);
	await migrate(kysely, MIGRATIONS);
	expect(
		(await pool.query("select author_id, shared_in from room_annotations order by author_name")).rows,
	).toEqual([
		{ author_id: HOST, shared_in: [FIRST] },
		{ author_id: HOST, shared_in: [FIRST] },
		{ author_id: OWNER, shared_in: null },
		{ author_id: STRANGER, shared_in: [] },
	]);
});
