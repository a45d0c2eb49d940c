import { expect, test } from "@playwright/test";
import { turnCredentials } from "../../apps/server/src/domain/calls/turn-credentials.ts";
import {
	allConnected,
	type Caller,
	CallRoom,
	checkDevices,
	flows,
	joinCall,
	received,
	stops,
} from "./call-room.ts";
import { callInFirefox } from "./firefox-caller.ts";
import { LabHosts, missing } from "./lab-hosts.ts";

const JANUS = { CALL_SERVER: "janus" };

let lab: LabHosts;
let room: CallRoom;

/** Skips the test unless the lab and these programs are available. */
function needs(...programs: string[]): void {
	test.skip(missing(...programs) !== undefined, missing(...programs));
	lab = new LabHosts();
}

test.afterEach(async () => {
	await room?.stop();
	await lab?.stop();
	expect(room?.errors ?? []).toEqual([]);
});

const notices = ({ page }: Caller) => page.getByTestId("call-notices");

test("Firefox and Chromium call each other in both topologies", async () => {
	needs("janus", "firefox-esr");
	room = await CallRoom.start(JANUS);
	// With the middle id, Firefox both offers and answers.
	const guests = await Promise.all(["Ann", "Ben", "Cleo"].map((name) => room.guest(name)));
	const [first, middle, last] = guests.sort((a, b) => (a.id < b.id ? -1 : 1));
	const [a, firefox, z] = await Promise.all([room.call(first!), callInFirefox(lab, room, middle!)]).then(
		async (both) => [...both, await room.call(last!)] as const,
	);
	for (const topology of ["mesh", "janus"] as const) {
		if (topology === "janus") await room.moveToJanus(3);
		await allConnected([a, firefox, z], topology);
		for (const label of ["Mute", "Turn off camera"]) await firefox.click(`[aria-label="${label}"]`);
		await Promise.all([stops(a, firefox, "microphone", z), stops(a, firefox, "camera", z, 15)]);
		for (const label of ["Unmute", "Turn on camera"]) await firefox.click(`[aria-label="${label}"]`);
		await flows(a, firefox, "camera", topology);
	}
});

test("a forced relay carries both topologies, and expired credentials are explained", async () => {
	needs("janus", "turnserver");
	const turn = lab.turnServer();
	room = await CallRoom.start({ ...JANUS, ...turn, CALL_RELAY_ONLY: "true" });
	const [ann, ben] = [await room.call(room.host), await room.call(await room.guest("Ben"))];
	for (const topology of ["mesh", "janus"] as const) {
		if (topology === "janus") await room.moveToJanus(2);
		await allConnected([ann, ben], topology);
		// Janus reports a relay's address as peer-reflexive, so the offered candidates are what counts.
		const types = await ann.page.evaluate(() =>
			window.callProbe.connections.flatMap(
				({ localDescription }) => localDescription?.sdp.match(/ typ \w+/g) ?? [],
			),
		);
		expect(new Set(types)).toEqual(new Set([" typ relay"]));
	}

	const cleo = await room.open(await room.guest("Cleo"));
	// Only hosts get the technical details.
	await room.host.session.send("PUT", `/api/rooms/${room.id}/members/${cleo.id}`, { role: "admin" });
	const expired = turnCredentials(turn.TURN_SECRET, cleo.id, Date.now() - 13 * 3_600_000);
	await cleo.page.evaluate(
		(iceServer) => {
			window.RTCPeerConnection = new Proxy(RTCPeerConnection, {
				construct: (Original, [configuration]) => new Original({ ...configuration, iceServers: [iceServer] }),
			});
		},
		{ urls: turn.TURN_URLS, ...expired },
	);
	await checkDevices(cleo);
	await joinCall(cleo);
	await expect(notices(cleo)).toContainText("the TURN server is unreachable or rejected the credentials");
});

test("the built-in STUN responder connects two home networks, and symmetric NAT is explained", async () => {
	needs("nft");
	room = await CallRoom.start();
	const ann = await room.call(room.host, await lab.hostBehindRouter("192.0.2.11", "198.51.100.2", "home"));
	const ben = await room.call(
		await room.guest("Ben"),
		await lab.hostBehindRouter("192.0.2.12", "203.0.113.2", "home"),
	);
	await allConnected([ann, ben], "mesh");
	expect((await received(ann, ben))?.route).toMatch(/^[sp]rflx$/);
	await ben.page.getByRole("button", { name: "Leave", exact: true }).click();

	await room.call(
		await room.guest("Cleo"),
		await lab.hostBehindRouter("192.0.2.13", "203.0.113.3", "symmetric"),
	);
	await expect(notices(ann)).toContainText(
		"Cannot connect to Cleo: your networks allow no direct connection",
	);
	await expect(notices(ann)).toContainText("TURN_URLS");
	await ann.page.screenshot({ path: test.info().outputPath("cannot-connect.png") });
});

test("a call survives new addresses, packet loss, a blocked path and a narrow link", async () => {
	needs("janus", "nft", "tc");
	room = await CallRoom.start(JANUS);
	const [near, far] = [await lab.host("192.0.2.20"), await lab.host("192.0.2.21")];
	const ann = await room.call(room.host, { ...near, camera: "noise" });
	const ben = await room.call(await room.guest("Ben"), far);
	const filter = (rule: string) =>
		far.run(
			`nft 'flush ruleset; add table ip lab; add chain ip lab in { type filter hook input priority 0; }; add rule ip lab in ${rule}'`,
		);
	let address = 21;
	for (const topology of ["mesh", "janus"] as const) {
		await allConnected([ann, ben], topology);
		await test.step(`${topology}: 3 % loss`, async () => {
			filter("meta l4proto udp numgen random mod 100 < 3 counter drop");
			const { packets } = (await received(ben, ann))!;
			await expect.poll(async () => (await received(ben, ann))!.packets).toBeGreaterThan(packets + 150);
			await flows(ben, ann, "camera", topology);
			await expect(notices(ben)).not.toContainText("slow");
			far.run("nft flush ruleset");
		});
		await test.step(`${topology}: a new address`, async () => {
			far.run(
				`ip address flush dev eth0; ip address add 192.0.2.${++address}/24 dev eth0; ip route add default via 192.0.2.1`,
			);
			// Frames that were already on their way do not count.
			const { frames } = (await received(ben, ann)) ?? { frames: 0 };
			await expect
				.poll(async () => Math.abs(((await received(ben, ann))?.frames ?? frames) - frames))
				.toBeGreaterThan(10);
			await allConnected([ann, ben], topology);
		});
		if (topology === "janus") break;
		await test.step("a pair that cannot connect moves to Janus", async () => {
			await ben.page.getByRole("button", { name: "Leave", exact: true }).click();
			filter("ip saddr 192.0.2.20 drop");
			await ben.page.evaluate(() => (window.callProbe.reportsUnreachable = true));
			await checkDevices(ben);
			await joinCall(ben);
		});
	}
	await test.step("280 kbit/s", async () => {
		lab.run(`tc qdisc add dev ${far.link} root tbf rate 280kbit burst 8kb latency 150ms`);
		await expect(notices(ben)).toContainText("Your connection is slow");
		await expect.poll(async () => (await received(ben, ann))?.width).toBe(240);
		await allConnected([ann, ben], "janus");
	});
});
