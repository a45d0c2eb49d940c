import type { FastifyRequest } from "fastify";
import { tokenOf } from "../../accounts/authenticator.ts";
import { isAtThisMachine, type Proximity, proximityOf } from "../../infrastructure/at-this-machine.ts";
import { routesOnOwner } from "../../infrastructure/cluster/routes-on-owner.ts";
import { MIN_FREE_BYTES } from "../../infrastructure/database/embedded/disk-space.ts";
import { dataDiskUsage } from "../../infrastructure/disk-usage.ts";
import type { Base, Part } from "../../part.ts";
import { ANONYMOUS } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import { BACKUP_CLAIM } from "../../storage/backup/part.ts";
import { IROH_CLAIM } from "../../storage/iroh/part.ts";
import { ResourceStore } from "../../web/admin/resources/resource-store.ts";
import type { ServerParts } from "../server-parts.ts";
import { backupRoutes } from "./backup-routes.ts";
import { checkRoutes } from "./check-routes.ts";
import { dashboardRoutes } from "./dashboard-routes.ts";
import { gossipRoutes } from "./gossip-routes.ts";
import { healthRoutes } from "./health-routes.ts";
import { loadRoutes } from "./load-routes.ts";
import { mailboxRoutes } from "./mailbox-routes.ts";
import { nodeRoutes } from "./node-routes.ts";
import { resourceRoutes } from "./resource-routes.ts";
import { upgradeRoutes } from "./upgrade-routes.ts";

/** Mounts the routes for operators: health checks, metrics, the dashboard, backups and resources. */
export function adminRoutesPart({ breakers, clock, config, parts }: Base, server: ServerParts): Part {
	const { accounts, admin, audit, backup, bio, cluster, database, documents, iroh, mail, mirrors, sockets } =
		server;
	const { load } = server.load;
	const { authenticator, exposure } = accounts;
	const trustsLoopback = (): boolean =>
		config.settings.METRICS_LOCAL ?? (config.authMode === "open" && !exposure.isClosed);
	const isOperator = async (request: FastifyRequest, proximity: Proximity): Promise<boolean> => {
		const who = await authenticator.request(request.headers, proximity);
		return may(who ?? ANONYMOUS, "see", { kind: "operations" });
	};
	const mayMeasure = async (request: FastifyRequest): Promise<boolean> => {
		const proximity = proximityOf(request);
		if (trustsLoopback() && proximity === "machine") return true;
		// Without METRICS_LOCAL, this machine has no more access than the rest of the network.
		return isOperator(request, proximity === "machine" ? "network" : proximity);
	};
	const mayReadMail = async (request: FastifyRequest): Promise<boolean> => {
		const token = tokenOf(request.headers);
		const holder = token === null ? null : await authenticator.identify(token);
		// In open mode, a browser on this machine may be signed in as the user who waits for the email.
		const local = isAtThisMachine(request) ? await authenticator.request({}, "machine") : null;
		return [holder, local].some((who) => may(who ?? ANONYMOUS, "see", { kind: "operations" }));
	};
	return parts.make({
		openRoutes: async (app) => {
			if (mail.delivery === "mailbox")
				await mailboxRoutes(app, { mailbox: mail.mailbox, mayRead: mayReadMail });
			await healthRoutes(app, {
				breakers,
				cluster,
				load,
				mayMeasure,
				storage: async () => ({
					state: admin.storageState(),
					disk_full: (await dataDiskUsage(config.dataDir)).free < MIN_FREE_BYTES,
				}),
				isDraining: server.isDraining,
				tree: server.tree,
				database: database.ref,
				telemetry: server.telemetry.ref,
				now: () => clock.now(),
			});
		},
		routes: async (app) => {
			await dashboardRoutes(app, {
				dashboard: admin.dashboard,
				modes: bio.modes,
				crashWorker: server.crashWorker,
			});
			await loadRoutes(app, { load });
			upgradeRoutes(app, admin.upgradeReport);
			await routesOnOwner(app, BACKUP_CLAIM, async (own) => {
				await backupRoutes(own, backup.backups);
				await checkRoutes(own, admin.checks);
			});
			await routesOnOwner(app, IROH_CLAIM, (own) =>
				gossipRoutes(own, {
					connection: iroh.connection,
					mesh: iroh.mesh,
					relays: config.settings.IROH_RELAYS,
					documents: () => documents.list.read(),
				}),
			);
			nodeRoutes(app, {
				cluster,
				usage: () => ({
					...mirrors.counts(),
					connections: sockets.connections(),
					load: load.label,
					pressure: load.pressure,
				}),
			});
			await resourceRoutes(app, { audit: audit.log, store: new ResourceStore(database, parts.resources) });
		},
	});
}
