import { createSocket } from "node:dgram";
import { once } from "node:events";
import type { Browser, BrowserContextOptions, Page } from "@playwright/test";
import type { Annotation, RoomView } from "@sensocto/protocol";
import { loadAutomerge, RoomDoc } from "../packages/room-doc/src/index.ts";
import { sampleAnnotation } from "../packages/room-doc/src/testing/sample-annotation.ts";
import { CHROMIUM_ARGS, chromiumPath } from "./fixtures/chromium.ts";
import type { Platform } from "./fixtures/platform.ts";
import { register, signIn } from "./fixtures/register.ts";
import { expect, test } from "./fixtures/test.ts";

await loadAutomerge();

/** The magic cookie that follows the type and length in every STUN message (RFC 8489). */
const STUN_COOKIE = 0x2112a442;

/** A STUN server that only counts requests. Browsers connect without its response. */
const stun = createSocket("udp4").unref();
let stunRequests = 0;
stun.on("message", (message) => {
	if (message.length >= 20 && message.readUInt32BE(4) === STUN_COOKIE) stunRequests += 1;
});
await once(stun.bind(0, "127.0.0.1"), "listening");

test.use({
	settings: { STUN_SERVERS: `stun:127.0.0.1:${stun.address().port}` },
	launchOptions: {
		executablePath: chromiumPath(),
		args: [...CHROMIUM_ARGS, "--allow-loopback-in-peer-connection"],
	},
});

/** Extra time for adding annotations during the outage, in s. Set it for a soak test. */
const ALONE_SECONDS = Number(process.env.ALONE_SECONDS ?? 0);

const ON_DEVICE = "Saved on this device until the server is reachable";

const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

declare global {
	interface Window {
		/** Data channels that the page created. */
		dataChannels: RTCDataChannel[];
		/** What happens to the page's writes of changes. */
		storage: "works" | "waits" | "fails";
	}
}

async function makeRoom(platform: Platform, name: string): Promise<string> {
	return (await platform.api<{ room: RoomView }>("/api/rooms", "POST", { name })).room.id;
}

/** Returns the texts of a room's annotations on the server. */
async function stored(platform: Platform, room: string): Promise<(string | undefined)[]> {
	const path = `/api/rooms/${room}/annotations`;
	const { annotations } = await platform.api<{ annotations: Annotation[] }>(path);
	return annotations.map(({ data }) => data.text).sort();
}

/** Opens a room in a new browser context. */
async function enter(
	browser: Browser,
	platform: Platform,
	room: string,
	device: BrowserContextOptions = {},
): Promise<Page> {
	// Without a media permission, Chromium hides its local IP addresses from peers.
	const permissions = ["microphone"];
	const context = await browser.newContext({ baseURL: platform.url, permissions, ...device });
	await context.addInitScript(() => {
		window.dataChannels = [];
		const { createDataChannel } = RTCPeerConnection.prototype;
		RTCPeerConnection.prototype.createDataChannel = function (...args) {
			const channel = createDataChannel.apply(this, args);
			window.dataChannels.push(channel);
			return channel;
		};
	});
	const page = await context.newPage();
	await page.goto(`/rooms/${room}`);
	return page;
}

/** Waits until a reload works without the server. `waitForFunction` would take the promise for a true result. */
async function untilCached(page: Page): Promise<void> {
	await expect.poll(() => page.evaluate(async () => (await caches.match("/")) !== undefined)).toBe(true);
}

async function mark(page: Page, text: string): Promise<void> {
	await page.getByTestId("mark").click();
	await page.getByTestId("mark-text").fill(text);
	await page.getByTestId("mark-save").click();
	await expect(page.getByTestId("marked").filter({ hasText: text })).toBeVisible();
}

/** Adds annotations on all pages concurrently, waits until they converge, and returns the texts. */
async function markFor(seconds: number, pages: readonly Page[]): Promise<string[]> {
	const counts = await Promise.all(pages.map((page) => page.getByTestId("marked").count()));
	const texts: string[] = [];
	for (const end = performance.now() + seconds * 1_000; performance.now() < end;) {
		const round = pages.map((_, index) => `${texts.length + index}`.padStart(4, "0"));
		await Promise.all(pages.map((page, index) => mark(page, round[index]!)));
		texts.push(...round);
	}
	for (const [index, page] of pages.entries())
		await expect(page.getByTestId("marked")).toHaveCount(counts[index]! + texts.length);
	return texts;
}

