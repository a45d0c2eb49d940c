import { execFileSync } from "node:child_process";
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { type Browser, chromium, expect, type Page, test } from "@playwright/test";
import type { BackupStatus } from "@sensocto/protocol/schemas";
import { waitUntil } from "@sensocto/testkit";
import { GATE } from "../../apps/server/src/infrastructure/upgrades/gate.ts";
import { hasCommit, PREVIOUS_RELEASE } from "../../apps/server/test/harness/previous-release.ts";
import { totpCode } from "../../apps/server/test/harness/totp-code.ts";
import { CHROMIUM_ARGS, chromiumPath, fakeMediaArgs } from "../fixtures/chromium.ts";
import { FRAMES_PER_SECOND, limitFrameRate } from "../fixtures/limit-frame-rate.ts";
import { installCallProbe } from "./call-probe.ts";
import { allConnected, type Caller, checkDevices, joinCall, received } from "./call-room.ts";
import { GUEST_TEMPLATE, GuestSystem } from "./guest-system.ts";
import { LabHosts, missing } from "./lab-hosts.ts";
import { installCommit, installPacked, pack } from "./packed-files.ts";

/** Caddy issues the certificate for a name under `localhost` itself, and asks no public authority. */
const HOSTNAME = "sensocto.localhost";
/** The folder in which the operator installs a packed file. */
const FOLDER = "/root/sensocto";
const INSTALL = `cd ${FOLDER} && npx sensocto install ${HOSTNAME}`;
const PATIENCE = { timeoutMs: 300_000, intervalMs: 500 };
const ADMIN = { name: "Ann", email: "ann@example.org", password: "a good password" };

let lab: LabHosts;
let scratch: string;
let packed: Promise<string>;
const guests: GuestSystem[] = [];
const browsers: Browser[] = [];

const obstacle =
	missing("systemd-nspawn", "nft") ?? (existsSync(GUEST_TEMPLATE) ? undefined : `needs ${GUEST_TEMPLATE}`);
test.skip(obstacle !== undefined, obstacle);

test.beforeAll(() => {
	scratch = mkdtempSync(path.join(tmpdir(), "sensocto-packed-"));
	packed = pack(scratch);
});

test.afterAll(() => rmSync(scratch, { recursive: true, force: true }));

test.beforeEach(() => {
	test.setTimeout(1_800_000);
	lab = new LabHosts();
});

test.afterEach(async () => {
	const closing = browsers.splice(0).map((each) => each.close());
	await Promise.all([...closing, ...guests.splice(0).map((each) => each.powerOff())]);
	await lab.stop();
});

/** Boots a machine, whose {@link FOLDER} is a copy of a folder with an installed package. */
async function machineWith(folder: Promise<string>, name: string, address: string): Promise<GuestSystem> {
	const guest = await GuestSystem.boot(lab, name, address);
	guests.push(guest);
	execFileSync("cp", ["-a", await folder, path.join(guest.root, FOLDER)]);
	return guest;
}

/** Returns the result of one check of `sensocto doctor`. */
async function doctor(guest: GuestSystem, id: string) {
	const { checks } = JSON.parse(await guest.run("sensocto doctor --json || true"));
	return checks.find((check) => check.id === id);
}

/** Takes a backup as the dashboard does, and returns the state of the backups afterwards. */
async function backUp(send: (url: string, body?: object) => Promise<BackupStatus>) {
	const idle = async () => {
		const status = await send("/api/admin/backups");
		return !status.running && status;
	};
	await waitUntil(idle, PATIENCE);
	await send("/api/admin/backups", {});
	return waitUntil(idle, PATIENCE);
}

/** Returns the shell commands of a section of the manual. */
function manual(heading: string): string[] {
	const page = readFileSync(path.join(import.meta.dirname, "../../docs/deployment.md"), "utf8");
	const section = page.split(`# ${heading}\n`)[1]!.split(/^#+ /m)[0]!;
	return [...section.matchAll(/```sh\n(.*?)```/gs)].map(([, commands]) =>
		commands!.replaceAll("sensors.example.org", HOSTNAME),
	);
}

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
	const installed = packed.then((file) => installPacked(file, path.join(lab.folder, "installed")));
	const first = await machineWith(installed, "first", "192.0.2.10");
	const token = /\/first-admin\/(\S+)\s*$/.exec(await first.run(INSTALL))![1];
	const ann = await open(
		"192.0.2.10",
		(await lab.hostBehindRouter("192.0.2.11", "198.51.100.2", "home")).executablePath,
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
				(await lab.hostBehindRouter(outside, inside, kind)).executablePath,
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

	const [again, calls, { backups }, second] = await Promise.all([
		first.run(`sensocto install ${HOSTNAME}`),
		doctor(first, "calls"),
		backUp((url, body) => request(ann, url, body)),
		machineWith(installed, "second", "192.0.2.20"),
	]);
	expect(again).toMatch(/needs no changes[\s\S]*already has an admin/);
	expect(calls.status).toBe("ok");
	await browsers.pop()!.close();
	await first.run(`cp /var/lib/sensocto/backups/${backups[0].name} /root/saved.backup`);
	await first.powerOff();

	await test.step("a restore on a second machine", async () => {
		const saved = path.join(second.root, "root/saved");
		mkdirSync(saved);
		copyFileSync(path.join(first.root, "opt/sensocto/.env"), path.join(saved, ".env"));
		copyFileSync(path.join(first.root, "root/saved.backup"), path.join(saved, "NAME.backup"));
		await second.run(`cd ${FOLDER}\n${manual("With systemd")[0]}`);
	});

	await test.step("a relay that does not run", async () => {
		// coturn stays active while it waits for its port.
		await second.run(`systemctl stop sensocto-turn
			systemd-run --unit=other node -e 'dgram.createSocket("udp4").bind(3478)'
			until ss -Hlun | grep -q :3478; do sleep 0.1; done`);
		const [output, check] = await Promise.all([
			second.run(`sensocto install ${HOSTNAME}; echo "status $?"`),
			doctor(second, "calls"),
		]);
		expect(output).toMatch(/Warning: The TURN relay does not run[\s\S]*already has an admin.*\nstatus 0/);
		expect(check).toMatchObject({
			status: "warning",
			message: expect.stringContaining("relay does not run"),
		});
	});

	const page = await open("192.0.2.20");
	await request(page, "/api/auth/sign-in/email", ADMIN);
	await request(page, "/api/auth/two-factor/verify-totp", { code: totpCode(key) });
	expect((await request(page, `/api/rooms/${room.id}`)).room.name).toBe("Breathing group");
});

