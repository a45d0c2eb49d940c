import { AccountDeletion } from "../../accounts/erasure/account-deletion.ts";
import { acceptsNetworkDevices } from "../../accounts/open-mode.ts";
import { DeviceLinks } from "../../accounts/pairing/device-links.ts";
import { PairedPhones } from "../../accounts/pairing/paired-phones.ts";
import { SignInCodes } from "../../accounts/pairing/sign-in-codes.ts";
import { SignInLimits } from "../../accounts/users/sign-in-limits.ts";
import { isLoopback } from "../../infrastructure/network-addresses.ts";
import type { Base, Part } from "../../part.ts";
import type { ServerParts } from "../server-parts.ts";
import { authRoutes } from "./auth-routes.ts";
import { deletionRoutes } from "./deletion-routes.ts";
import { createDeviceLinkRoute, openDeviceLinkRoutes } from "./device-link-routes.ts";
import { exchangeRoutes } from "./exchange-routes.ts";
import { firstAdminRoutes } from "./first-admin-routes.ts";
import { guestDeviceRoutes } from "./guest-device-routes.ts";
import { guestMergeRoute } from "./guest-merge-routes.ts";
import { guestRoutes } from "./guest-routes.ts";
import { acceptInvitationRoute, invitationRoutes } from "./invitation-routes.ts";
import { meRoutes } from "./me-routes.ts";
import { myDataRoutes } from "./my-data-routes.ts";
import { openIdRoutes } from "./openid-routes.ts";
import { openPairedPhoneRoutes, pairPhoneRoutes } from "./paired-phone-routes.ts";
import { peopleRoutes } from "./people-routes.ts";
import { personalExportRoutes } from "./personal-export-routes.ts";
import { profileRoutes } from "./profile-routes.ts";
import { rememberRoutes } from "./remember-routes.ts";
import { afterRevocations } from "./revoking-routes.ts";
import { tokenRoutes } from "./token-routes.ts";
import { viewerRoutes } from "./viewer-token-routes.ts";

/** Mounts the routes for signing in, profiles, guests, tokens and invitations. */
export function accountRoutesPart({ clock, config, parts }: Base, server: ServerParts): Part {
	const { accounts, cluster, codeGuard, database, mail, practice, privacy, rooms } = server;
	const { auth, authenticator, canRemember, endRevoked, erase, guests, guestStore, me, publicUrl } = accounts;
	const { ownership, registry, idResolver } = server.sensorIndex;
	const { quotas } = server.quotas;
	const { settings } = config;
	const audit = server.audit.log;
	const tokens = accounts.tokenStore;
	const limits = new SignInLimits(cluster.attemptCounter);
	const codes = new SignInCodes({ ...accounts, audit, limits, tokens });
	const inviting = { audit, auth, publicUrl, invitations: accounts.invitations };
	const moving = { database: database.ref, endRevoked, guests, guestStore, ownership, store: rooms.store };
	const links = new DeviceLinks({
		...moving,
		audit,
		tokens,
		identityOf: (id) => accounts.roles.identityOf(id),
		storedTimes: server.reading.storedTimes,
	});
	const linking = { authenticator, guests, guestStore, links, me };
	const { attendees } = server.sessions;
	const { wearers } = server.recordings.recordings;
	const sessionEnd = (roomId: string): number | null => server.sessions.running.plannedEnd(roomId);
	const phones = new PairedPhones({ ...moving, idResolver, sessionEnd, tokens, sharing: rooms.sharing });
	const pairing = { audit, clock, me, phones, store: rooms.store };
	const deletion = new AccountDeletion({
		...accounts,
		database: database.ref,
		hasLocalAdmin: () => config.authMode === "open" && !accounts.exposure.isClosed,
		identityOf: (id) => accounts.roles.identityOf(id),
		memberships: rooms.memberships,
		ownership,
		store: rooms.store,
	});
	return parts.make({
		openRoutes: async (app) => {
			afterRevocations(app, accounts.recheckCredentials);
			await meRoutes(app, { authenticator, me });
			await authRoutes(app, {
				...accounts,
				audit,
				limits,
				mail: mail.delivery,
				signup: settings.SIGNUP,
				guestMode: settings.GUESTS,
				isExposed: () => config.authMode === "open" && accounts.exposure.isClosed,
				hasSignInLink: acceptsNetworkDevices(config) && !isLoopback(config.host),
				retentionDays: retentionDays(settings),
				roles: { reload: accounts.reloadRoles },
			});
			await guestRoutes(app, {
				...accounts,
				mode: settings.GUESTS,
				openRoom: (code, ip) => codeGuard.open(rooms.store, code, ip),
			});
			await exchangeRoutes(app, {
				...accounts,
				codes,
				publicUrl: settings.PUBLIC_URL,
				isDevelopment: config.environment !== "production",
			});
			await firstAdminRoutes(app, { audit, auth, authenticator, firstAdmin: accounts.firstAdmin });
			acceptInvitationRoute(app, inviting);
			openDeviceLinkRoutes(app, linking);
			openPairedPhoneRoutes(app, pairing);
		},
		routes: async (app) => {
			await viewerRoutes(app, { ownership, viewerTokens: accounts.viewerTokens });
			await profileRoutes(app, { ...accounts, ownership });
			deletionRoutes(app, { deletion, me });
			personalExportRoutes(app, {
				...accounts,
				archive: server.exports.archive,
				attendees,
				ownership,
				formulas: server.formulas,
				links: server.liveLinks.links,
				views: server.views,
				plans: practice.plans,
			});
			rememberRoutes(app, {
				canRemember,
				endRevoked,
				erase,
				guests,
				guestStore,
				announceName: accounts.announceName,
			});
			guestDeviceRoutes(app, { endRevoked, guests, guestStore });
			await tokenRoutes(app, { me, store: tokens });
			openIdRoutes(app, {
				me,
				database: database.ref,
				hasMail: mail.delivery !== "none",
				issuer: accounts.provider?.issuer,
			});
			invitationRoutes(app, inviting);
			await peopleRoutes(app, { ...accounts, ownership, registry, rooms: rooms.store });
			createDeviceLinkRoute(app, linking);
			pairPhoneRoutes(app, pairing);
			guestMergeRoute(app, {
				...moving,
				announceName: accounts.announceName,
				quotas,
				attendees,
				memberships: rooms.memberships,
				plans: practice.plans,
				practice: practice.rooms,
				wearers,
			});
			await myDataRoutes(app, { audit, me, quotas, wearers, ownSensors: privacy.ownSensors });
		},
	});
}

/** Returns the longest retention period in days, or null if some samples or their summaries are kept forever. */
function retentionDays(settings: Base["config"]["settings"]): number | null {
	const days = [
		settings.RETENTION_WAVEFORM_DAYS,
		settings.RETENTION_SCALAR_DAYS,
		settings.RETENTION_ROLLUP_DAYS,
	];
	return days.includes(0) ? null : Math.max(...days);
}