test("annotations sync between browsers while the server is down, and survive a reload", async ({
	browser,
	platform,
}) => {
	const shared = await makeRoom(platform, "Choir");
	const lonely = await makeRoom(platform, "Practice");
	const [ann, bob, eve] = await Promise.all([
		enter(browser, platform, shared),
		enter(browser, platform, shared, PHONE),
		enter(browser, platform, lonely),
	]);
	await bob.getByRole("button", { name: "Members", exact: true }).click();
	await bob.getByTestId("controls").click();
	for (const page of [ann, eve]) await mark(page, "before");
	for (const page of [ann, bob, eve]) await expect(page.getByTestId("marks-saved")).toHaveText("Saved");
	for (const page of [ann, bob])
		await page.waitForFunction(() => window.dataChannels.some(({ readyState }) => readyState === "open"));
	await expect.poll(() => stunRequests).toBeGreaterThan(0);
	await untilCached(eve);

	await platform.halt("SIGKILL");
	await expect(ann.getByTestId("connection-banner")).toBeVisible();
	await mark(ann, "by Ann");
	await expect(bob.getByTestId("marked").filter({ hasText: "by Ann" })).toBeVisible();
	await mark(bob, "by Bob");
	await expect(ann.getByTestId("marked").filter({ hasText: "by Bob" })).toBeVisible();
	await bob.getByRole("button", { name: "Remove before" }).click();
	await bob.getByTestId("confirm").click();
	await expect(ann.getByTestId("marked")).toHaveCount(2);
	await expect(ann.getByTestId("marks-saved")).toHaveText(ON_DEVICE);
	test.setTimeout(test.info().timeout + ALONE_SECONDS * 2_000);
	const more = await markFor(ALONE_SECONDS, [ann, bob]);
	await mark(eve, "alone");
	await expect(eve.getByTestId("marks-saved")).toHaveText(ON_DEVICE);
	await eve.reload();
	await expect(eve.getByTestId("marked")).toHaveCount(2);
	await mark(eve, "after a reload");
	await expect(eve.getByTestId("marks-saved")).toHaveText(ON_DEVICE);
	await eve.goto("about:blank");

	const looks: string[] = [];
	bob.on("websocket", (socket) =>
		socket.on("framesent", ({ payload }) => {
			if (String(payload).includes('"look"')) looks.push(String(payload));
		}),
	);
	// A client whose WebSocket failed just before the restart may have fallen back to HTTP.
	bob.on("request", (request) => looks.push(request.postData() ?? ""));
	await platform.launch();
	await expect.poll(() => stored(platform, shared)).toEqual([...more, "by Ann", "by Bob"]);
	// The client sends its current panel to the restarted server.
	await expect.poll(() => looks.join()).toContain('"panel":"people"');
	for (const page of [ann, bob]) {
		await expect(page.getByTestId("marks-saved")).toHaveText("Saved");
		await expect(page.getByTestId("connection-banner")).toBeHidden();
	}
	expect(await stored(platform, lonely)).toEqual(["before"]);

	// The cached page is used only while the server is unreachable.
	await ann.evaluate(async () => (await caches.open("page")).put("/", new Response("An older page")));
	await ann.reload();
	await expect(ann.getByRole("heading", { name: "Choir" })).toBeVisible();
	expect(await ann.evaluate(async () => (await caches.match("/"))?.text())).toContain("/assets/");

	await eve.goto(`/rooms/${lonely}`);
	await expect(eve.getByTestId("marked")).toHaveCount(3);
	await expect.poll(() => stored(platform, lonely)).toEqual(["after a reload", "alone", "before"]);
});

test("an annotation counts as saved on this device only after the browser has committed it", async ({
	browser,
	platform,
}) => {
	const page = await enter(browser, platform, await makeRoom(platform, "Attic"));
	const status = page.getByTestId("marks-saved");
	await mark(page, "online");
	await expect(status).toHaveText("Saved");
	await untilCached(page);
	await platform.halt("SIGKILL");
	await expect(page.getByTestId("connection-banner")).toBeVisible();

	await page.evaluate(async () => {
		window.storage = "waits";
		const opening = indexedDB.open("sensocto-documents");
		await new Promise((resolve) => opening.addEventListener("success", resolve));
		// A running transaction delays the later ones.
		const changes = opening.result.transaction("changes", "readwrite").objectStore("changes");
		const hold = () => window.storage === "waits" && changes.count().addEventListener("success", hold);
		hold();
		const { commit } = IDBTransaction.prototype;
		IDBTransaction.prototype.commit = function () {
			if (window.storage === "fails") this.abort();
			else commit.call(this);
		};
	});
	const setStorage = (storage: Window["storage"]) =>
		page.evaluate((each) => Object.assign(window, { storage: each }).storage, storage);
	await mark(page, "slow");
	await expect(status).toHaveText("Saving");
	await setStorage("fails");
	await expect(status).toHaveText(ON_DEVICE);
	await mark(page, "disk full");
	await expect(status).toHaveText("Not saved yet. Keep this page open until the server is reachable.");
	await setStorage("works");
	await mark(page, "later");
	await expect(status).toHaveText(ON_DEVICE);
	await page.reload();
	await expect(page.getByTestId("marked")).toHaveCount(4);
	await platform.launch();
	await expect(status).toHaveText("Saved");
});

