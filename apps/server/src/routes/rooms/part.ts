import { routesOnOwner } from "../../infrastructure/cluster/routes-on-owner.ts";
import type { Base, Part } from "../../part.ts";
import { SIMULATOR_CLAIM } from "../../simulator/part.ts";
import { IROH_CLAIM } from "../../storage/iroh/part.ts";
import { simulatorOf } from "../devices/simulator-routes.ts";
import type { ServerParts } from "../server-parts.ts";
import { annotationRoutes } from "./annotation-routes.ts";
import { attachedRecordingRoutes } from "./attached-recording-routes.ts";
import { fileRoutes } from "./file-routes.ts";
import { memberRoutes } from "./member-routes.ts";
import { peerHostRoutes } from "./peer-host-routes.ts";
import { planRoutes } from "./plan-routes.ts";
import { practiceRoutes } from "./practice-routes.ts";
import { invitationRoutes, roomRoutes } from "./room-routes.ts";
import { sensorTypeRoutes } from "./sensor-type-routes.ts";
import { sessionRoutes } from "./session-routes.ts";
import { sharingRoutes } from "./sharing-routes.ts";
import { roomSimulations } from "./simulation-routes.ts";
import { openTicketRoutes, ticketRoutes } from "./ticket-routes.ts";

/** Mounts the routes for rooms, their members, files, tickets and sessions. */
export function roomRoutesPart({ clock, config, parts, retries }: Base, server: ServerParts): Part {
	const {
		blobs,
		cluster,
		codeGuard: guard,
		database,
		documents,
		quotas,
		roomSensorTypes,
		simulator,
	} = server;
	const { guests, me } = server.accounts;
	const { annotations, files, memberships, practiceSharing, rows, sharing, store, waiting } = server.rooms;
	const { remoteRooms, views } = server.roomEndpoints;
	const { inbox, plans, restricted } = server.practice;
	const { checkFeedbacks, participants, sessions, usesPhones } = server.sessions;
	const { wearers } = server.recordings.recordings;
	const { ownership, idResolver } = server.sensorIndex;
	const audit = server.audit.log;
	const { peerLinks } = server.iroh;
	const ticketContext = {
		admitsGuests: config.settings.GUESTS !== "off",
		authenticator: server.accounts.authenticator,
		audit,
		guard,
		me,
		store,
		views,
		waiting,
		peerLinks,
		others: remoteRooms,
		rights: documents.rights,
		now: () => clock.now(),
		publicUrl: config.publicOrigin,
	};
	return parts.make({
		openRoutes: async (app) => {
			if (peerLinks !== undefined) peerHostRoutes(app, clock, () => peerLinks.relayUrl());
			await invitationRoutes(app, { guard, store, usesPhones });
			await routesOnOwner(app, IROH_CLAIM, (own) => openTicketRoutes(own, ticketContext));
		},
		routes: async (app) => {
			await roomRoutes(app, { audit, guard, me, rows, sharing, store, views, waiting });
			await annotationRoutes(app, {
				annotations,
				audit,
				me,
				ownership,
				store,
				views,
				opener: server.reading.opener,
			});
			await app.register((own) =>
				fileRoutes(own, { files, store, stored: blobs.files, uploads: quotas.uploads }),
			);
			attachedRecordingRoutes(app, {
				attached: server.rooms.attached,
				attacher: server.recordings.attacher,
				imports: server.imports.imports,
				me,
				store,
				stored: blobs.files,
			});
			await routesOnOwner(app, IROH_CLAIM, (own) => ticketRoutes(own, ticketContext));
			await memberRoutes(app, { guests, me, memberships, rows, sharing, store, waiting });
			sharingRoutes(app, { me, ownership, idResolver, sharing, store, wearers });
			await sensorTypeRoutes(app, { store, sensorTypes: roomSensorTypes.sensorTypes });
			await sessionRoutes(app, { audit, checkFeedbacks, me, sessions, store, wearers });
			practiceRoutes(app, {
				checkFeedbacks,
				clock,
				inbox,
				me,
				participants,
				practiceSharing,
				restricted,
				sessions,
				store,
			});
			planRoutes(app, { audit, checkFeedbacks, me, plans, store });
			await routesOnOwner(app, SIMULATOR_CLAIM, (own) =>
				roomSimulations(own, {
					retries,
					sharing,
					store,
					database: database.ref,
					simulator: () => simulatorOf({ simulator: simulator.manager }),
					runsHere: () => cluster.ownerNode(SIMULATOR_CLAIM) === undefined,
				}),
			);
		},
	});
}
