/** Creates a room for the given account, and is killed between the commit and the notification. */
import { systemClock } from "@sensocto/supervision";
import type { RoomEvent } from "../../src/domain/rooms/room.ts";
import { RoomRows } from "../../src/domain/rooms/room-rows.ts";
import { RoomStore } from "../../src/domain/rooms/room-store.ts";
import { Database } from "../../src/infrastructure/database/database.ts";
import { Outbox } from "../../src/infrastructure/database/outbox.ts";
import { silentLogger, temporaryScope } from "../../src/infrastructure/database/temporary-database.ts";

const [dataDir = "", owner = ""] = process.argv.slice(2);
const database = new Database({ dataDir, clock: systemClock, logger: silentLogger });
await database.start(temporaryScope([]));
const access = { get: () => database };
const outbox = new Outbox<RoomEvent>({
	clock: systemClock,
	database: access,
	log: silentLogger,
	topic: "rooms",
});
const store = new RoomStore({
	clock: systemClock,
	log: silentLogger,
	outbox,
	rows: new RoomRows(access, outbox),
	audience: { roomChanged: () => {} },
	ownership: { share: () => {} },
	bytes: (count) => crypto.getRandomValues(new Uint8Array(count)),
});
store.onChange(() => process.kill(process.pid, "SIGKILL"));
await store.make(owner, {
	name: "Untold",
	description: null,
	is_public: true,
	is_persisted: true,
	waiting_room: false,
	calls_enabled: true,
	media_playback_enabled: true,
	object_3d_enabled: true,
	live_audience: "everyone",
	history_audience: "everyone",
	guest_retention: "always",
});
