import type { RoomRole } from "@sensocto/protocol";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { ANONYMOUS, type Identity, ignoringStops, OPEN, personOf } from "./identity.ts";
import { type Action, may, mayKnowName, mayRemoveMember, maySeeInLobby, seesEverything } from "./may.ts";
import { type NoteResource, PLATFORM, type Resource, type SensorResource } from "./resources.ts";
import { mayKick } from "./rooms.ts";
import { allowed, GUEST, room, sensor, shared, user } from "./testing/fixtures.ts";

const RESOURCES: readonly Resource[] = [
	PLATFORM,
	{ kind: "operations" },
	{ kind: "self" },
	{ kind: "view", id: "v" },
	{ kind: "connector", id: "c", owner: "ann" },
	{ kind: "profile", id: "bob", isPublic: true },
	{ kind: "profile", id: "bob", isPublic: false },
	sensor({ owner: "ann", visibility: "private" }),
	room(false, { ann: "owner" }),
];

describe("may", () => {
	it("denies everything to anonymous callers, and allows everything to operators, admins and in open mode", () => {
		const trusted: Identity[] = [OPEN, { kind: "token", name: "lab" }, user("eve", "admin")];
		for (const resource of RESOURCES) {
			expect(allowed(ANONYMOUS, resource)).toBe("");
			for (const who of trusted.map(ignoringStops)) expect(allowed(who, resource)).toBe("see feed change");
		}
		expect(trusted.every(seesEverything)).toBe(true);
		expect([ANONYMOUS, user("ann"), GUEST].some(seesEverything)).toBe(false);
	});

	it("lets people change their own resources, see public ones and send data to new sensors", () => {
		const ann = user("ann");
		expect(allowed(ann, sensor({ owner: "ann", visibility: "private" }))).toBe("see feed change");
		expect(allowed(ann, sensor({ owner: "bob" }))).toBe("see");
		expect(allowed(ann, sensor({ owner: "bob", visibility: "room" }))).toBe("");
		expect(allowed(ann, sensor({ isNew: true }))).toBe("see feed");
		expect(allowed(GUEST, sensor({ isNew: true }))).toBe("see feed");
		expect(allowed(ann, PLATFORM)).toBe("see");
		expect(allowed(ann, { kind: "operations" })).toBe("");
		expect(allowed(ann, { kind: "self" })).toBe("see feed change");
		expect(allowed(GUEST, { kind: "self" })).toBe("see");
		for (const who of [ann, GUEST]) {
			expect(allowed(who, { kind: "profile", id: "bob", isPublic: true })).toBe("see");
			expect(allowed(who, { kind: "profile", id: "bob", isPublic: false })).toBe("");
		}
	});

	it("shows a shared sensor to room members, or to everyone in a public room, but never a private sensor", () => {
		const inside = sensor({
			owner: "bob",
			visibility: "room",
			rooms: [[room(false, { ann: "viewer" }), shared("bob")]],
		});
		expect(may(user("ann"), "see", inside)).toBe(true);
		expect(may(user("eve"), "see", inside)).toBe(false);
		expect(may(GUEST, "see", { ...inside, rooms: [[room(true), shared("bob")]] })).toBe(true);
		expect(may(user("ann"), "see", { ...inside, visibility: "private" })).toBe(false);
	});

	it("shows a replay only to callers who can see the original, even if they own the replay", () => {
		const replay = (original: Partial<SensorResource>) =>
			sensor({ owner: "ann", original: sensor(original) });
		expect(allowed(user("ann"), replay({ owner: "ann", visibility: "private" }))).toBe("see feed change");
		expect(allowed(user("bob"), replay({ owner: "ann", visibility: "private" }))).toBe("");
		expect(allowed(user("bob"), replay({ owner: "ann" }))).toBe("see");
		expect(may(user("ann"), "see", replay({ owner: "bob", visibility: "private" }))).toBe(false);
	});

	it("limits a viewer token to viewing its sensors, within its creator's permissions", () => {
		const view = (sensors: string[] | null, person?: Identity): Identity => ({
			kind: "view",
			sensors: sensors && new Set(sensors),
			...(person && { person: personOf(person)! }),
		});
		expect(allowed(view(["a"]), sensor())).toBe("see");
		expect(allowed(view(null), sensor({ owner: "bob", visibility: "private" }))).toBe("see");
		expect(allowed(view(["b"]), sensor())).toBe("");
		expect(allowed(view(null, user("ann")), sensor({ owner: "bob", visibility: "private" }))).toBe("");
		expect(allowed(view(null), PLATFORM)).toBe("");
	});

	it("gives a personal token its owner's permissions", () => {
		const token: Identity = { kind: "token", name: "belt", person: { id: "ann", role: "user" } };
		for (const resource of RESOURCES) expect(allowed(token, resource)).toBe(allowed(user("ann"), resource));
	});

	it("shows a computed sensor only to callers who can see all of its inputs", () => {
		const computed = sensor({ inputs: [sensor(), sensor({ owner: "ann", visibility: "private" })] });
		expect([allowed(user("ann"), computed), allowed(user("bob"), computed)]).toEqual(["see", ""]);
	});

	it("reserves connectors, messages and private profiles for their owner", () => {
		for (const resource of [
			{ kind: "connector", id: "c", owner: "ann" },
			{ kind: "messages", owner: "ann" },
			{ kind: "profile", id: "ann", isPublic: false },
		] as const)
			expect([allowed(user("ann"), resource), allowed(user("bob"), resource)]).toEqual([
				"see feed change",
				"",
			]);
		expect(allowed(user("ann"), { kind: "connector", id: "c", owner: null })).toBe("feed");
		expect(allowed(user("ann"), { kind: "messages", owner: null })).toBe("");
		expect(allowed(GUEST, { kind: "messages", owner: "guest_1" })).toBe("see");
	});
});

