import { expect } from "vitest";

/** Runs one statement in the server's database. */
export type Query = (text: string) => Promise<unknown>;

/**
 * Checks that a response is the same with the stored results of some sessions as without them. Afterwards, the results
 * are stored again, so that the next check finds any that should have become invalid.
 */
export async function expectSameWithoutStoredResults<Response>(
	query: Query,
	sessionIds: readonly string[],
	read: () => Promise<Response>,
): Promise<Response> {
	const withStored = await read();
	await query(`delete from session_results where session_id = any('{${sessionIds}}')`);
	expect(withStored, "stored results differ from computed ones").toEqual(await read());
	return withStored;
}
