import { Offers } from "../../accounts/offers/offers.ts";
import { clockOffsets } from "../../domain/sensors/recall/default-range.ts";
import { OlderSensors } from "../../domain/sensors/recall/older-sensors.ts";
import { unitOfLimits } from "../../domain/thresholds/signal-level.ts";
import { connectionLimits, openFileLimit } from "../../infrastructure/connection-limits.ts";
import type { Base, Part } from "../../part.ts";
import type { ServerParts } from "../server-parts.ts";
import { alertRoutes } from "./alert-routes.ts";
import { clockRoutes } from "./clock-routes.ts";
import { controlRoutes } from "./control-routes.ts";
import { displayRoutes } from "./display-routes.ts";
import { formulaRoutes } from "./formula-routes.ts";
import { linkRoutes } from "./link-routes.ts";
import { mapRoutes } from "./map-routes.ts";
import { measureRoutes } from "./measure-routes.ts";
import { noteRoutes } from "./note-routes.ts";
import { offerRoutes } from "./offer-routes.ts";
import { removalRoutes } from "./removal-routes.ts";
import { repairRoutes } from "./repair-routes.ts";
import { searchRoutes } from "./search-routes.ts";
import { sensorRoutes } from "./sensor-routes.ts";
import { statisticsRoutes } from "./statistics-routes.ts";
import { streamRoutes } from "./stream-routes.ts";
import { thresholdRoutes } from "./threshold-routes.ts";
import { wearerRoutes } from "./wearer-routes.ts";

const ALARM_TESTS_PER_MINUTE = 10;

/** Mounts the routes for sensors, their live values, alarms and repairs, and for search. */
export function sensorRoutesPart({ clock, config, parts }: Base, server: ServerParts): Part {
	const { accounts, alerts, audit, cluster, database, liveValues, load, mail, quotas } = server;
	const { repairs, search, sensorIndex, sensorLinks, sockets, thresholds } = server;
	const { me, publicUrl, whileValid } = accounts;
	const { audience, given, hardware, idResolver, logRead, ownership, registry, stored } = sensorIndex;
	const { directory, removals: sensorRemovals } = server.sensors;
	const { annotations, phones, store } = server.rooms;
	const offers = new Offers(database.ref, clock, ownership);
	const tests = cluster.attemptCounter("alarm tests", ALARM_TESTS_PER_MINUTE, 60_000);
	const { sockets: maxConnections } = connectionLimits(openFileLimit(), config.settings);
	const { opener } = server.reading;
	const now = (): number => clock.now();
	return parts.make({
		routes: async (app) => {
			mapRoutes(app, config.settings.MAP_TILES ?? null);
			await displayRoutes(app, {
				directory,
				hardware,
				phones,
				ownership,
				registry,
				givenNames: given,
				scales: server.payloads.scales,
			});
			await removalRoutes(app, {
				directory,
				opener,
				ownership,
				phones,
				repairs: repairs.repairs,
				sensorRemovals,
			});
			await sensorRoutes(app, {
				audience,
				directory,
				ownership,
				load: load.load,
				audit: audit.log,
				opener,
				now,
				clockOffsets: (id) => clockOffsets(registry.lookup(id), clock.now()),
				older: new OlderSensors({ audience, ownership, registry, stored }),
				sensorStore: { find: (ids) => sensorRemovals.stored(ids) },
			});
			const statisticsContext = { me, now, opener, load: load.load, statistics: server.statistics };
			await statisticsRoutes(app, statisticsContext);
			measureRoutes(app, statisticsContext);
			noteRoutes(app, { annotations, me, opener, ownership, store, sessions: server.sessions.sessions });
			await alertRoutes(app, { logRead, ownership, alerts: alerts.alerts });
			await linkRoutes(app, { sensorIndex, linked: sensorLinks.linked });
			await thresholdRoutes(app, {
				...thresholds,
				idResolver,
				tests,
				unitOf: (sensorId, attributeId) => unitOfLimits(registry.lookup(sensorId), attributeId),
				account: (who) => me.account(who),
			});
			formulaRoutes(app, {
				formulas: server.formulas,
				thresholds: thresholds.thresholds,
				account: (who) => me.account(who),
			});
			wearerRoutes(app, { me, recordings: server.recordings.recordings });
			controlRoutes(app, clock, server.controls);
			clockRoutes(app, { directory, sensorRemovals, repairs: repairs.repairs });
			await repairRoutes(app, repairs.repairs, opener);
			await searchRoutes(app, search.index);
			await offerRoutes(app, {
				mail,
				me,
				offers,
				publicUrl,
				sensorIndex,
				receiveSensors: (userId, ids, transfer) => quotas.quotas.receive(userId, ids, transfer),
			});
			await streamRoutes(app, {
				clock,
				idResolver,
				maxConnections,
				whileValid,
				liveValues: liveValues.open,
				streams: liveValues.streams,
				quota: quotas.connectionQuota,
				sockets: sockets.connections,
			});
		},
	});
}
