import { ListenerSet } from "@sensocto/protocol";
import type { Scope, Worker } from "@sensocto/supervision";
import type { Searchable } from "../../domain/search/searchable.ts";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import { may } from "../../policy/may.ts";
import type { ProfileResource } from "../../policy/resources.ts";
import type { UserStore } from "./user-store.ts";

/** Dependencies of {@link PublicPeople}. */
export interface PublicPeopleContext {
	readonly database: DatabaseRef;
	readonly users: Pick<UserStore, "onChange">;
}

/**
 * The users with a public profile, searchable by name.
 *
 * Invariant: no other users are loaded, so their data cannot leak through this class.
 */
export class PublicPeople implements Worker, Searchable {
	readonly kind = "person";
	readonly #context: PublicPeopleContext;
	readonly #names = new Map<string, string>();
	readonly #listeners = new ListenerSet<[id: string]>();

	constructor(context: PublicPeopleContext) {
		this.#context = context;
	}

	async start(scope: Scope): Promise<void> {
		scope.defer(this.#context.users.onChange((id) => this.#read(id)));
		await this.#read();
	}

	all(): Iterable<string> {
		return this.#names.keys();
	}

	onChange(listener: (id: string) => void): () => void {
		return this.#listeners.add(listener);
	}

	/** Returns the user's name, or undefined if the profile is not public. */
	nameOf(id: string): string | undefined {
		return this.#names.get(id);
	}

	text(id: string) {
		const name = this.#names.get(id);
		return name === undefined ? undefined : { name };
	}

	/** Returns a profile as the resource of a permission check. */
	resource(id: string): ProfileResource {
		return { kind: "profile", id, isPublic: this.#names.has(id) };
	}

	isVisibleTo(...[who, id]: Parameters<Searchable["isVisibleTo"]>): boolean {
		return may(who, "see", this.resource(id));
	}

	show(id: string) {
		const title = this.#names.get(id);
		return title === undefined ? undefined : { kind: this.kind, id, title, path: `/people/${id}` };
	}

	/** Reloads one user, or all users if no id is given. */
	async #read(id?: string): Promise<void> {
		const rows = await this.#context.database
			.get()
			.kysely.selectFrom("users")
			.select(["id", "name"])
			.where("is_public", "=", true)
			.where("banned", "=", false)
			.$if(id !== undefined, (query) => query.where("id", "=", id!))
			.execute();
		const changed = new Set([
			...(id === undefined ? this.#names.keys() : [id]),
			...rows.map((row) => row.id),
		]);
		for (const each of changed) this.#names.delete(each);
		for (const row of rows) this.#names.set(row.id, row.name);
		for (const each of changed) this.#listeners.emit(each);
	}
}
