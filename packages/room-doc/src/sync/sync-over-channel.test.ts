import { fromBase64, toBase64 } from "@sensocto/protocol";
import { expect, it } from "vitest";
import { type Link, loadAutomerge, RoomDoc, syncOverChannel } from "../index.ts";
import { sampleAnnotation } from "../testing/sample-annotation.ts";
import { sampleRoom } from "../testing/sample-room.ts";

await loadAutomerge();

const open = (digit: string): RoomDoc => new RoomDoc({ session: digit.repeat(32), now: () => 0 });

/** A server and a client that sends no heartbeats, like most programs. */
class Connection {
	readonly server = open("a");
	readonly client = open("b");
	/** Whether the server drops the client's frames, as it does while it withholds the document. */
	isDropping = false;
	readonly #frames: (() => unknown)[] = [];
	#link: Link | undefined;
	#receive = (_payload: unknown): void => {};
	#joined = (): void => {};

	constructor() {
		syncOverChannel(this.client, {
			on: (_event, callback) => {
				this.#receive = callback;
				return () => {};
			},
			onJoin: (callback) => {
				this.#joined = callback;
				return () => {};
			},
			send: (_event, payload) => {
				const bytes = fromBase64((payload as { frame: string }).frame);
				if (!this.isDropping) this.#frames.push(() => this.#link?.receive(bytes));
				return true;
			},
		});
	}

	get isInSync(): boolean {
		return this.client.isCurrent && String(this.client.heads) === String(this.server.heads);
	}

	/** @param early Number of frames that the client receives before it learns of the join. */
	join(early = 0): void {
		this.server.announceSaved(this.server.heads);
		this.#link = this.server.connect((bytes) => {
			this.#frames.push(() => this.#receive({ frame: toBase64(bytes) }));
		});
		for (let count = 0; count < early; count++) this.#frames.shift()?.();
		this.#joined();
		this.deliver();
	}

	leave(): void {
		this.#link?.close();
	}

	deliver(): void {
		while (this.#frames.length > 0) this.#frames.shift()!();
	}
}

it.each([0, 1, 2])("catches up if %i frames overtake each join", (early) => {
	const connection = new Connection();
	for (let join = 0; join < 4; join++) {
		connection.server.putAnnotation(sampleAnnotation(`n${join}`));
		if (join === 2) connection.server.closeEpoch();
		connection.join(early);
		expect(connection.isInSync, `join ${join}`).toBe(true);
		connection.leave();
	}
});

it("repeats a lost request for a new epoch with the server's next heartbeat", () => {
	const connection = new Connection();
	connection.server.closeEpoch();
	connection.isDropping = true;
	connection.join();
	connection.isDropping = false;
	connection.server.beat();
	connection.deliver();
	expect(connection.isInSync).toBe(true);
});

it("gets the projection across an epoch, and after a lost request", () => {
	const connection = new Connection();
	const { client, server } = connection;
	server.closeEpoch();
	for (const name of ["Choir", "Band"]) {
		server.project({ ...sampleRoom, name });
		connection.isDropping = name === "Band";
		connection.join();
		connection.isDropping = false;
		server.beat();
		connection.deliver();
		expect(client.state.room?.name).toBe(name);
		connection.leave();
	}
});

it("catches up after a synchronisation that was interrupted before two erasures", () => {
	const connection = new Connection();
	const { client, server } = connection;
	server.putAnnotation(sampleAnnotation("erased"));
	connection.join();
	connection.leave();
	server.putAnnotation(sampleAnnotation("missed"));
	connection.isDropping = true;
	connection.join();
	connection.leave();
	expect(client.isCurrent).toBe(false);
	server.removeAnnotation("erased");
	for (let erasure = 0; erasure < 2; erasure++) {
		server.closeEpoch();
		server.forgetEarlierEpochs();
	}
	connection.isDropping = false;
	connection.join();
	expect([connection.isInSync, Object.keys(client.state.annotations)]).toEqual([true, ["missed"]]);
});
