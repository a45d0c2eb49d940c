import { createHash } from "node:crypto";
import { isLoopback } from "../../infrastructure/network-addresses.ts";
import type { Plan } from "./plan.ts";

const SERVICE = "sensocto-turn";
const CONFIGURATION = "/etc/sensocto/turnserver.conf";
const PACKAGE_CONFIGURATION = "/etc/turnserver.conf";

export const RELAY_PORT = 3478;
export const RELAY_UNIT = `/etc/systemd/system/${SERVICE}.service`;

/** Returns the value of `TURN_URLS` for this machine's relay. */
export function turnUrls(hostname: string): string {
	return `turn:${hostname}:${RELAY_PORT},turn:${hostname}:${RELAY_PORT}?transport=tcp`;
}

/** Whether the installer has set up a relay on this machine before. */
export function hasOwnRelay({ machine }: Plan): boolean {
	return machine.read(CONFIGURATION) !== undefined;
}

/** Returns why the installer must not set up a relay, if the operator has one already. */
export function otherRelay(plan: Plan, configuredUrls: string | undefined): string | undefined {
	const { machine } = plan;
	if (hasOwnRelay(plan)) return undefined;
	if (configuredUrls && configuredUrls !== turnUrls(plan.hostname)) return "TURN_URLS names another relay";
	const content = machine.read(PACKAGE_CONFIGURATION);
	const checksum = content === undefined ? undefined : createHash("md5").update(content).digest("hex");
	if (checksum !== undefined && !machine.attempt("dpkg-query", "--status", "coturn")?.includes(checksum))
		return `${PACKAGE_CONFIGURATION} has your own configuration`;
	if (machine.isListening(RELAY_PORT) && !machine.isActive("coturn"))
		return `another program uses port ${RELAY_PORT}`;
	return undefined;
}

/** Plans to mask the package's service. This must precede its installation, which would start an open relay. */
export function planMask(plan: Plan): void {
	const { machine } = plan;
	if (machine.attempt("systemctl", "show", "--property=LoadState", "coturn")?.includes("masked")) return;
	plan.add("Turn off coturn's default service, which relays without authentication", () => {
		machine.attempt("systemctl", "stop", "coturn");
		machine.run("systemctl", "mask", "coturn");
	});
}

/**
 * Plans the relay's configuration and service.
 *
 * @param publicIp the address at which browsers reach this machine, if it is known
 */
export function planTurn(plan: Plan, secret: string, publicIp: string | undefined): void {
	const { machine } = plan;
	const addresses = machine.addresses();
	// A failed DNS query must not remove the address that an earlier run found.
	const outside = publicIp ?? machine.read(CONFIGURATION)?.match(/^external-ip=([^/\n]+)/m)?.[1];
	const own = addresses.find((address) => address === outside) ?? addresses[0];
	let content = plan.template("turnserver.conf").replace("TURN-SECRET", () => secret);
	if (own !== undefined) content = content.replace("#allowed-peer-ip=OWN-IP", `allowed-peer-ip=${own}`);
	if (own !== undefined && outside !== undefined && outside !== own && !isLoopback(outside)) {
		content = content.replace("#external-ip=PUBLIC-IP/OWN-IP", `external-ip=${outside}/${own}`);
		plan.notes.push(
			`This machine does not have the address ${outside}. The relay assumes that a router forwards it to ${own}. If that is wrong, correct the DNS record or set PUBLIC_IP, and run this command again.`,
		);
	}
	const changes = [
		plan.addFile({ path: CONFIGURATION, content, mode: 0o640, group: "turnserver" }),
		plan.addFile({ path: RELAY_UNIT, content: plan.template(`${SERVICE}.service`) }),
	];
	plan.addService(SERVICE, changes.includes(true));
}
