import { Ref } from "@sensocto/supervision";
import type { AccountsPart } from "../../accounts/part.ts";
import type { ChangesPart } from "../../domain/changes/part.ts";
import type { FormulasPart } from "../../domain/formulas/part.ts";
import type { Definition } from "../../domain/formulas/saved-formula.ts";
import type { ReadingPart } from "../../domain/reading/part.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { SensorsPart } from "../../domain/sensors/part.ts";
import type { Thresholds } from "../../domain/thresholds/thresholds.ts";
import type { ViewsPart } from "../../domain/views/part.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { SetIndex } from "../../infrastructure/set-index.ts";
import { type Base, worker } from "../../part.ts";
import { LinkFeeds } from "./link-feeds.ts";
import { LinkStore } from "./link-store.ts";
import { LiveLinks } from "./live-links.ts";

interface Dependencies {
	readonly accounts: AccountsPart;
	readonly changes: ChangesPart;
	readonly database: DatabasePart;
	readonly formulas: FormulasPart;
	readonly reading: ReadingPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly thresholds: { readonly thresholds: Thresholds };
	readonly views: ViewsPart;
}

/** Live links, which show one saved view to anyone who has their key. */
export function liveLinksPart({ clock, parts, retries }: Base, dependencies: Dependencies) {
	const { accounts, changes, database, formulas, reading, sensorIndex, sensors, thresholds, views } =
		dependencies;
	const feeds = new Ref<LinkFeeds>("the feeds of live links");
	const context = {
		...sensors.viewing,
		formulas,
		retries,
		views,
		audience: sensorIndex.audience,
		changes: changes.feeds,
		evaluated: new SetIndex<string, Definition>(),
		gate: database.gate,
		opener: reading.opener,
		ownership: sensorIndex.ownership,
		store: new LinkStore(database.ref, clock),
		thresholds: thresholds.thresholds,
		changed: async () => feeds.peek()?.check(),
		identityOf: (personId: string) => accounts.roles.identityOf(personId),
		recall: (sensorId: string) => sensors.removals.lookUp(sensorId),
	};
	return parts.make(
		{
			workers: [worker("LinkFeeds", () => new LinkFeeds(context), feeds)],
			channels: { live: (socket, params) => feeds.get().join(socket, params) },
			metrics: (telemetry) =>
				telemetry.gauge("sensocto_link_viewers", "Viewers of live links", () => feeds.peek()?.viewers ?? 0),
		},
		{ links: new LiveLinks(context) },
	);
}
