import { spawnSync } from "node:child_process";

// Runs a command in a network namespace that has one address besides loopback, and no route to any other network. Janus
// cannot use loopback, and tests add routers and faulty links to the namespace. `NETWORK_LAB` is set to the address.
// `NETWORK_LAB_OUTSIDE` is the path of the original namespace, in which a test can run npm.
// Without root, `unshare` and `ip`, the command runs in the current network, and the tests that need the lab are skipped.

const ADDRESS = "192.0.2.1";

const SET_UP = `
	# A link-local address that appears late makes Chromium abort its requests.
	[ ! -d /proc/sys/net/ipv6 ] || echo 1 > /proc/sys/net/ipv6/conf/default/disable_ipv6
	ip link set lo up
	ip link add lab0 type bridge
	# A bridge without a port has no carrier.
	ip link add stub0 type veth peer name stub1
	ip link set stub0 master lab0 up
	ip link set stub1 up
	ip address add ${ADDRESS}/24 dev lab0
	ip link set lab0 up
	ip route add default dev lab0
	# As root, Chromium raises the priority of its media threads, which then starve the server and the signalling.
	exec setpriv --bounding-set -sys_nice --inh-caps -sys_nice "$@"`;

const command = process.argv.slice(2);
if (command.length === 0) {
	console.error("Usage: node scripts/network-lab.mjs COMMAND [ARGUMENT...]");
	process.exit(64);
}
const inLab = (...args) => ["unshare", ["--net", "sh", "-ec", SET_UP, "sh", ...args]];
const env = { ...process.env, NETWORK_LAB: ADDRESS, NETWORK_LAB_OUTSIDE: `/proc/${process.pid}/ns/net` };
const { status } =
	spawnSync(...inLab("true")).status === 0
		? spawnSync(...inLab(...command), { stdio: "inherit", env })
		: spawnSync(command[0], command.slice(1), { stdio: "inherit" });
process.exit(status ?? 1);
