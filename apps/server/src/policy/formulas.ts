import { actorOf, type Identity, type Person, personOf } from "./identity.ts";
import type { SensorResource } from "./resources.ts";

/** Whether a caller reads every user's formulas. Operator tokens do, but admins and open mode do not. */
export function readsAllFormulas(who: Identity): boolean {
	return (who.kind === "token" || who.kind === "view") && personOf(who) === null;
}

/** Whether a person has written a formula. */
export function hasWritten({ id, restrictedTo }: Person, formula: SensorResource): boolean {
	return formula.owner === id && restrictedTo === undefined;
}

/** Whether a caller may read a formula. A viewer token that names sensors must also name all of its inputs. */
export function readsFormula(who: Identity, formula: SensorResource): boolean {
	const named = who.kind === "view" ? who.sensors : null;
	if (named !== null && formula.formulaOf?.some((id) => !named.has(id))) return false;
	const person = actorOf(who);
	return readsAllFormulas(who) || (person !== null && hasWritten(person, formula));
}
