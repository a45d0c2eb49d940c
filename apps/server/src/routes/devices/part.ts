import { acceptsNetworkDevices } from "../../accounts/open-mode.ts";
import { routesOnOwner } from "../../infrastructure/cluster/routes-on-owner.ts";
import { isLoopback } from "../../infrastructure/network-addresses.ts";
import type { Base, Part } from "../../part.ts";
import { SIMULATOR_CLAIM } from "../../simulator/part.ts";
import { waitingCommands } from "../../web/http-data/waiting-commands.ts";
import type { ServerParts } from "../server-parts.ts";
import { connectorRoutes } from "./connector-routes.ts";
import { dataRoutes } from "./data-routes.ts";
import { mappingRoutes } from "./mapping-routes.ts";
import { recipeRoutes } from "./recipe-routes.ts";
import { rootRoutes, shareRoutes } from "./share-routes.ts";
import { simulatorRoutes } from "./simulator-routes.ts";

/** Mounts the routes that receive the data of devices, and those that configure real and simulated devices. */
export function deviceRoutesPart({ clock, config, parts }: Base, server: ServerParts): Part {
	const { accounts, audit, connectors, http, httpData, payloads, sensors, share, simulator } = server;
	const { given, idResolver, ownership, registry } = server.sensorIndex;
	const { mappings, reader, recent, recipes, scales, unrecognised } = payloads;
	const { settings } = config;
	const mqtt = {
		port: settings.MQTT_PORT ?? null,
		tls_port: settings.MQTT_TLS_PORT ?? null,
		is_local: isLoopback(config.host),
	};
	return parts.make({
		openRoutes: async (app) => {
			await rootRoutes(app, { root: share.root });
			await dataRoutes(app, {
				idResolver,
				ownership,
				reader,
				acknowledgement: server.history.acknowledgement,
				authenticator: accounts.authenticator,
				allowedOrigins: settings.ALLOWED_ORIGINS,
				hasCommands: (id) => server.controls.commands.has(id),
				commandsFor: (id) => waitingCommands(server.controls, clock, id),
				forwarder: http.forwarder,
				senders: httpData.senders,
			});
		},
		routes: async (app) => {
			await connectorRoutes(app, { audit: audit.log, connectors: connectors.connectors, ownership });
			await mappingRoutes(app, { clock, mappings, scales, unrecognised });
			await recipeRoutes(app, {
				given,
				idResolver,
				ownership,
				reader,
				recent,
				recipes,
				registry,
				scales,
				directory: sensors.directory,
			});
			await shareRoutes(app, {
				acceptsDevices: () => acceptsNetworkDevices(config) && !accounts.exposure.isClosed,
				mqtt,
				places: share.places,
				root: share.root,
			});
			await routesOnOwner(app, SIMULATOR_CLAIM, (own) =>
				simulatorRoutes(own, { simulator: simulator.manager }),
			);
		},
	});
}