/** Leaves a new user with a room that is closed, and has one saved and one unsaved annotation. Returns the room's ID. */
async function annotateDuringOutage(page: Page, platform: Platform, email: string): Promise<string> {
	await register(page, "Ida", email);
	await signIn(page, email);
	const created = await page.request.post("/api/rooms", {
		data: { name: "Attic" },
		headers: { origin: platform.url },
	});
	const room = (await created.json()).room.id;
	await page.goto(`/rooms/${room}`);
	await mark(page, "online");
	await expect(page.getByTestId("marks-saved")).toHaveText("Saved");
	await platform.halt("SIGKILL");
	await mark(page, "offline");
	await expect(page.getByTestId("marks-saved")).toHaveText(ON_DEVICE);
	await page.goto("about:blank");
	await platform.launch();
	return room;
}

test("a sign-out first sends the annotations of a room that is no longer open", async ({
	page,
	platform,
}) => {
	const room = await annotateDuringOutage(page, platform, "ida@example.org");
	let areSocketsBlocked = true;
	await page.routeWebSocket(
		/\/socket\//,
		(socket) => void (areSocketsBlocked ? socket.close() : socket.connectToServer()),
	);
	await page
		.context()
		.route("**/socket/**", (route) => (areSocketsBlocked ? route.abort() : route.continue()));
	await page.goto("/settings");
	await page.getByTestId("sign-out").click();
	await expect(page.getByTestId("unsent-warning")).toContainText("Some annotations on this device");

	areSocketsBlocked = false;
	await page.reload();
	await page.getByTestId("sign-out").click();
	await expect(page).toHaveURL(/sign-in/);
	await signIn(page, "ida@example.org");
	const { annotations } = await (await page.request.get(`/api/rooms/${room}/annotations`)).json();
	expect(annotations.map(({ data }) => data.text).sort()).toEqual(["offline", "online"]);
});

test("a sign-out warns about annotations that the server refuses", async ({ page, platform }) => {
	const room = await annotateDuringOutage(page, platform, "ida@example.net");
	await expect(
		await page.request.delete(`/api/rooms/${room}`, { headers: { origin: platform.url } }),
	).toBeOK();
	await page.goto("/settings");
	await page.getByTestId("sign-out").click();
	await expect(page.getByTestId("unsent-warning")).toContainText("Some annotations on this device");
});

test("a document reopens its closed database, unless the database was deleted", async ({
	browser,
	platform,
}) => {
	const page = await enter(browser, platform, await makeRoom(platform, "Porch"));
	const status = page.getByTestId("marks-saved");
	const closeAtNextWrite = (isDeleted: boolean) =>
		page.evaluate((deletes) => {
			const { transaction } = IDBDatabase.prototype;
			IDBDatabase.prototype.transaction = function (...args) {
				if (this.name === "sensocto-documents") {
					IDBDatabase.prototype.transaction = transaction;
					this.close();
					if (deletes) indexedDB.deleteDatabase(this.name);
				}
				return transaction.apply(this, args);
			};
		}, isDeleted);
	await mark(page, "online");
	await expect(status).toHaveText("Saved");
	await untilCached(page);
	await platform.halt("SIGKILL");
	await expect(page.getByTestId("connection-banner")).toBeVisible();

	await closeAtNextWrite(false);
	await mark(page, "closed");
	await expect(status).toHaveText(ON_DEVICE);
	await page.reload();
	await expect(page.getByTestId("marked")).toHaveCount(2);

	await closeAtNextWrite(true);
	await mark(page, "deleted");
	await expect(status).toContainText("Not saved yet");
	await platform.launch();
	await expect(status).toHaveText("Saved");
});

