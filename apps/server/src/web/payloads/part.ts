import type { Release, Scope } from "@sensocto/supervision";
import { type Base, worker } from "../../part.ts";
import type { WebParts } from "../web-parts.ts";
import { Announcements } from "./announcements.ts";
import { knownAttributes } from "./known-attributes.ts";
import { Mappings } from "./mappings.ts";
import { MessageReader } from "./message-reader.ts";
import { RecentMessages } from "./recent-messages.ts";
import { Recipes } from "./recipes.ts";
import { senderRecipes } from "./sender-recipes.ts";
import { UnrecognisedMessages } from "./unrecognised.ts";

type Dependencies = Pick<WebParts, "accounts" | "database" | "sensorIndex">;

const EXPIRE_MS = 600_000;
const SAVE_MS = 1_000;

/** Reads the payloads of HTTP and MQTT devices, and lets users map those that it does not recognise. */
export function payloadsPart({ clock, log, parts }: Base, { accounts, database, sensorIndex }: Dependencies) {
	const mappings = new Mappings(database.ref, clock);
	const unrecognised = new UnrecognisedMessages();
	const announcements = new Announcements((owner, topic) => unrecognised.remove(owner, topic));
	const recipes = new Recipes(database.ref);
	const recent = new RecentMessages();
	const { gate } = database;
	const { given, ownership, registry, idResolver } = sensorIndex;
	const shared = { gate, given, ownership, recent, recipes, registry, idResolver };
	const reader = new MessageReader({
		announcements,
		clock,
		mappings,
		unrecognised,
		recipesOf: (who) => senderRecipes(shared, who),
		attributesOf: (who) => knownAttributes(sensorIndex, who),
	});
	accounts.onGone((personId) => {
		mappings.release(personId);
		unrecognised.remove(personId);
		announcements.release(personId);
	});
	const load = (ids?: readonly string[]) => announcements.load(database.ref.get().kysely, ids);
	const reload = (ids: string[], run: typeof load): unknown =>
		ids.length > 0 && run(ids).catch((err: unknown) => log.warn({ err }, "failed to reload device formats"));
	sensorIndex.sources.onDeleted(({ sensorId }) => recent.erase(sensorId));
	ownership.onPurged((sensorId) => {
		recipes.forget(sensorId);
		recent.erase(sensorId);
		const mapped = mappings.all().map(({ id }) => id);
		const announced = announcements.find(({ sensor_id }) => sensorId.startsWith(sensor_id));
		reload(mapped, (ids) => mappings.load(ids));
		reload(announced, load);
	});
	const failed = (err: unknown): void => log.debug({ err }, "failed to save device formats");
	const save = async (): Promise<void> => {
		await recipes.save((id) => !ownership.resource(id).isNew);
		await announcements.save(database.ref);
	};
	const start = async (scope: Scope): Promise<void> => {
		await Promise.all([mappings.load(), recipes.load(), load()]);
		// The timer runs only while changes are unsaved, so that an idle server does not wake up.
		let stopSaving: Release | undefined;
		const saved = (): void => {
			if (!recipes.isSaved) return;
			stopSaving?.();
			stopSaving = undefined;
		};
		announcements.onUnsaved = () => {
			stopSaving ??= scope.every(SAVE_MS, () => save().then(saved, failed));
		};
		recipes.onUnsaved = announcements.onUnsaved;
		announcements.onUnsaved();
		scope.every(EXPIRE_MS, () => {
			unrecognised.expire(clock.now());
			recent.expire(clock.now());
		});
	};
	const stop = () => save().catch(failed);
	return parts.make(
		{
			workers: [worker("MessageMappings", () => ({ start, stop }))],
			caches: {
				message_mappings: (ids) => mappings.load(ids),
				announcements: load,
				sensor_recipes: (ids) => recipes.load(ids),
			},
			resources: {
				message_mappings: {
					title: "Message mappings",
					about: "Fields of device messages that are stored as signals",
					label: "topic",
					canRemove: true,
					remove: ({ id }) => mappings.remove(id),
				},
			},
		},
		{ mappings, reader, recent, recipes, unrecognised },
	);
}

export type PayloadsPart = ReturnType<typeof payloadsPart>;
