import { readFileSync } from "node:fs";
import path from "node:path";
import { expect, type Page, test } from "@playwright/test";
import { peerLink, readTicket, signTicket } from "@sensocto/peer";
import { CLI_PROGRAM } from "@sensocto/testkit";
import { loadOrCreateIdentity } from "../apps/server/src/storage/iroh/node-identity.ts";
import { networkProblem } from "../apps/server/src/storage/iroh/testing/loopback-network.ts";
import { annotate, download, isCached, noteOn, PeerLab, storedSnapshot } from "./fixtures/peer-lab.ts";
import { texturedModel } from "./fixtures/textured-model.ts";

test.skip(networkProblem() !== undefined, networkProblem());
test.describe.configure({ mode: "serial", timeout: 300_000 });

const MARKUP = "<img src=x onerror=alert(1)>";
const VIDEO = readFileSync(path.join(import.meta.dirname, "fixtures/ten-minutes.webm"));

const lab = new PeerLab();
let link: string;
let writer: Page;
let reader: Page;

test.beforeAll(async () => {
	await lab.open();
	await lab.home.rig.start();
	await lab.home.host();
	await lab.home.note("first");
	link = await lab.home.peerLink();
});
test.afterEach(() => expect(lab.errors).toEqual([]));
test.afterAll(() => lab.close());

test("a link opens the room through the server's own relay, with the ticket's rights", async () => {
	writer = await lab.visit(link);
	await expect(noteOn(writer, "first")).toBeVisible();
	reader = await lab.visit(`${lab.home.rig.url}/rooms/${lab.home.id}/settings`);
	await reader.getByRole("button", { name: "Create viewer link" }).click();
	await reader.goto(await reader.getByTestId("peer-link").inputValue());
	await expect(writer.getByTestId("mark-text")).toBeDisabled();
	await writer.getByLabel("Your name").fill("Ada");
	await annotate(writer, MARKUP);
	await expect(noteOn(reader, MARKUP)).toContainText("Ada (via link)");
	await expect(reader.getByTestId("person-here").filter({ hasText: "Ada" })).toBeVisible();
	await expect(reader.getByTestId("connection")).toContainText(/Connected to.*devices: 1.*read-only/s);
	await expect(reader.getByTestId("mark-text")).toHaveCount(0);
	await expect.poll(() => lab.home.notes()).toContain(MARKUP);
	await noteOn(writer, MARKUP).getByRole("button").click();
	await writer.getByTestId("confirm").click();
	await expect.poll(() => lab.home.notes()).toEqual(["first"]);
});

test("peers share playback and a scene, and download files", async () => {
	await lab.home.addFile("film.webm", VIDEO);
	await reader.getByTestId("watch").click();
	await writer.getByTestId("play").click();
	const video = reader.locator("video");
	await expect.poll(() => video.evaluate((each: HTMLVideoElement) => each.currentTime)).toBeGreaterThan(0.5);
	await writer.getByTestId("play").click();
	await expect(video).toHaveJSProperty("paused", true);
	await expect(reader.getByTestId("play")).toBeDisabled();
	expect((await download(reader, "film.webm")).equals(VIDEO)).toBe(true);
	await reader.close();

	const { id } = await lab.home.addFile("model.glb", texturedModel(1, 0), "object3d");
	await expect(writer.getByTestId("scene")).toHaveAttribute("data-loaded", "true");
	const before = await lab.home.version();
	await writer.getByRole("button", { name: "Top", exact: true }).click();
	await expect.poll(() => lab.home.version()).not.toBe(before);
	expect(await writer.evaluate(() => document.documentElement.scrollWidth)).toBe(360);
	await writer.screenshot({ path: test.info().outputPath("phone.png"), fullPage: true });
	await lab.home.ask("object3d", { do: "remove", item_id: id });
	await expect(writer.getByTestId("scene")).toHaveCount(0);
});

