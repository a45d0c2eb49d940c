import { timeZones } from "@sensocto/formats/messages";
import type { Scope } from "@sensocto/supervision";
import type { AccountsPart } from "../../accounts/part.ts";
import type { ScaleChanges } from "../../domain/repairs/scale-changes.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { SensorsPart } from "../../domain/sensors/part.ts";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { withTimeout } from "../../infrastructure/or-aborted.ts";
import { type Base, worker } from "../../part.ts";
import { may } from "../../policy/may.ts";
import type { HistoryPart } from "../../storage/history/part.ts";
import { AnnouncementStore } from "./announcement-store.ts";
import { Announcements } from "./announcements.ts";
import { BoardSwitches } from "./board-switches.ts";
import { recipeExchange } from "./device-recipes.ts";
import { knownAttributes } from "./known-attributes.ts";
import { LearnedZones } from "./learned-zones.ts";
import { Mappings } from "./mappings.ts";
import { MessageReader } from "./message-reader.ts";
import { OpenFractions } from "./open-fractions.ts";
import { RecentMessages } from "./recent-messages.ts";
import { Recipes } from "./recipes.ts";
import { senderRecipes } from "./sender-recipes.ts";
import { SignalScales } from "./signal-scales.ts";
import { UnrecognisedMessages } from "./unrecognised.ts";

interface Dependencies {
	readonly accounts: AccountsPart;
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly history: HistoryPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly repairs: { readonly scaleChanges: ScaleChanges };
}

const EXPIRE_MS = 600_000;

/** Time for which a stopping server waits for the rows of new sensors, in ms. */
const DRAIN_MS = 2_000;

/** Reads the payloads of HTTP and MQTT devices, and lets users map those that it does not recognise. */
export function payloadsPart(
	{ clock, log, parts, retries }: Base,
	{ accounts, cluster, database, history, repairs, sensorIndex, sensors }: Dependencies,
) {
	const { given, ownership, registry, idResolver } = sensorIndex;
	const mappings = new Mappings(database.ref, clock);
	const unrecognised = new UnrecognisedMessages();
	const announcements = new Announcements((owner, topic) => unrecognised.remove(owner, topic));
	const announcementStore = new AnnouncementStore(announcements, database.ref, log);
	const recipes = new Recipes(database.ref, database.gate, log, (id) => !ownership.resource(id).isNew);
	const zones = new LearnedZones(database.ref, log, (id) => !ownership.resource(id).isNew);
	const offsetOf = timeZones(() => clock.now(), zones);
	const fractions = new OpenFractions({ database: database.ref, recipes, retries });
	sensors.recipes.unitsOf = (record, attributeId) => fractions.unitsOf(record, attributeId);
	const recent = new RecentMessages();
	const shared = { given, ownership, recent, recipes, registry, idResolver };
	const reader = new MessageReader({
		announcements,
		clock,
		mappings,
		unrecognised,
		recipesOf: (who) => senderRecipes(shared, who),
		zonesOf: (who) => (sentId, aheadMs) => {
			const sensor = ownership.resource(idResolver.resolveForFeeding(who, sentId));
			return may(who, "feed", sensor) ? offsetOf(sensor.id, aheadMs) : 0;
		},
		attributesOf: (who) => knownAttributes(sensorIndex, who),
	});
	const boards = new BoardSwitches({ clock, registry, peers: cluster.peers });
	const scales = new SignalScales({
		...shared,
		boards,
		mappings,
		attributesOf: (id) =>
			registry.lookup(id) === undefined ? [] : sensors.directory.get().show(id).attributes,
		changes: repairs.scaleChanges,
		identityOf: (id) => accounts.roles.identityOf(id),
	});
	const exchangeRecipe = recipeExchange(recipes, boards);
	accounts.onGone((personId) => {
		mappings.release(personId);
		unrecognised.remove(personId);
		announcements.release(personId);
	});
	const load = (ids?: readonly string[]) => announcementStore.load(ids);
	const reloadAfterPurge = async (sensorId: string): Promise<void> => {
		const mapped = mappings.all().map(({ id }) => id);
		const announced = announcements.find(({ sensor_id }) => sensorId.startsWith(sensor_id));
		await Promise.all([mapped.length > 0 && mappings.load(mapped), announced.length > 0 && load(announced)]);
	};
	sensorIndex.sources.onDeleted(({ sensorId }) => recent.erase(sensorId));
	ownership.onPurged((sensorId) => {
		recipes.forget(sensorId);
		zones.forget(sensorId);
		fractions.forget(sensorId);
		recent.erase(sensorId);
		void retries.run(`reload the device formats of sensor ${sensorId}`, () => reloadAfterPurge(sensorId));
	});
	const pendingWrites = [recipes.unsaved, zones.unsaved, announcementStore.unsaved];
	const start = async (scope: Scope): Promise<void> => {
		await Promise.all([mappings.load(), recipes.load(), zones.load(), fractions.load(), load()]);
		for (const writes of pendingWrites) writes.start(scope);
		scope.every(EXPIRE_MS, () => {
			unrecognised.expire(clock.now());
			recent.expire(clock.now());
		});
	};
	const stop = async (): Promise<void> => {
		// A recipe needs its sensor's row, which the history inserts. If that fails, `writes.stop` reports the loss.
		if (recipes.unsaved.size > 0)
			await withTimeout(clock, DRAIN_MS, () => history.pool.drain()).catch(() => {});
		for (const writes of pendingWrites) await writes.stop();
	};
	return parts.make(
		{
			workers: [worker("MessageMappings", () => ({ start, stop }))],
			pendingWrites,
			caches: {
				message_mappings: (ids) => mappings.load(ids),
				announcements: load,
				sensor_recipes: async (ids) => {
					await Promise.all([recipes.load(ids), zones.load(ids)]);
					for (const id of ids) registry.lookup(id)?.sensor?.reloadUnits();
				},
			},
			resources: {
				message_mappings: {
					title: "Message mappings",
					about: "Fields of device messages that are stored as signals",
					label: "topic",
					canRemove: true,
					remove: async ({ id }) => {
						const mapping = mappings.get(id);
						await (mapping === undefined ? mappings.remove(id) : scales.removeMapping(mapping));
					},
				},
			},
		},
		{ exchangeRecipe, mappings, reader, recent, recipes, scales, unrecognised },
	);
}

export type PayloadsPart = ReturnType<typeof payloadsPart>;
