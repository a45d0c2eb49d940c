import { type Base, worker } from "../../part.ts";
import type { Identity } from "../../policy/identity.ts";
import { recordingRoutes } from "../../routes/history/recording-routes.ts";
import type { DomainParts } from "../domain-parts.ts";
import { Recordings } from "./recordings.ts";

interface Dependencies extends Pick<DomainParts, "attention" | "database" | "rooms" | "sensorIndex"> {
	readonly accounts: {
		readonly me: { account(who: Identity): Promise<string> };
		readonly roles: { identityOf(id: string): Identity };
		readonly onGone: (listener: (personId: string) => void) => void;
	};
}

/** Recordings: named time ranges of sensors. */
export function recordingsPart(
	{ clock, log, parts }: Base,
	{
		accounts: { me, onGone, roles },
		attention,
		database,
		sensorIndex: { ownership, registry },
		rooms: { store },
	}: Dependencies,
) {
	const recordings = new Recordings({
		clock,
		database: database.ref,
		attention: attention.table,
		log,
		ownership,
		registry,
		store,
		identityOf: (id) => roles.identityOf(id),
	});
	onGone((personId) => recordings.release(personId));
	ownership.onPurged(() => {
		recordings.load().catch((err: unknown) => log.warn({ err }, "failed to reload recordings"));
	});
	return parts.make(
		{
			workers: [worker("Recordings", () => recordings)],
			routes: (app) => recordingRoutes(app, { recordings, ownership, account: (who) => me.account(who) }),
			caches: { recordings: () => recordings.load() },
			resources: {
				recordings: {
					title: "Recordings",
					about: "Named time ranges",
					label: "name",
					canRemove: true,
					remove: ({ id, owner_id }) => recordings.remove(owner_id, id),
				},
			},
		},
		{ recordings },
	);
}

export type RecordingsPart = ReturnType<typeof recordingsPart>;
