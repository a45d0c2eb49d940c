import type { PeerStorage } from "@sensocto/peer";
import { randomId } from "../../stores/random-id.ts";
import { committed, settled } from "../../ui/indexed-db.ts";

const STORE = "values";

/** Runs one transaction. It has its own connection, because Safari closes those of a page in the background. */
async function transact<T>(name: string, work: (values: IDBObjectStore) => Promise<T>): Promise<T> {
	const request = indexedDB.open(name, 1);
	request.addEventListener("upgradeneeded", () => request.result.createObjectStore(STORE));
	const database = await settled(request);
	try {
		const transaction = database.transaction(STORE, "readwrite");
		const [result] = await Promise.all([work(transaction.objectStore(STORE)), committed(transaction)]);
		return result;
	} finally {
		database.close();
	}
}

/** Opens a room's database. Only the last tab to open it can write, so a tab that wakes up cannot undo newer work. */
export async function openRoomStorage(name: string): Promise<PeerStorage> {
	const owner = randomId();
	// If the storage is unavailable, every write fails too, and the page reports that.
	await transact(name, (values) => settled(values.put(owner, "owner"))).catch(() => {});
	return {
		get: (key) => transact(name, (values) => settled(values.get(key))).catch(() => undefined),
		set: (key, value) =>
			transact(name, async (values) => {
				if ((await settled(values.get("owner"))) === owner) values.put(value, key);
				else values.transaction.abort();
			}),
	};
}
