import type { Caller } from "../access-fixture.ts";
import { expectSameWithoutStoredResults } from "../stored-results.ts";
import type { SteppedServer } from "./stepped-server.ts";

/** A finished copy of a scenario's session. Only finished sessions have stored results, so it ends in the future. */
export class FinishedSession {
	readonly #stepped: SteppedServer;
	readonly #id: string;

	private constructor(stepped: SteppedServer, id: string) {
		this.#stepped = stepped;
		this.#id = id;
	}

	static async copy(stepped: SteppedServer, sessionId: string, sensorId: string): Promise<FinishedSession> {
		const id = crypto.randomUUID();
		await stepped.query(`insert into recordings (id, owner_id, room_id, name, sensors, clock_offsets, phases, from_at, to_at)
			select '${id}', owner_id, room_id, 'Copy', '["${sensorId}"]', '{"${sensorId}": 0}', phases,
				from_at - interval '1 s', from_at + interval '5 min'
			from recordings where id = '${sessionId}'`);
		return new FinishedSession(stepped, id);
	}

	/** Checks a reader's report, after the owner's request has stored the results of all samples. */
	async check(owner: Caller, reader: Caller): Promise<void> {
		const read = async (by: Caller) =>
			(await this.#stepped.during(by.send("GET", `/api/reports/${this.#id}?only=people`))).body;
		await read(owner);
		await expectSameWithoutStoredResults(
			(text) => this.#stepped.query(text),
			[this.#id],
			() => read(reader),
		);
	}
}