test("an annotation about a sensor is shown live, and keeps its text while the server is down", async ({
	browser,
	platform,
}) => {
	const room = await makeRoom(platform, "Lab");
	await platform.api("/api/sensors/belt/data", "POST", { heartrate: 70 });
	await platform.api(`/api/rooms/${room}/sensors/belt`, "POST");
	const [ann, bob] = await Promise.all([enter(browser, platform, room), enter(browser, platform, room)]);
	await mark(ann, "for everyone");
	for (const page of [ann, bob]) await expect(page.getByTestId("marks-saved")).toHaveText("Saved");

	await ann.getByTestId("mark").click();
	await ann.getByTestId("mark-sensor").selectOption("belt");
	await ann.getByTestId("mark-text").fill("belt slipped");
	await platform.halt("SIGKILL");
	await expect(ann.getByText("Your text stays here")).toBeVisible();
	await expect(ann.getByTestId("mark-save")).toBeDisabled();
	await platform.launch();
	await expect(ann.getByTestId("mark-save")).toBeEnabled({ timeout: 30_000 });
	await ann.getByTestId("mark-save").click();
	for (const page of [ann, bob]) await expect(page.getByTestId("marked")).toHaveCount(2);
	expect(await platform.api(`/api/rooms/${room}/annotations`)).toMatchObject({
		annotations: [{ sensor_id: null }, { sensor_id: "belt", data: { text: "belt slipped" } }],
	});

	await bob.getByRole("button", { name: "Remove belt slipped" }).click();
	await bob.getByTestId("confirm").click();
	await expect(ann.getByTestId("marked")).toHaveCount(1);
	expect(await stored(platform, room)).toEqual(["for everyone"]);
});

test("a local copy that cannot merge takes the server's content, and keeps its unsaved annotations", async ({
	browser,
	platform,
}) => {
	const room = await makeRoom(platform, "Restored");
	const page = await enter(browser, platform, room);
	await mark(page, "first");
	await expect(page.getByTestId("marks-saved")).toHaveText("Saved");
	await untilCached(page);
	await platform.halt("SIGKILL");
	await expect(page.getByTestId("connection-banner")).toBeVisible();
	// A copy in a later epoch is what a browser has after the server was restored from a backup.
	const later = new RoomDoc({ session: "a".repeat(32), now: Date.now });
	later.putAnnotation({ ...sampleAnnotation("lost"), at: Date.now(), data: { text: "lost" } });
	later.closeEpoch();
	const snapshot = [...later.snapshot()];
	await page.evaluate(async (bytes) => {
		const opening = indexedDB.open("sensocto-documents");
		await new Promise((resolve) => opening.addEventListener("success", resolve));
		const transaction = opening.result.transaction(["documents", "changes"], "readwrite");
		const documents = transaction.objectStore("documents");
		documents.getAll().addEventListener("success", ({ target }) => {
			const document = (target as IDBRequest<object[]>).result.find((each) => "snapshot" in each);
			documents.put({ ...document, snapshot: Uint8Array.from(bytes) });
			transaction.objectStore("changes").clear();
		});
		await new Promise((resolve) => transaction.addEventListener("complete", resolve));
	}, snapshot);
	await page.reload();
	await expect(page.getByTestId("marked")).toContainText(["lost"]);
	await mark(page, "offline");
	await platform.launch();
	await expect.poll(() => stored(platform, room), { timeout: 30_000 }).toEqual(["first", "offline"]);
	await expect(page.getByTestId("marks-saved")).toHaveText("Saved");
	await expect(page.getByTestId("marked")).toContainText([/first|offline/, /first|offline/]);

	// The browser has stored the new copy.
	await platform.halt("SIGKILL");
	await page.reload();
	await expect(page.getByTestId("marked")).toHaveText([/first|offline/, /first|offline/]);
	await expect(page.getByTestId("marks-saved")).toHaveText("Saved");
	await platform.launch();
});

test("a room reloads offline if the service worker is older than the visit, and after another file was opened", async ({
	page,
	platform,
}) => {
	await makeRoom(platform, "Cellar");
	await page.goto("/rooms");
	// An alarm's notification does this on a phone.
	await page.evaluate(() => navigator.serviceWorker.register("/service-worker.js"));
	await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
	await page.getByRole("link", { name: "Cellar" }).click();
	await mark(page, "online");
	await expect(page.getByTestId("marks-saved")).toHaveText("Saved");
	await untilCached(page);
	await (await page.context().newPage()).goto("/favicon.svg");

	await platform.halt("SIGKILL");
	await page.reload();
	await expect(page.getByTestId("marked")).toHaveCount(1);
	await platform.launch();
});

test("the app loads from the server when the browser's storage is full", async ({
	context,
	page,
	platform,
}) => {
	await page.goto("/rooms");
	const session = await context.newCDPSession(page);
	await page.evaluate(() => navigator.serviceWorker.register("/service-worker.js"));
	await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
	await session.send("Storage.overrideQuotaForOrigin", { origin: platform.url, quotaSize: 1 });
	await page.goto("/help");
	await expect(page.locator("h1")).toBeVisible();
	expect(await page.evaluate(async () => (await caches.match("/")) === undefined)).toBe(true);
});
