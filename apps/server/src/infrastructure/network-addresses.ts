import { isIP } from "node:net";
import { hostname, type NetworkInterfaceInfo, networkInterfaces } from "node:os";

/** Names of virtual interfaces: for containers, virtual machines and links between Apple devices. */
const VIRTUAL =
	/^(docker|br-|veth|virbr|vmnet|vboxnet|cni|flannel|cali|podman|lxc|lxd|bridge1\d\d|awdl|llw|anpi|ap\d)|vEthernet|VMware|VirtualBox|Hyper-V|WSL|Loopback/i;

const TUNNEL =
	/^(tun|tap|wg|utun|ppp|ipsec|zt|tailscale|nordlynx|gpd|cscotun)|VPN|WireGuard|Tailscale|ZeroTier|Wintun/i;

const WIRELESS = /^(wl|wifi|en0$)|Wi-?Fi|WLAN/i;

/** Prefix of the MAC addresses that Docker generates. */
const DOCKER_MAC = "02:42:";

/**
 * Returns this machine's IPv4 addresses, starting with the one that nearby phones are most likely to reach.
 *
 * It sends no packets: interface names and netmasks distinguish the local network from containers and tunnels.
 */
export function networkAddresses(
	interfaces: NodeJS.Dict<NetworkInterfaceInfo[]> = networkInterfaces(),
): string[] {
	return Object.entries(interfaces)
		.flatMap(([name, addresses = []]) => addresses.map((info) => ({ ...info, name })))
		.filter(
			({ address, family, internal }) => !internal && family === "IPv4" && !address.startsWith("169.254."),
		)
		.map((info) => ({ address: info.address, score: likelihood(info) }))
		.sort((a, b) => b.score - a.score)
		.map(({ address }) => address);
}

/** Returns the `.local` name that macOS, Windows and Avahi announce, or undefined if the host name is unsuitable. */
export function localName(host = hostname()): string | undefined {
	const [label = ""] = host.toLowerCase().split(".");
	return /^[a-z0-9-]{1,63}$/.test(label) && label !== "localhost" ? `${label}.local` : undefined;
}

/** True when `host` can only be reached from this machine. */
export function isLoopback(host: string): boolean {
	const plain = host.replace(/^::ffff:/, "");
	return plain === "localhost" || plain === "::1" || (isIP(plain) === 4 && plain.startsWith("127."));
}

function likelihood({
	address,
	mac,
	name,
	netmask,
}: NetworkInterfaceInfo & { readonly name: string }): number {
	let score = 0;
	if (VIRTUAL.test(name) || mac.startsWith(DOCKER_MAC)) score -= 40;
	if (TUNNEL.test(name) || netmask === "255.255.255.255") score -= 30;
	if (WIRELESS.test(name)) score += 5;
	// 172.20.10.x is an iPhone hotspot. Companies use 10.x, and most containers use the rest of 172.x.
	if (/^192\.168\.|^172\.20\.10\./.test(address)) score += 4;
	else if (address.startsWith("10.")) score += 3;
	return score;
}
