import { expect, it } from "vitest";
import { authorLabel, withMembership } from "./annotation-author.ts";

const MEMBERS = ["host", "guest_1"];
const labelOf = (id: string, name: string): string =>
	authorLabel(withMembership({ author: { id, name } }, (each) => MEMBERS.includes(each)).author);

it.each([
	["host", "Ann", "Ann"],
	["guest_1", "Ann", "Ann (guest)"],
	["guest_1", "Guest", "Guest"],
	["peer:1", "Ann", "Ann (via link)"],
	["user of another server", "Ann", "Ann (external)"],
	["peer:1", `Ann\n${" ".repeat(500)}\u202e.`, "Ann . (via link)"],
	["peer:1", "a".repeat(500), `${"a".repeat(60)} (via link)`],
])("labels the author %s", (id, name, label) => expect(labelOf(id, name)).toBe(label));
