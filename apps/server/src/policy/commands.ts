import { actorOf, type Identity } from "./identity.ts";
import type { Resource } from "./resources.ts";

/**
 * Whether a caller may send commands to a sensor, and define its controls.
 *
 * A command acts in the physical world, so the admin role does not reach a sensor that has an owner, and a token needs
 * its own permission. An operator token with that permission counts as an admin.
 */
export function mayCommand(who: Identity, resource: Resource): boolean {
	if (resource.kind !== "sensor") return false;
	const { formulaOf, inputs, original, owner, sources } = resource;
	if ((original ?? inputs ?? sources ?? formulaOf) !== undefined) return false;
	if (who.kind === "token" && who.mayCommand !== true) return false;
	if (who.kind === "token" && who.person === undefined) return owner === null;
	const isPerson = who.kind === "token" || who.kind === "user" || who.kind === "guest" || who.kind === "open";
	const person = isPerson ? actorOf(who) : null;
	if (person === null || person.restrictedTo !== undefined) return false;
	return owner === null ? person.role === "admin" : owner === person.id;
}
