import { SensoctoError } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import { type Selectable, sql } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { type RowLimit, withinLimits } from "../../infrastructure/database/row-limits.ts";
import { uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import type { MessageMappingsTable } from "./tables.ts";
import { isValidFilter, matchesFilter } from "./topics/topic-filter.ts";

/** A stored mapping. */
export type Mapping = Omit<Selectable<MessageMappingsTable>, "created_at" | "updated_at">;

/** A placeholder in a mapping's sensor id: a level of the topic, counted from 1, or the path of a field. */
export const PLACEHOLDER = /\{([1-9]\d*|\$[^{}]*)\}/g;

const MAX_PER_OWNER = 1_000;

/** Returns the key of one owner's topic. An owner's filters with wildcards share one key. */
const topicKey = (owner: string | null, topic: string): string =>
	`${owner ?? ""} ${/[+#]/.test(topic) && isValidFilter(topic) ? "#" : topic}`;

/** The mappings of all owners. A change is stored before it takes effect. */
export class Mappings {
	readonly #database: DatabaseRef;
	readonly #clock: Clock;
	readonly #byId = new Map<string, Mapping>();
	readonly #byTopic = new SetIndex<string, Mapping>();
	readonly #byOwner = new SetIndex<string | null, Mapping>();

	constructor(database: DatabaseRef, clock: Clock) {
		this.#database = database;
		this.#clock = clock;
	}

	/** Loads the mappings with these ids, or all of them. */
	async load(ids?: readonly string[]): Promise<void> {
		const all = this.#kysely
			.selectFrom("message_mappings")
			.select(["id", "owner_id", "topic", "path", "sensor_id", "attribute_id", "unit", "scale", "offset"]);
		const rows = await (ids === undefined ? all : all.where("id", "in", ids)).execute();
		this.#update(ids ?? [], rows);
	}

	/** Returns all mappings. */
	all(): Mapping[] {
		return [...this.#byId.values()];
	}

	/** Returns the mappings of one owner. */
	ownedBy(owner: string | null): Mapping[] {
		return [...this.#byOwner.get(owner)];
	}

	get(id: string): Mapping | undefined {
		return this.#byId.get(id);
	}

	/** Returns the mappings that apply to a sender's messages on a topic. */
	of(owner: string | null, topic: string): readonly Mapping[] {
		const filters = [...this.#byTopic.get(topicKey(owner, "#"))];
		const exact = topic === "#" ? [] : this.#byTopic.get(`${owner ?? ""} ${topic}`);
		return [...exact, ...filters.filter((each) => matchesFilter(each.topic, topic))];
	}

	/** Creates a mapping. @throws SensoctoError `too_many_mappings`, `signal_already_mapped` */
	async add(fields: Omit<Mapping, "id">): Promise<Mapping> {
		const { attribute_id, owner_id, sensor_id } = fields;
		const own = sql`message_mappings where ${owner_id === null ? sql`owner_id is null` : sql`owner_id = ${owner_id}`}`;
		const isSame = (each: Mapping): boolean =>
			each.sensor_id === sensor_id && each.attribute_id === attribute_id;
		const limits: RowLimit[] = [
			{
				rows: own,
				max: MAX_PER_OWNER,
				error: () => new SensoctoError("too_many_mappings", { limit: MAX_PER_OWNER }),
			},
			{
				rows: sql`${own} and sensor_id = ${sensor_id} and attribute_id = ${attribute_id}`,
				max: 1,
				error: () =>
					new SensoctoError("signal_already_mapped", {
						topic: (this.ownedBy(owner_id).find(isSame) ?? fields).topic,
					}),
			},
		];
		const mapping = { ...fields, id: uuidV7(this.#clock.now()) };
		await withinLimits(this.#kysely, limits, (transaction) =>
			transaction.insertInto("message_mappings").values(mapping).execute(),
		);
		this.#update([], [mapping]);
		return mapping;
	}

	/** Deletes a mapping. The samples that it has stored are kept. */
	async remove(id: string): Promise<void> {
		await this.#kysely.deleteFrom("message_mappings").where("id", "=", id).execute();
		this.#update([id], []);
	}

	/** Drops the mappings of a deleted account from memory. Their rows were deleted with the account. */
	release(owner: string): void {
		this.#update(
			this.ownedBy(owner).map(({ id }) => id),
			[],
		);
	}

	#update(removed: readonly string[], added: readonly Mapping[]): void {
		for (const id of [...removed, ...added.map((mapping) => mapping.id)]) {
			const known = this.#byId.get(id);
			if (known !== undefined) this.#index(known, false);
		}
		for (const mapping of added) this.#index(mapping, true);
	}

	#index(mapping: Mapping, isIncluded: boolean): void {
		const { id, owner_id, topic } = mapping;
		if (isIncluded) this.#byId.set(id, mapping);
		else this.#byId.delete(id);
		this.#byTopic.set(topicKey(owner_id, topic), mapping, isIncluded);
		this.#byOwner.set(owner_id, mapping, isIncluded);
	}

	get #kysely() {
		return this.#database.get().kysely;
	}
}
