import { SensoctoError } from "@sensocto/protocol";
import { publicPersonSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Guests } from "../../accounts/guests/guests.ts";
import type { PublicPeople } from "../../accounts/users/public-people.ts";
import type { UserStore } from "../../accounts/users/user-store.ts";
import type { RoomStore } from "../../domain/rooms/room-store.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { Registry } from "../../domain/sensor-index/registry.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import { recordsOf } from "../../domain/sensor-index/visible-records.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { may, mayKnowName } from "../../policy/may.ts";

interface PeopleRoutesContext {
	readonly guests: Pick<Guests, "nameOf">;
	readonly users: Pick<UserStore, "names">;
	readonly ownership: Pick<Ownership, "ownedBy" | "resource">;
	readonly people: PublicPeople;
	readonly registry: Pick<Registry<SensorRecord>, "lookup" | "values">;
	readonly rooms: Pick<RoomStore, "of">;
}

/** Maximum number of ids per request. */
const MAX_IDS = 100;

const named = z.object({ id: z.string(), name: z.string() });

/** Routes for display names and public profiles. */
export async function peopleRoutes(app: TypedApp, context: PeopleRoutesContext): Promise<void> {
	const { guests, ownership, people, registry, rooms, users } = context;
	app.get(
		"/api/people",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get the display names of people, such as sensor owners",
				description: "Omits people who have no public profile and share no room with you.",
				tags: ["accounts"],
				querystring: z.object({
					ids: z
						.string()
						.transform((ids) => ids.split(","))
						.pipe(z.array(z.string().min(1).max(64)).max(MAX_IDS))
						.describe(`Up to ${MAX_IDS} comma-separated user or guest ids.`),
				}),
				response: { 200: z.object({ people: z.array(named) }) },
			},
		},
		async ({ identity, query }) => {
			const known = query.ids.filter((id) => mayKnowName(identity, people.resource(id), rooms.of(id)));
			const names = await users.names(known);
			return {
				people: known.flatMap((id) => {
					const name = names.get(id) ?? guests.nameOf(id);
					return name === undefined ? [] : { id, name };
				}),
			};
		},
	);

	app.get(
		"/api/people/:id",
		{
			config: { permission: "platform:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get a public profile",
				tags: ["accounts"],
				params: z.object({ id: z.uuid() }),
				response: { 200: z.object({ person: publicPersonSchema }) },
			},
		},
		async ({ identity, params: { id }, url }) => {
			const name = people.nameOf(id);
			if (name === undefined || !may(identity, "see", people.resource(id)))
				throw new SensoctoError("not_found", { path: url });
			const sensors = recordsOf(registry, ownership.ownedBy(id)).filter((record) => {
				const resource = ownership.resource(record.id);
				return resource.owner === id && record.given?.isHidden !== true && may(identity, "see", resource);
			});
			return {
				person: {
					id,
					name,
					sensors: sensors.map((record) => ({ id: record.id, name: record.name })),
					rooms: rooms
						.of(id)
						.filter((room) => may(identity, "see", room))
						.map((room) => ({ id: room.id, name: room.details.name })),
				},
			};
		},
	);
}
