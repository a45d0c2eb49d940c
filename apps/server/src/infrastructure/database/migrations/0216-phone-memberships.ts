import { type Kysely, sql } from "kysely";
import type { Migration } from "kysely/migration";

/**
 * Makes a membership the parent of its paired phone's code and key.
 *
 * The triggers delete them in the transaction that ends the right to share, whichever version runs it. Joining again
 * therefore cannot make them valid.
 */
export const phoneMembershipsMigration: Migration = {
	async up(db: Kysely<unknown>): Promise<void> {
		await sql`
			create index tokens_of_phones on tokens ((claims ->> 'roomId')) where purpose in ('phone_code', 'phone_key');

			-- The arguments name the columns of the room and of the person. Without a person, all phones are revoked.
			create function revoke_phones() returns trigger language plpgsql as $$
			begin
				delete from tokens
				where purpose in ('phone_code', 'phone_key')
					and claims ->> 'roomId' = to_jsonb(old) ->> tg_argv[0]
					and (tg_nargs = 1 or subject = to_jsonb(old) ->> tg_argv[1]);
				return null;
			end $$;

			create trigger phone_owner_left after delete on room_memberships
				for each row execute function revoke_phones('room_id', 'user_id');
			create trigger phone_owner_demoted after update of role on room_memberships
				for each row when (new.role = 'viewer') execute function revoke_phones('room_id', 'user_id');
			create trigger phone_owner_left after delete on room_guests
				for each row execute function revoke_phones('room_id', 'guest_id');
			create trigger phone_owner_demoted after update of role on room_guests
				for each row when (new.role is null or new.role = 'viewer')
				execute function revoke_phones('room_id', 'guest_id');
			create trigger phone_room_deleted after update of deleted_at on rooms
				for each row when (new.deleted_at is not null) execute function revoke_phones('id')`.execute(db);
	},
};