test("an installed server survives an upgrade, the loss of its disks and a rollback", async () => {
	test.skip(!hasCommit(PREVIOUS_RELEASE), `needs the commit ${PREVIOUS_RELEASE}`);
	const guest = await machineWith(installCommit(PREVIOUS_RELEASE, scratch), "guest", "192.0.2.10");
	const [prepareEarlier, ...rollback] = manual("Return to an earlier version");
	const mountData = "mount --bind /disks/data /var/lib/sensocto";
	const mountBackups = "mount --bind /disks/backup /mnt/backup";
	const isPreviousRelease = async () =>
		(await guest.run(
			`diff -rq ${FOLDER}/node_modules/sensocto/dist /opt/sensocto/node_modules/sensocto/dist || true`,
		)) === "";

	// The drop-in is as the manual of 1.3 has it.
	await guest.run(`for disk in data backup; do
			mkdir -p /disks/$disk
			mount -t tmpfs -o size=2g,mode=755 none /disks/$disk
		done
		mkdir -p /var/lib/sensocto /mnt/backup /opt/sensocto /etc/systemd/system/sensocto.service.d
		${mountData}
		${mountBackups}
		useradd --system --user-group sensocto
		install -d -o sensocto /mnt/backup/sensocto
		echo BACKUP_DIR=/mnt/backup/sensocto > /opt/sensocto/.env
		printf '[Service]\\nReadWritePaths=/mnt/backup/sensocto\\n' > /etc/systemd/system/sensocto.service.d/override.conf
		cd ${FOLDER}
		${prepareEarlier}
		${INSTALL}`);
	const [token] = (await guest.run("sensocto token create test")).split("\n");
	const send = async (url: string, body?: object) => {
		const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
		const init = { headers, ...(body && { method: "POST", body: JSON.stringify(body) }) };
		const script = `const response = await fetch("http://127.0.0.1:4000${url}", ${JSON.stringify(init)});
			(response.ok ? console.log : assert.fail)(await response.text())`;
		return JSON.parse(await guest.run(`node -e '${script}'`));
	};
	const sensors = async () => (await send("/api/sensors")).sensors.map(({ sensor_id }) => sensor_id);
	await send("/api/sensors/before/data", { temp: 21 });

	await test.step("an upgrade through the installed command", async () => {
		await installPacked(await packed, path.join(guest.root, "usr/local"), "--global");
		expect(await guest.run("command -v sensocto")).toBe("/usr/local/sbin/sensocto\n");
		await guest.run(`sensocto install ${HOSTNAME}`);
		expect(await isPreviousRelease()).toBe(false);
		const opened = `${GATE.version}.*opened the upgrade gate`;
		await waitUntil(() => guest.run(`journalctl -u sensocto | grep '${opened}'`), PATIENCE);
		await send("/api/sensors/after/data", { temp: 22 });
	});

	await test.step("a start without the data disk", async () => {
		const message = "No disk is mounted at /var/lib/sensocto,";
		await guest.run(
			"systemctl stop sensocto; umount /var/lib/sensocto /mnt/backup; systemctl start sensocto",
		);
		const [check] = await Promise.all([
			doctor(guest, "disk"),
			waitUntil(() => guest.run(`journalctl -u sensocto | grep '${message}'`), PATIENCE),
		]);
		expect(check).toMatchObject({ status: "error", message: expect.stringContaining(message) });
		expect(await guest.run("ls -A /var/lib/sensocto")).toBe("");
		await guest.run(mountData);
		expect(await waitUntil(sensors, PATIENCE)).toEqual(expect.arrayContaining(["before", "after"]));
	});

	await test.step("backups without their disk, and after its return", async () => {
		expect((await backUp(send)).error).toContain("No disk is mounted at /mnt/backup.");
		expect(await guest.run("ls -A /mnt/backup")).toBe("");
		await guest.run(mountBackups);
		const { backups, error } = await backUp(send);
		expect(error).toBeNull();
		expect(await guest.run("ls /disks/backup/sensocto")).toContain(backups[0].name);
	});

	await test.step("a return to the previous release after the gate has opened", async () => {
		const backup = (await guest.run("ls /mnt/backup/sensocto/*.before-*.backup")).trim();
		await guest.run(`cd ${FOLDER}\n${rollback.join("").replace("BACKUP", backup)}`);
		expect(await isPreviousRelease()).toBe(true);
		await send("/api/sensors/returned/data", { temp: 23 });
		expect(await sensors()).toEqual(expect.arrayContaining(["before", "returned"]));
		expect(await sensors()).not.toContain("after");
	});
});
