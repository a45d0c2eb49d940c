import { hash } from "node:crypto";
import { unreadable } from "@sensocto/formats/messages";
import { BoundedMap } from "@sensocto/protocol";
import type { Entity } from "./discovery.ts";
import type { AnnouncementsTable } from "./tables.ts";
import { matchesFilter } from "./topics/topic-filter.ts";

const MAX_PER_OWNER = 5_000;
const MAX_TOTAL = 50_000;

/** Limits on the unread messages that wait for an announcement: their number, their length, and their age in ms. */
const HELD = { messages: 2_000, length: 4_096, ms: 30_000 };

interface Announced {
	/** Entities by their state and availability topics. */
	readonly byTopic: Map<string, Set<Entity>>;
	/** The keys of `byTopic` that contain a wildcard. */
	readonly filters: Set<string>;
	count: number;
	/** Number of reserved signals. They have the same limits as the entities, but are counted separately. */
	claims: number;
}

/**
 * The entities that each owner's devices have announced by Home Assistant discovery. They are stored, because a sleeping
 * device announces itself once. A change applies before it is saved, so a database outage does not reject it.
 */
export class Announcements {
	readonly #byId = new Map<string, { row: AnnouncementsTable; entities: readonly Entity[] }>();
	readonly #byOwner = new Map<string | null, Announced>();
	readonly #held = new BoundedMap<string, { readonly text: string; readonly at: number }>(HELD.messages);
	readonly #onAnnounced: (owner: string | null, topic: string) => void;
	#count = 0;
	#claims = 0;
	/** Called with the id of a row that a device has changed. */
	onChanged: ((id: string) => void) | undefined;

	/** @param onAnnounced Called with the state topic of each announced entity. */
	constructor(onAnnounced: (owner: string | null, topic: string) => void) {
		this.#onAnnounced = onAnnounced;
	}

