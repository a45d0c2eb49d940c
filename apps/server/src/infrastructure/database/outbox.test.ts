import { FakeClock } from "@sensocto/testkit";
import { sql } from "kysely";
import { expect, it, onTestFinished } from "vitest";
import type { Database } from "./database.ts";
import { Outbox } from "./outbox.ts";
import { silentLogger, startTemporaryDatabase } from "./temporary-database.ts";

it("finds the recent and the undelivered events without reading the others", async () => {
	const database = await startTemporaryDatabase();
	onTestFinished(() => database.stop());
	const { kysely } = database.get();
	await sql`
		insert into outbox (id, at, topic, subject, event, is_told)
		select gen_random_uuid(), now() - age, 'rooms', subject, '{}', is_told
		from (values ('old', interval '1 h', true, 5000), ('undelivered', interval '1 h', false, 1), ('recent', '-1 h', true, 1))
			as kind (subject, age, is_told, count), generate_series(1, count);
		analyze outbox`.execute(kysely);

	// The statistics of a transaction are current, unlike the table's.
	await kysely.transaction().execute(async (transaction) => {
		const rowsRead = async (): Promise<number> => {
			const { rows } = await sql<{ count: number }>`
				select (seq_tup_read + idx_tup_fetch)::int as count from pg_stat_xact_user_tables where relname = 'outbox'
			`.execute(transaction);
			return rows[0]!.count;
		};
		const get = () => ({ kysely: transaction }) as unknown as Database;
		const outbox = new Outbox({
			database: { get },
			clock: new FakeClock(),
			log: silentLogger,
			topic: "rooms",
		});
		const delivered: string[] = [];
		const before = await rowsRead();
		await outbox.poll(async (subject) => void delivered.push(subject));
		expect(delivered).toEqual(["undelivered", "recent"]);
		expect((await rowsRead()) - before).toBeLessThan(20);
	});
});
