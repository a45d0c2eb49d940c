import { randomBytes } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect as baseExpect, type Page, test } from "@playwright/test";
import { CLI_PROGRAM, findProgram, freePort } from "@sensocto/testkit";
import { networkProblem } from "../apps/server/src/storage/iroh/testing/loopback-network.ts";
import { hasCommit, installRelease, PREVIOUS_RELEASE } from "../apps/server/test/harness/previous-release.ts";
import { loadAutomerge, RoomDoc } from "../packages/room-doc/src/index.ts";
import { annotate, download, noteOn, PeerLab, storedSnapshot } from "./fixtures/peer-lab.ts";
import { HAS_WEBKIT, withWebKit } from "./fixtures/webkit.ts";

test.skip(networkProblem() !== undefined, networkProblem());
test.describe.configure({ timeout: 900_000 });

/** Iroh waits up to 32 s before it reconnects to a relay. */
const expect = baseExpect.configure({ timeout: 90_000 });
const lab = new PeerLab();
test.afterEach(() => lab.close());

async function storedDocument(page: Page): Promise<RoomDoc> {
	await loadAutomerge();
	return new RoomDoc({
		session: "0".repeat(32),
		now: Date.now,
		saved: { snapshot: await storedSnapshot(page) },
	});
}

/** Takes a room with two browsers, a viewer and a command-line peer through outages, an erasure and a revocation. */
async function outlastTheServer(
	relayCommand: string[],
	port: number,
	cli: string,
	env: Record<string, string> = {},
) {
	const { home } = lab;
	const settings = { ...env, IROH_RELAYS: `http://127.0.0.1:${port}` };
	const relay = await lab.run(relayCommand, env);
	await expect(() => fetch(`${settings.IROH_RELAYS}/ping`)).toPass();
	await home.rig.start(settings);
	await home.host();
	await home.note("first");
	const link = await home.peerLink();
	const a = await lab.visit(link);
	const b = await lab.visit(link);
	const viewer = await lab.visit(await home.peerLink("read"));
	for (const page of [a, b, viewer]) await expect(noteOn(page, "first")).toBeVisible();
	const terminal = [process.execPath, cli, "peer", link, "--note"];

	await test.step("with the home server", async () => {
		await annotate(a, "from a");
		await expect.poll(() => home.notes()).toContain("from a");
		await expect(a.getByTestId("connection")).toContainText("devices: 2");
		await (await lab.run([...terminal, "from the terminal"], env)).exited;
		await expect(noteOn(b, "from the terminal")).toBeVisible();
		const sound = randomBytes(2e6);
		await home.addFile("talk.wav", sound);
		expect((await download(a, "talk.wav")).equals(sound)).toBe(true);
	});
	await test.step("an erasure", async () => {
		const { room } = await home.api("GET", `/api/rooms/${home.id}`);
		const { token } = await home.api("POST", "/api/auth/guest", { name: "Cy" });
		const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
		const asGuest = async (method: string, route: string, body: object) => {
			const answer = await home.rig.server.request(route, { method, headers, body: JSON.stringify(body) });
			expect(answer.status, JSON.stringify(answer.body)).toBeLessThan(300);
		};
		await asGuest("POST", "/api/rooms/join", { code: room.join_code });
		await asGuest("POST", `/api/rooms/${home.id}/annotations`, { at: 1_000, data: { text: "to be erased" } });
		await expect(noteOn(viewer, "to be erased")).toBeVisible();
		const { epoch } = await storedDocument(viewer);
		await asGuest("POST", "/api/me/forget", {});
		for (const page of [a, viewer]) {
			await expect(noteOn(page, "to be erased")).toHaveCount(0);
			await expect.poll(async () => (await storedDocument(page)).epoch).toBeGreaterThan(epoch);
			expect((await storedDocument(page)).roots).toHaveLength(1);
		}
	});
	await test.step("without the home server", async () => {
		await home.rig.killServer();
		await annotate(a, "alone");
		for (const page of [b, viewer]) await expect(noteOn(page, "alone")).toBeVisible();
		await expect(a.getByTestId("saved")).toContainText("Saved on another device");
		await viewer.close();
		await b.reload();
		await annotate(a, "after a reload");
		await expect(noteOn(b, "after a reload")).toBeVisible();
		await lab.run([...terminal, "terminal again"], env);
		await expect(noteOn(a, "terminal again")).toBeVisible();
	});
	await test.step("the relay and the server return", async () => {
		await relay.stop();
		await annotate(b, "without the relay");
		await expect(b.getByRole("alert")).toContainText("is unreachable");
		await lab.run(relayCommand, env);
		await expect(noteOn(a, "without the relay")).toBeVisible();
		await home.rig.start(settings);
		await expect.poll(() => home.notes()).toEqual(expect.arrayContaining(["alone", "without the relay"]));
	});
	await test.step("a revocation", async () => {
		await home.api("DELETE", `/api/rooms/${home.id}/ticket`);
		for (const page of [a, b])
			await expect(page.getByRole("alert")).toContainText("This link has been revoked");
		await expect(a.getByTestId("mark-text")).toHaveCount(0);
		await b.goto(await home.peerLink());
		await annotate(b, "with a new link");
		await expect.poll(() => home.notes()).toContain("with a new link");
		await expect(noteOn(a, "with a new link")).toHaveCount(0);
	});
	expect(lab.errors).toEqual([]);
}

test("browsers that reach only `sensocto relay` outlast the server, with a peer of the previous release", async () => {
	const cli = hasCommit(PREVIOUS_RELEASE) ? (await installRelease(PREVIOUS_RELEASE)).cli : CLI_PROGRAM;
	const port = await freePort();
	await lab.open(port);
	await outlastTheServer([process.execPath, CLI_PROGRAM, "relay", "--port", String(port)], port, cli, {
		IROH_RELAY_TOKEN: "for servers only",
	});
});

test("browsers outlast the server with `iroh-relay`", async () => {
	test.skip(!findProgram("iroh-relay"), "iroh-relay is not installed");
	const port = await freePort();
	await lab.open();
	await lab.network.forward(port);
	const config = path.join(lab.home.rig.dataDir, "relay.toml");
	writeFileSync(config, `http_bind_addr = "127.0.0.1:${port}"\nenable_metrics = false\n`);
	await outlastTheServer(["iroh-relay", "--dev", "--config-path", config], port, CLI_PROGRAM);
});

async function hostRoom(): Promise<string> {
	await lab.open();
	await lab.home.rig.start();
	await lab.home.host();
	await lab.home.note("first");
	return lab.home.peerLink();
}

test("Firefox joins, and connects to another browser", async () => {
	test.skip(!findProgram("firefox-esr"), "Firefox is not installed");
	const link = await hostRoom();
	const profile = mkdtempSync(path.join(lab.home.rig.dataDir, "firefox-"));
	await lab.run(["firefox-esr", "--headless", "--no-remote", "--profile", profile, link], { HOME: profile });
	await expect.poll(() => lab.home.peers(), { timeout: 240_000 }).toBe(1);
	const page = await lab.visit(link);
	await expect(page.getByTestId("person-here")).toHaveCount(2);
	await expect(page.getByTestId("connection")).toContainText("devices: 1");
});

test("WebKit joins", async () => {
	test.skip(!HAS_WEBKIT, "WebKitGTK is not installed");
	const link = await hostRoom();
	await withWebKit(async (page) => {
		await page.goto(link);
		await expect.poll(() => page.text("main")).toMatch(/Connected to the room's server.*first/s);
		expect(await page.errors()).toEqual([]);
	});
});
