import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync } from "node:fs";
import path from "node:path";
import { type Browser, chromium, expect, type Page, test } from "@playwright/test";
import { totpCode } from "../../apps/server/test/harness/totp-code.ts";
import { CHROMIUM_ARGS, chromiumPath, fakeMediaArgs } from "../fixtures/chromium.ts";
import { FRAMES_PER_SECOND, limitFrameRate } from "../fixtures/limit-frame-rate.ts";
import { installCallProbe } from "./call-probe.ts";
import { allConnected, type Caller, checkDevices, joinCall, received } from "./call-room.ts";
import { GUEST_TEMPLATE, GuestSystem } from "./guest-system.ts";
import { LabHosts, missing } from "./lab-hosts.ts";

/** Caddy issues the certificate for a name under `localhost` itself, and asks no public authority. */
const HOSTNAME = "sensocto.localhost";
const INSTALL = `node /mnt/bin/sensocto.mjs install ${HOSTNAME}`;
const ADMIN = { name: "Ann", email: "ann@example.org", password: "a good password" };

let lab: LabHosts | undefined;
const guests: GuestSystem[] = [];
const browsers: Browser[] = [];

test.afterEach(async () => {
	await Promise.all([...browsers.map((each) => each.close()), ...guests.map((each) => each.powerOff())]);
	await lab?.stop();
});

/** Opens the server at an address in a new browser. */
async function open(address: string, executablePath = chromiumPath()!): Promise<Page> {
	const browser = await chromium.launch({
		executablePath,
		args: [
			...CHROMIUM_ARGS,
			...fakeMediaArgs(FRAMES_PER_SECOND),
			"--ignore-certificate-errors",
			`--host-resolver-rules=MAP ${HOSTNAME}* ${address}`,
		],
	});
	browsers.push(browser);
	const page = await browser.newPage({ locale: "en-GB", permissions: ["camera", "microphone"] });
	page.setDefaultTimeout(90_000);
	await page.addInitScript(installCallProbe, "fake" as const);
	await page.addInitScript(limitFrameRate, FRAMES_PER_SECOND);
	await page.goto(`https://${HOSTNAME}/sign-in`);
	return page;
}

/** Sends a request from a page, and returns the response's JSON. */
function request(page: Page, url: string, body?: object) {
	return page.evaluate(
		async ([url, body]) => {
			const post = { method: "POST", body, headers: { "content-type": "application/json" } };
			const response = await fetch(url!, body === undefined ? {} : post);
			if (!response.ok) throw new Error(`${url}: ${await response.text()}`);
			return response.json();
		},
		[url, JSON.stringify(body)],
	);
}

async function call(page: Page, roomId: string): Promise<Caller> {
	const { id } = (await request(page, "/api/me")).user;
	await page.goto(`https://${HOSTNAME}/rooms/${roomId}`);
	const caller = { id, page, report: () => page.evaluate(() => window.callProbe.report()) } as Caller;
	await checkDevices(caller);
	await joinCall(caller);
	return caller;
}

test("an installed server carries calls between networks, and its backup restores on another machine", async () => {
	const reason =
		missing("systemd-nspawn", "nft") ?? (existsSync(GUEST_TEMPLATE) ? undefined : `needs ${GUEST_TEMPLATE}`);
	test.skip(reason !== undefined, reason);
	test.setTimeout(1_800_000);
	const hosts = new LabHosts();
	lab = hosts;
	execFileSync(process.execPath, [path.join(import.meta.dirname, "../../scripts/package.mjs")]);
	const first = await GuestSystem.boot(hosts, "first", "192.0.2.10");
	guests.push(first);
	const token = /\/first-admin\/(\S+)\s*$/.exec(await first.run(INSTALL))![1];
	const ann = await open(
		"192.0.2.10",
		(await hosts.hostBehindRouter("192.0.2.11", "198.51.100.2", "home")).executablePath,
	);
	await request(ann, "/api/auth/first-admin", { token, account: ADMIN });
	const { totpURI } = await request(ann, "/api/auth/two-factor/enable", { password: ADMIN.password });
	const key = new URL(totpURI).searchParams.get("secret")!;
	await request(ann, "/api/auth/two-factor/verify-totp", { code: totpCode(key) });
	const { room } = await request(ann, "/api/rooms", { name: "Breathing group" });
	const host = await call(ann, room.id);

	for (const [kind, outside, inside] of [
		["home", "192.0.2.12", "203.0.113.2"],
		["symmetric", "192.0.2.13", "203.0.113.3"],
	] as const)
		await test.step(`a call to a ${kind} router`, async () => {
			// Without the relay, only the server's STUN responder can connect two home networks.
			await first.run(`systemctl ${kind === "home" ? "stop" : "start"} sensocto-turn`);
			const page = await open(
				"192.0.2.10",
				(await hosts.hostBehindRouter(outside, inside, kind)).executablePath,
			);
			await request(page, "/api/auth/guest", { name: kind, code: room.join_code });
			await request(page, "/api/rooms/join", { code: room.join_code });
			const guest = await call(page, room.id);
			await allConnected([host, guest], "mesh");
			const routes = [(await received(host, guest))?.route, (await received(guest, host))?.route];
			expect(routes.includes("relay")).toBe(kind === "symmetric");
			await page.getByRole("button", { name: "Leave", exact: true }).click();
			await browsers.pop()!.close();
		});

	expect(await first.run(INSTALL)).toMatch(/needs no changes[\s\S]*already has an admin/);
	await browsers.pop()!.close();
	// The first backup may predate the room. A server without one takes the next a minute after its start.
	await first.run(`systemctl stop sensocto
		rm -rf /var/lib/sensocto/backups
		systemctl start sensocto
		timeout 400 sh -c 'until cp /var/lib/sensocto/backups/*.backup /root/saved.backup; do sleep 2; done'`);
	await first.powerOff();

	await test.step("a restore on a second machine", async () => {
		const second = await GuestSystem.boot(hosts, "second", "192.0.2.20");
		guests.push(second);
		mkdirSync(path.join(second.root, "opt/sensocto"));
		for (const file of ["opt/sensocto/.env", "root/saved.backup"])
			copyFileSync(path.join(first.root, file), path.join(second.root, file));
		await second.run(`${INSTALL}
			install -m 600 -o sensocto /root/saved.backup /var/lib/sensocto/saved.backup
			systemctl stop sensocto
			sensocto restore /var/lib/sensocto/saved.backup --replace
			systemctl start sensocto`);
		expect(await second.run(INSTALL)).toContain("already has an admin");
		const page = await open("192.0.2.20");
		await request(page, "/api/auth/sign-in/email", ADMIN);
		await request(page, "/api/auth/two-factor/verify-totp", { code: totpCode(key) });
		expect((await request(page, `/api/rooms/${room.id}`)).room.name).toBe("Breathing group");
	});
});
