import { systemClock } from "@sensocto/supervision";
import { afterAll, beforeAll, expect, it } from "vitest";
import { OwnerRows } from "../../domain/sensor-index/owner-rows.ts";
import {
	silentLogger,
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../infrastructure/database/temporary-database.ts";
import type { User } from "../../policy/identity.ts";
import { AuditLog } from "./audit-log.ts";

const ANN: User = { kind: "user", id: crypto.randomUUID(), name: "Ann", role: "user", sessionId: "1" };

let temporary: TemporaryDatabase;

beforeAll(async () => {
	temporary = await startTemporaryDatabase();
});
afterAll(() => temporary.stop());

it("lists a download with the owner's file ticket, but none of the owner's own actions", async () => {
	const database = { get: () => temporary.database };
	await temporary.database.pool.query(
		"insert into users (id, name, email, email_verified) values ($1, 'Ann', 'ann@example.org', true)",
		[ANN.id],
	);
	const sensor = { id: "belt", name: "Belt", type: "belt", provenance: "real" } as const;
	await new OwnerRows(database, systemClock).claim(sensor, ANN.id, "room");
	const audit = new AuditLog({ clock: systemClock, log: silentLogger }, database);
	const write = (action: string, changes: object): Promise<boolean> =>
		audit.write(ANN, { action, entity: "sensors", entityId: "belt", changes });

	await write("export", { format: "ndjson" });
	await write("export", { format: "ndjson", ticket: "file" });
	await write("change", { ticket: "file" });

	expect(await audit.readsOf(["belt"], ANN.id, 10)).toEqual([
		{ at: expect.any(Date), reader: "Ann", action: "export", sensor_id: "belt", ticket: "file" },
	]);
	expect(await audit.changesOf(["belt"], ANN.id, 10)).toEqual([]);
});