const ROLES: readonly RoomRole[] = ["owner", "admin", "member", "viewer"];

describe("rooms", () => {
	it.each([
		["owner", "see, take part, share, change, simulate, promote, delete"],
		["admin", "see, take part, share, change, simulate"],
		["member", "see, take part, share"],
		["viewer", "see"],
		["nobody", ""],
	])("%s may: %s", (role, expected) => {
		const there = room(false, role === "nobody" ? {} : { ann: role as RoomRole });
		const actions: Action[] = ["see", "take part", "share", "change", "simulate", "promote", "delete"];
		expect(actions.filter((action) => may(user("ann"), action, there)).join(", ")).toBe(expected);
	});

	it("does not let anyone remove the owner, themselves, or a member of equal or higher role", async () => {
		const role = fc.constantFrom(...ROLES);
		await fc.assert(
			fc.property(role, role, (mine, theirs) => {
				const there = room(true, { ann: mine, bob: theirs });
				const [rank, other] = [ROLES.indexOf(mine), ROLES.indexOf(theirs)];
				expect(mayKick({ id: "ann", role: "user" }, "bob", there)).toBe(rank < 2 && rank < other);
				expect(mayKick({ id: "ann", role: "user" }, "ann", there)).toBe(false);
			}),
		);
	});

	it("lets hosts and admins remove a member, but not the owner", () => {
		const there = room(false, { ann: "owner", bob: "admin", cy: "admin", di: "member" });
		const removable = (who: Identity) =>
			[...there.members.keys()].filter((id) => mayRemoveMember(who, id, there));
		for (const who of [OPEN, user("eve", "admin"), user("ann")])
			expect(removable(who)).toEqual(["bob", "cy", "di"]);
		expect(removable(user("bob"))).toEqual(["di"]);
		for (const who of [ANONYMOUS, user("di"), user("eve")]) expect(removable(who)).toEqual([]);
		expect(mayRemoveMember(user("ann"), "stranger", there)).toBe(false);
	});

	it("lets everyone participate in the lobby, and no one change it", () => {
		const lobby = { ...room(true), isLobby: true };
		const actions: Action[] = ["see", "take part", "share", "change", "delete"];
		expect(actions.filter((action) => may(GUEST, action, lobby))).toEqual(["see", "take part"]);
		expect(actions.filter((action) => may(GUEST, action, room(true)))).toEqual(["see"]);
	});
});

describe("notes and guided sessions", () => {
	const there = room(false, { host: "admin", author: "member", member: "member", viewer: "viewer" });
	const whoMay = (action: Action, resource: Resource): string =>
		[...there.members.keys(), "stranger"].filter((id) => may(user(id), action, resource)).join(" ");
	const note: NoteResource = { kind: "note", authorId: "author", audience: "room", room: there };

	it.each([
		["room", "host author member viewer", "host author"],
		["hosts", "host author", "host author"],
		["author", "author", "author"],
	] as const)("a note for %s is read by: %s, and deleted by: %s", (audience, readers, editors) => {
		expect(whoMay("see", { ...note, audience })).toBe(readers);
		expect(whoMay("change", { ...note, audience })).toBe(editors);
	});

	it("a note about a sensor is hidden with that sensor, but a host can still delete it", () => {
		const about = { ...note, sensor: sensor({ owner: "author", visibility: "private" }) };
		expect([whoMay("see", about), whoMay("change", about)]).toEqual(["author", "host author"]);
	});

	it("a sensor's owner can delete any note about it, but reads no private one", () => {
		const about = { ...note, audience: "author", sensor: sensor({ owner: "stranger" }) } as const;
		expect([whoMay("see", about), whoMay("change", about)]).toEqual(["author", "author stranger"]);
	});

	it("an author who has become a viewer cannot delete their note", () => {
		expect(whoMay("change", { ...note, authorId: "viewer" })).toBe("host");
	});

	it("a session is visible to the room and to former participants, and only hosts change it", () => {
		const session: Resource = { kind: "session", room: there, sensors: [sensor({ owner: "member" })] };
		expect(whoMay("see", session)).toBe("host author member viewer");
		const attended = { ...session, sensors: [sensor({ owner: "stranger" })] };
		expect(whoMay("see", attended)).toBe("host author member viewer stranger");
		expect(whoMay("change", attended)).toBe("host");
	});

	it("a practice is not visible to the next owner of its sensor", () => {
		const practice = { ...room(false, { author: "owner" }), practiceOf: "author" };
		const sensors = [sensor({ owner: "stranger" })];
		expect(whoMay("see", { kind: "session", room: practice, sensors })).toBe("author");
	});
});

describe("people", () => {
	const rooms = [room(false, { ann: "owner", guest_2: "member" })];

	it("a name is visible if the profile is public or the caller shares a room", () => {
		const profile = { kind: "profile", id: "guest_2", isPublic: false } as const;
		const callers = [user("ann"), OPEN, user("bob"), ANONYMOUS];
		expect(callers.map((who) => mayKnowName(who, profile, rooms))).toEqual([true, true, false, false]);
		expect(mayKnowName(user("bob"), { ...profile, isPublic: true }, rooms)).toBe(true);
	});

	it("the lobby shows a person only to themselves, to admins and to the members of their rooms", () => {
		const callers = [user("ann"), OPEN, user("bob"), ANONYMOUS];
		expect(callers.map((who) => maySeeInLobby(who, "guest_2", rooms))).toEqual([true, true, false, false]);
		expect(callers.map((who) => maySeeInLobby(who, "bob", []))).toEqual([false, true, true, false]);
	});
});
