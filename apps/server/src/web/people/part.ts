import type { Scope } from "@sensocto/supervision";
import { Job } from "../../infrastructure/job.ts";
import { type Base, worker } from "../../part.ts";
import { createDeviceLinkRoute, openDeviceLinkRoutes } from "../../routes/accounts/device-link-routes.ts";
import { guestMergeRoute } from "../../routes/accounts/guest-merge-routes.ts";
import { openPairedPhoneRoutes, pairPhoneRoutes } from "../../routes/accounts/paired-phone-routes.ts";
import { peopleRoutes } from "../../routes/accounts/people-routes.ts";
import type { WebParts } from "../web-parts.ts";
import { DeviceLinks } from "./device-links.ts";
import { Erasure } from "./erasure.ts";
import { FileErasure } from "./file-erasure.ts";
import { PairedPhones } from "./paired-phones.ts";

type Dependencies = Pick<
	WebParts,
	| "accounts"
	| "audit"
	| "blobs"
	| "cluster"
	| "database"
	| "documents"
	| "history"
	| "mail"
	| "mirrors"
	| "quotas"
	| "recordings"
	| "rooms"
	| "sensorIndex"
	| "sensors"
>;

const ERASE_EVERY_MS = 30_000;

/** Public profiles, moving a guest to a new device or to an account, paired phones, and the erasure of personal data. */
export function peoplePart({ clock, log, parts }: Base, dependencies: Dependencies) {
	const { accounts, audit, blobs, cluster, database, documents, history } = dependencies;
	const { mail, mirrors, sensorIndex, quotas, recordings, rooms, sensors } = dependencies;
	const { ownership, registry } = sensorIndex;
	const files = new FileErasure({
		blobs: blobs.blobs,
		database: database.ref,
		documents: documents.registry,
	});
	const erasure = new Erasure({
		files,
		documents: documents.registry,
		ownership,
		annotations: rooms.annotations,
		clock,
		log,
		database: database.ref,
		flushHistory: mirrors.flushHistory,
		mailbox: mail.mailbox,
		removals: sensors.removals,
		reload: async (sensorIds) => {
			await sensorIndex.given.load(sensorIds);
			await sensors.removals.reload(sensorIds);
			await recordings.recordings.load();
		},
	});
	const job = new Job({ name: "Erase deleted users and guests", everyMs: ERASE_EVERY_MS, clock, log });
	const eraseQueued = async (): Promise<void> => (cluster.isLeader() ? erasure.run() : undefined);
	/** After a failure, the job repeats the erasure. */
	const eraseSoon = (): void => {
		accounts.guestStore
			.save()
			.then(() => job.run(eraseQueued))
			.catch(() => {});
	};
	const start = (scope: Scope): void => {
		job.start(scope, eraseQueued);
		scope.defer(ownership.onPurged(eraseSoon));
		eraseSoon();
	};
	accounts.beforeDeletion((personId) => erasure.erasePerson(personId));
	accounts.onGone(eraseSoon);
	history.removals.beforePurge = (sensorId) => erasure.beforePurge(sensorId);
	ownership.onPurged(() => audit.log.clearCache());
	const { authenticator, endRevoked, guests, guestStore, me } = accounts;
	const moving = { database: database.ref, endRevoked, guests, guestStore, ownership, store: rooms.store };
	const links = new DeviceLinks({
		...moving,
		audit: audit.log,
		identityOf: (id) => accounts.roles.identityOf(id),
		reader: history.reader,
		tokens: accounts.tokenStore,
	});
	const linking = { authenticator, guests, guestStore, links, me };
	const phones = new PairedPhones({ ...moving, sharing: rooms.sharing, tokens: accounts.tokenStore });
	const pairing = { audit: audit.log, gate: database.gate, me, phones, store: rooms.store };
	return parts.make({
		workers: [worker("Erasure", () => ({ start }))],
		jobs: [job],
		resources: files.resources,
		openRoutes: async (app) => {
			openDeviceLinkRoutes(app, linking);
			openPairedPhoneRoutes(app, pairing);
		},
		routes: async (app) => {
			await peopleRoutes(app, { ...accounts, ownership, registry, rooms: rooms.store });
			createDeviceLinkRoute(app, linking);
			pairPhoneRoutes(app, pairing);
			guestMergeRoute(app, { ...moving, practice: rooms.practice, quotas: quotas.quotas });
		},
	});
}
