import { createHash } from "node:crypto";
import type { JsonValue } from "@sensocto/protocol";
import type { NewView } from "@sensocto/protocol/schemas";
import type { Kysely } from "kysely";
import type { DatabaseRef } from "../../infrastructure/database/database.ts";
import type { Schema } from "../../infrastructure/database/schema.ts";
import { type FindSensor, isViewerUrl, viewOfUrl } from "./view-of-url.ts";
import { VIEW_QUOTA, type ViewStore } from "./view-store.ts";

/** Dependencies of {@link convertPreferenceViews}. */
export interface PreferenceViewsContext {
	readonly database: DatabaseRef;
	readonly gate: { readonly isOpen: boolean };
	readonly store: Pick<ViewStore, "addAll" | "idsOf">;
}

type Preferences = Record<string, JsonValue>;

const PREFIX = "view:";
/** The preference that lists the hashes of the views that were converted, but could not be removed yet. */
const CONVERTED = "converted_views";

/**
 * Converts a user's preferences `view:NAME`, each a URL of the viewer, to saved views.
 *
 * A migration cannot do this: the URL of a sensor's page stands for the signals that its reader may see, which only the
 * policy knows. The preferences remain until the upgrade gate opens, because the previous release lists them. Those beyond
 * the account's limit remain until there is space.
 */
export async function convertPreferenceViews(
	{ database, gate, store }: PreferenceViewsContext,
	owner: string,
	findSensor: FindSensor,
): Promise<void> {
	const read = (db: Kysely<Schema>) =>
		db.selectFrom("user_preferences").select("ui_state").where("user_id", "=", owner);
	const before = (await read(database.get().kysely).executeTakeFirst())?.ui_state ?? {};
	const { isOpen } = gate;
	const pending = viewsIn(before)
		.filter(({ hash }) => !convertedIn(before).has(hash))
		.slice(0, Math.max(0, VIEW_QUOTA.views - store.idsOf(owner).size));
	if (pending.length === 0 && !(isOpen && CONVERTED in before)) return;

	const views = new Map<string, NewView>();
	for (const { hash, key, url } of pending)
		views.set(hash, await viewOfUrl(key.slice(PREFIX.length), url, findSensor));

	await store.addAll(owner, async (db) => {
		// Another request may have converted some of them meanwhile.
		const { ui_state: state } = await read(db).forUpdate().executeTakeFirstOrThrow();
		const converted = convertedIn(state);
		const added = viewsIn(state).filter(({ hash }) => views.has(hash) && !converted.has(hash));
		for (const { hash } of added) converted.add(hash);
		if (isOpen) {
			for (const { hash, key } of viewsIn(state)) if (converted.has(hash)) delete state[key];
			delete state[CONVERTED];
		} else state[CONVERTED] = [...converted];
		await db
			.updateTable("user_preferences")
			.set({ ui_state: JSON.stringify(state) })
			.where("user_id", "=", owner)
			.execute();
		return added.map(({ hash }) => views.get(hash)!);
	});
}

function viewsIn(preferences: Preferences): { hash: string; key: string; url: string }[] {
	return Object.entries(preferences).flatMap(([key, url]) => {
		if (!key.startsWith(PREFIX) || !isViewerUrl(url)) return [];
		return {
			key,
			url,
			hash: createHash("sha256")
				.update(JSON.stringify([key, url]))
				.digest("hex")
				.slice(0, 16),
		};
	});
}

function convertedIn({ [CONVERTED]: hashes }: Preferences): Set<JsonValue> {
	return new Set(Array.isArray(hashes) ? hashes : []);
}
