import type pg from "pg";

/** Returns an INSERT or UPDATE statement. `bind` adds a parameter, and returns its placeholder. */
export type Change = (bind: (value: unknown) => string) => string;

/**
 * Runs changes to different tables in their order, as one statement. Each round trip waits for a turn of the event loop,
 * which is long on a saturated server.
 *
 * @returns The number of rows that each has changed. A change that is undefined is left out.
 */
export async function applyChanges<Name extends string>(
	client: pg.ClientBase,
	changes: Readonly<Record<Name, Change | undefined>>,
): Promise<Partial<Record<Name, number>>> {
	const values: unknown[] = [];
	const bind = (value: unknown): string => `$${values.push(value)}`;
	const statements: string[] = [];
	const counts: string[] = [];
	for (const [name, change] of Object.entries<Change | undefined>(changes)) {
		if (change === undefined) continue;
		statements.push(`${name} as (${change(bind)} returning 1)`);
		counts.push(`(select count(*)::int from ${name}) as ${name}`);
	}
	if (statements.length === 0) return {};
	const { rows } = await client.query(`with ${statements.join(", ")} select ${counts.join(", ")}`, values);
	return rows[0];
}
