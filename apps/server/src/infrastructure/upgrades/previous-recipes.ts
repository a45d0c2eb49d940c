import type { Recipe } from "@sensocto/protocol/schemas";
import { type Kysely, sql } from "kysely";

// Version 1.7 rejects `keep_late_lines`, and keeps such lines if a recipe's `rules` are 1.3 or earlier.

const keepsLateLines = ({ rules }: Recipe): boolean => rules !== undefined && rules <= "1.3";

/** Reads a stored recipe that version 1.7 may have written. */
export const fromPreviousRecipe = <R extends Recipe>(row: R): R =>
	keepsLateLines(row) ? { ...row, keep_late_lines: true } : row;

/** Returns the form in which a recipe is stored. Version 1.7 can read it until the upgrade gate opens. */
export function toPreviousRecipe(recipe: Recipe, isGateOpen: boolean): Recipe {
	const { keep_late_lines: keeps = false, rules, ...rest } = recipe;
	if (isGateOpen) return { ...rest, ...(keeps && { keep_late_lines: true }) };
	const fitting = keeps === keepsLateLines(recipe) ? rules : keeps ? "1.3" : "1.7";
	return { ...rest, ...(fitting && { rules: fitting }) };
}

/** Replaces `rules` in the stored recipes, once no node of version 1.7 needs it. */
export async function removeRules(db: Kysely<unknown>): Promise<void> {
	await sql`
		update sensor_recipes set recipe = recipe - 'rules'
			|| case when recipe ->> 'rules' <= '1.3' then '{"keep_late_lines": true}' else '{}' end::jsonb
		where recipe -> 'rules' is not null`.execute(db);
}
