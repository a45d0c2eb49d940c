import { isDeepStrictEqual } from "node:util";
import type { PresenceUpdate, PresentPerson, RoomRole, SharedCursor } from "@sensocto/protocol";
import { isEntityId, isRecord } from "@sensocto/protocol";

/** Somebody in a room: pages and devices of one person are one. */
export interface Attending {
	readonly id: string;
	readonly name: string;
}

/** How one page of somebody shows that they are there. */
interface Look {
	readonly panel: string | null;
	readonly cursor: SharedCursor | null;
}

interface Entry {
	readonly name: string;
	/** By the id of the page, the one that moved last at the end. */
	readonly looks: Map<string, Look>;
	/** Whether the others are told of them. */
	readonly isShown: boolean;
}

const NOWHERE: Look = { panel: null, cursor: null };
const NOBODY: ReadonlyMap<string, PresentPerson> = new Map();

/** Names of panels and lenses are short. */
const MAX_PANEL = 64;

/** People told of at most: everybody who comes in gets them all. Who comes later takes part unseen. */
export const MAX_SHOWN = 500;

/** Who is in a room, and where they look: told as it changes, and kept nowhere. */
export class Presence {
	readonly #people = new Map<string, Entry>();
	/** Those who are in the room on other servers. */
	#elsewhere: ReadonlyMap<string, PresentPerson> = NOBODY;
	#changed = new Set<string>();
	#shown = 0;
	readonly #roleOf: (personId: string) => RoomRole | null;

	constructor(roleOf: (personId: string) => RoomRole | null) {
		this.#roleOf = roleOf;
	}

	/** Number of people. */
	get size(): number {
		return this.#people.size;
	}

	/** Somebody opened a page; `page` is its id. @returns whether it is the first one of that person */
	enter({ id, name }: Attending, page: string): boolean {
		const entry = this.#people.get(id) ?? { name, looks: new Map(), isShown: this.#shown < MAX_SHOWN };
		const isFirst = entry.looks.size === 0;
		if (isFirst && entry.isShown) this.#shown++;
		this.#people.set(id, entry);
		entry.looks.set(page, NOWHERE);
		this.#note(id, entry);
		return isFirst;
	}

	/** A page was closed. @returns whether it was the last one of that person */
	leave(id: string, page: string): boolean {
		const entry = this.#people.get(id);
		if (entry?.looks.delete(page) !== true) return false;
		if (entry.looks.size === 0) {
			this.#people.delete(id);
			if (entry.isShown) this.#shown--;
		}
		this.#note(id, entry);
		return entry.looks.size === 0;
	}

	look(id: string, page: string, look: Partial<Look>): void {
		const entry = this.#people.get(id);
		const before = entry?.looks.get(page);
		if (entry === undefined || before === undefined) return;
		entry.looks.delete(page);
		entry.looks.set(page, { ...before, ...look });
		this.#note(id, entry);
	}

	/** Takes who is in the room on other servers. @returns whether that has changed */
	follow(people: readonly PresentPerson[]): boolean {
		const before = this.#elsewhere;
		this.#elsewhere = new Map(people.slice(0, MAX_SHOWN).map((person) => [person.id, person]));
		for (const id of new Set([...before.keys(), ...this.#elsewhere.keys()]))
			if (!isDeepStrictEqual(before.get(id), this.#elsewhere.get(id))) this.#changed.add(id);
		return this.#changed.size > 0;
	}

	/** Who is in the room on this server, as far as others are told. */
	here(): PresentPerson[] {
		return [...this.#people.keys()].flatMap((id) => this.#view(id) ?? []);
	}

	/** Somebody's role is another one. */
	changed(id: string): void {
		const entry = this.#people.get(id);
		if (entry !== undefined) this.#note(id, entry);
	}

	/** Everybody, for who comes in. */
	whole(): PresenceUpdate {
		const others = [...this.#elsewhere.values()].filter(({ id }) => !this.#people.has(id));
		return { full: true, people: [...this.here(), ...others], gone: [] };
	}

	/** What has changed since this was last asked; undefined for nothing. */
	takeChanges(): PresenceUpdate | undefined {
		if (this.#changed.size === 0) return undefined;
		const update: PresenceUpdate = { people: [], gone: [] };
		for (const id of this.#changed) {
			const person = this.#view(id);
			if (person === undefined) update.gone.push(id);
			else update.people.push(person);
		}
		this.#changed = new Set();
		return update;
	}

	#note(id: string, { isShown }: Entry): void {
		if (isShown) this.#changed.add(id);
	}

	#view(id: string): PresentPerson | undefined {
		const entry = this.#people.get(id);
		if (entry === undefined) return this.#elsewhere.get(id);
		if (!entry.isShown) return undefined;
		const { panel, cursor } = [...entry.looks.values()].at(-1)!;
		return { id, name: entry.name, role: this.#roleOf(id), sessions: entry.looks.size, panel, cursor };
	}
}

/** Reads where a page says that its person looks; undefined for what makes no sense. */
export function readLook(payload: unknown): Partial<Look> | undefined {
	if (!isRecord(payload)) return undefined;
	const { cursor, panel } = payload;
	const look: { panel?: string | null; cursor?: SharedCursor | null } = {};
	if (panel !== undefined) {
		if (panel !== null && (typeof panel !== "string" || panel.length > MAX_PANEL)) return undefined;
		look.panel = panel;
	}
	if (cursor !== undefined) {
		if (cursor !== null && (!isRecord(cursor) || !Number.isFinite(cursor.at))) return undefined;
		const sensor = cursor?.sensor_id;
		look.cursor = cursor && { at: cursor.at as number, sensor_id: isEntityId(sensor) ? sensor : null };
	}
	return look;
}