test("a member gets a download ticket on the room's page, which does not load Iroh", async () => {
	const page = await lab.visit("about:blank");
	const requested: string[] = [];
	page.on("request", (request) => requested.push(request.url()));
	await page.goto(`${lab.home.rig.url}/rooms/${lab.home.id}?panel=media`);
	await page.locator("summary", { hasText: "Playlist" }).click();
	await page.getByTestId("file-ticket").click();
	await expect(page.getByTestId("ticket-command")).toHaveText(/^sendme receive blob\w+$/);
	await page.screenshot({ path: test.info().outputPath("ticket.png") });
	expect(requested.filter((url) => /iroh|peer-worker/.test(url))).toEqual([]);
	await page.close();
});

test("a command-line peer without UDP uses the link's pass", async () => {
	lab.network.partition();
	const peer = await lab.run([process.execPath, CLI_PROGRAM, "peer", link, "--note", "relayed"]);
	expect((await peer.exited).code, peer.output).toBe(0);
	lab.network.heal();
	await expect(noteOn(writer, "relayed")).toBeVisible();
});

test("changes survive a reload, a second tab and a frozen tab while the server is down", async () => {
	await expect.poll(() => isCached(writer)).toBe(true);
	lab.home.rig.server.process.kill("SIGTERM");
	expect((await lab.home.rig.server.process.exited).code).toBe(0);
	await annotate(writer, "alone");
	await expect(writer.getByTestId("saved")).toContainText("Saved on this device");
	await writer.reload();
	await expect(noteOn(writer, "alone")).toBeVisible();
	await expect(writer.getByRole("alert")).toContainText(`The server at ${lab.home.rig.url} is unreachable`);
	const second = await writer.context().newPage();
	await second.goto(link);
	await annotate(second, "second tab");
	await expect(noteOn(second, "second tab")).toBeVisible();
	await expect(second.getByTestId("saved")).toContainText("Saved on this device");
	await writer.getByRole("button", { name: "Continue in this tab" }).click();
	await expect(noteOn(writer, "second tab")).toBeVisible();
	await expect(second.getByRole("status")).toHaveText("This room is open in another tab.");
	await second.close();
	const devTools = await writer.context().newCDPSession(writer);
	await devTools.send("Page.setWebLifecycleState", { state: "frozen" });
	await lab.home.rig.start();
	await devTools.send("Page.setWebLifecycleState", { state: "active" });
	await expect(writer.getByTestId("saved")).toContainText("saved on the room's server", { timeout: 90_000 });
	await expect.poll(() => lab.home.notes()).toEqual(["alone", "first", "relayed", "second tab"]);
});

test("a damaged, an expired and a revoked link each name the cause, and leaving deletes the copy", async () => {
	const page = await lab.visit(link.slice(0, -20));
	await expect(page.getByRole("alert")).toContainText("damaged or incomplete");
	const identity = loadOrCreateIdentity(path.join(lab.home.rig.dataDir, "iroh/identity"), 0, console);
	await page.goto(peerLink(lab.home.rig.url, signTicket({ ...readTicket(link)!, expires_at: 1 }, identity)));
	await expect(page.getByRole("alert")).toContainText("has expired");
	await lab.home.addFile("late.wav", Buffer.from("sound"));
	const file = writer.getByTestId("file").filter({ hasText: "late" });
	await expect(file).toBeVisible();
	await lab.home.api("DELETE", `/api/rooms/${lab.home.id}/ticket`);
	const peer = await lab.run([process.execPath, CLI_PROGRAM, "peer", link, "--fetch", "all"]);
	await page.goto(link);
	for (const each of [page, writer])
		await expect(each.getByTestId("connection")).toContainText(/has been revoked.* Ask for a new/);
	await file.getByRole("button", { name: "Download" }).click();
	await expect(file.getByRole("alert")).toContainText(/has been revoked.* Ask for a new/);
	expect((await peer.exited).code).toBe(1);
	expect(peer.output).toMatch(/This link has been revoked.* Ask the room's host for a new link/);
	await expect(page.getByRole("region", { name: "Annotations" })).toHaveCount(0);
	await expect(page.getByTestId("saved")).toHaveCount(0);

	expect(await storedSnapshot(page)).toBeDefined();
	await page.getByTestId("leave").click();
	await page.getByRole("button", { name: "Leave and delete" }).click();
	await expect(page).toHaveURL(`${lab.home.rig.url}/peer`);
	expect(await storedSnapshot(page)).toBeUndefined();
	await page.reload();
	await expect(page.getByRole("status")).toContainText("No room is open");
});