	/**
	 * Replaces the entities of a discovery topic. Returns whether the topic is new.
	 * @throws SensoctoError `unreadable_data` if there are too many
	 */
	set(owner: string | null, configTopic: string, entities: readonly Entity[]): boolean {
		const id = hash("sha256", `${owner} ${configTopic}`);
		const before = this.#byId.get(id);
		const added = entities.length - (before?.entities.length ?? 0);
		const count = this.#byOwner.get(owner)?.count ?? 0;
		if (added > 0 && (count + added > MAX_PER_OWNER || this.#count + added > MAX_TOTAL))
			throw unreadable(
				`an announcement beyond the limit of ${MAX_PER_OWNER} per user or ${MAX_TOTAL} per server`,
			);
		const sensor_id = (entities[0]?.feeds ?? entities[0]?.sensorId ?? "").replaceAll("\0", "");
		const row = { id, owner, sensor_id, entities: JSON.stringify(entities), source: null };
		this.#replace(row, entities);
		if (row.entities !== (before?.row.entities ?? "[]")) this.onChanged?.(id);
		for (const { stateTopic } of entities) this.#onAnnounced(owner, stateTopic);
		return before === undefined;
	}

	/** Returns the entities whose state or availability is published on a topic. A state topic may have wildcards. */
	on(owner: string | null, topic: string): Entity[] {
		const own = this.#byOwner.get(owner);
		if (own === undefined) return [];
		const matching = [...own.filters].filter((filter) => matchesFilter(filter, topic));
		const byFilter = matching.flatMap((filter) =>
			[...own.byTopic.get(filter)!].flatMap((entity) =>
				entity.stateTopic === filter ? { ...entity, stateTopic: topic } : [],
			),
		);
		return [...(own.byTopic.get(topic) ?? []), ...byFilter];
	}

	/** Returns the SHA-256 hash of the state topic that has reserved a signal. */
	reservation(owner: string | null, sensorId: string, attributeId: string): string | undefined {
		return this.row(signalRowId(owner, sensorId, attributeId))?.source ?? undefined;
	}

	/** Reserves a signal for a state topic. Beyond the limits, a further signal stays unreserved. */
	reserve(owner: string | null, sensorId: string, attributeId: string, source: string): void {
		const id = signalRowId(owner, sensorId, attributeId);
		const before = this.row(id);
		if (before?.source === source) return;
		const claims = this.#byOwner.get(owner)?.claims ?? 0;
		if (before === undefined && (claims >= MAX_PER_OWNER || this.#claims >= MAX_TOTAL)) return;
		const sensor_id = sensorId.replaceAll("\0", "");
		this.#replace({ id, owner, sensor_id, entities: "[]", source }, []);
		this.onChanged?.(id);
	}

	/** Remembers an unread message, because a broker may deliver a retained value before its announcement. */
	hold(owner: string | null, topic: string, text: string, at: number): void {
		const key = `${owner} ${topic}`;
		if (key.length + text.length <= HELD.length) this.#held.set(key, { text, at });
	}

	/** Returns the recent unread message on a topic. */
	held(owner: string | null, topic: string, now: number): string | undefined {
		const held = this.#held.get(`${owner} ${topic}`);
		return held && now - held.at < HELD.ms ? held.text : undefined;
	}

	/** Returns the ids of the rows that pass a test. */
	find(test: (row: AnnouncementsTable) => boolean): string[] {
		return [...this.#byId.values()].flatMap(({ row }) => (test(row) ? row.id : []));
	}

	/** Drops the entities of a deleted account. Erasure deletes their rows. */
	release(owner: string): void {
		for (const { row } of this.#byId.values()) if (row.owner === owner) this.#remove(row);
	}

	row(id: string): AnnouncementsTable | undefined {
		return this.#byId.get(id)?.row;
	}

	/**
	 * Replaces the rows with these ids, or all of them, with those that `read` returns. A change that is `unsaved`, or made
	 * here in the meantime, takes precedence.
	 */
	async load(
		read: () => Promise<AnnouncementsTable[]>,
		unsaved: ReadonlySet<string>,
		ids?: readonly string[],
	): Promise<void> {
		const before = new Map(this.#byId);
		const rows = await read();
		const isOld = (id: string): boolean => !unsaved.has(id) && this.#byId.get(id) === before.get(id);
		const gone = (ids ?? [...before.keys()]).filter(isOld);
		const stored = rows.filter(({ id }) => isOld(id));
		for (const id of gone) if (before.has(id)) this.#remove(before.get(id)!.row);
		for (const row of stored) this.#replace(row, JSON.parse(row.entities));
	}

	#remove(row: AnnouncementsTable): void {
		this.#replace({ ...row, source: null }, []);
	}

	#replace(row: AnnouncementsTable, entities: readonly Entity[]): void {
		const own = this.#byOwner.get(row.owner) ?? {
			byTopic: new Map(),
			filters: new Set(),
			count: 0,
			claims: 0,
		};
		const addedClaims = (row.source ? 1 : 0) - (this.row(row.id)?.source ? 1 : 0);
		own.claims += addedClaims;
		this.#claims += addedClaims;
		const before = this.#byId.get(row.id)?.entities ?? [];
		own.count += entities.length - before.length;
		this.#count += entities.length - before.length;
		for (const entity of before)
			for (const topic of topicsOf(entity)) {
				const others = own.byTopic.get(topic);
				if (!others?.delete(entity) || others.size > 0) continue;
				own.byTopic.delete(topic);
				own.filters.delete(topic);
			}
		for (const entity of entities)
			for (const topic of topicsOf(entity)) {
				own.byTopic.set(topic, (own.byTopic.get(topic) ?? new Set()).add(entity));
				if (/[+#]/.test(topic)) own.filters.add(topic);
			}
		if (entities.length === 0 && row.source === null) this.#byId.delete(row.id);
		else this.#byId.set(row.id, { row, entities });
		if (own.count + own.claims === 0) this.#byOwner.delete(row.owner);
		else this.#byOwner.set(row.owner, own);
	}
}

const signalRowId = (owner: string | null, sensorId: string, attributeId: string): string =>
	hash("sha256", JSON.stringify([owner, sensorId, attributeId]));

const topicsOf = ({ availability, stateTopic }: Entity): string[] => [
	stateTopic,
	...availability.map(({ topic }) => topic),
];
