import { readdirSync, readFileSync } from "node:fs";
import { type Browser, type BrowserContextOptions, chromium, type Page } from "@playwright/test";
import { type Channel, SensoctoSocket } from "@sensocto/client";
import { type CallSource, type CallTopology, callTopic } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { BrowserSession, register } from "../../apps/server/test/harness/browser-session.ts";
import { CHROMIUM_ARGS, chromiumPath, fakeMediaArgs } from "../fixtures/chromium.ts";
import { emulatePhone } from "../fixtures/emulated-phone.ts";
import { FRAMES_PER_SECOND, limitFrameRate } from "../fixtures/limit-frame-rate.ts";
import { Platform, type Settings } from "../fixtures/platform.ts";
import { installCallProbe, type Reception, type TestCamera } from "./call-probe.ts";

/** The server's address in the network lab; undefined outside it. See `scripts/network-lab.mjs`. */
export const LAB = process.env.NETWORK_LAB;

export const PHONE = { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true };

/** Only failures reach this timeout, in ms. */
const PATIENCE_MS = 90_000;

const MEDIA_ARGS = [
	...fakeMediaArgs(FRAMES_PER_SECOND),
	"--disable-features=WebRtcHideLocalIpsWithMdns,MediaRouter",
	LAB === undefined
		? "--allow-loopback-in-peer-connection"
		: `--host-resolver-rules=MAP lab.localhost* ${LAB}`,
];

/** A member of the room. */
export interface Member {
	readonly id: string;
	readonly session: BrowserSession;
	/** Authenticates a socket as this member. */
	readonly token: string;
}

/** A browser in the call. */
export interface Viewer {
	readonly id: string;
	report(): Promise<Record<string, Reception>>;
}

/** A Chromium page in the call. */
export interface Caller extends Viewer, Member {
	readonly page: Page;
}

interface CallerOptions {
	readonly device?: BrowserContextOptions;
	readonly camera?: TestCamera;
	/** Whether the browser has the sensors of a phone. */
	readonly hasSensors?: boolean;
	/** A program that starts Chromium on another host of the lab. */
	readonly executablePath?: string;
}

/** A server with one room, and the browsers and sockets in its call. */
export class CallRoom {
	readonly platform: Platform;
	readonly host: Member;
	readonly id: string;
	readonly #browsers: Browser[] = [];
	readonly #sockets: SensoctoSocket[] = [];
	/** Uncaught errors of all pages. */
	readonly errors: string[] = [];

	/** In the lab, the server listens on all of the lab's addresses. Otherwise it listens on loopback. */
	static async start(settings: Settings = {}): Promise<CallRoom> {
		const platform = await Platform.start({
			AUTH_MODE: "required",
			TRUSTED_PROXIES: "127.0.0.1",
			SIMULATOR_ENABLED: "false",
			...(LAB && { HOST: "0.0.0.0" }),
			...settings,
		});
		const session = await register(siteOf(platform), "ann@example.org", undefined, "Ann");
		const token = decodeURIComponent(session.cookies.get("sensocto.session_token")!);
		const host = { session, token, id: (await session.get("/api/me")).body.user.id };
		const { room } = (await session.post("/api/rooms", { name: "Breathing group" })).body;
		return new CallRoom(platform, host, room.id);
	}

	private constructor(platform: Platform, host: Member, id: string) {
		this.platform = platform;
		this.host = host;
		this.id = id;
	}

	/** The origin for browsers. A name under `localhost` makes a page on another host a secure context. */
	get origin(): string {
		return LAB === undefined ? this.platform.url : this.platform.url.replace("127.0.0.1", "lab.localhost");
	}

	/** Process id of the server's Janus. */
	get janusPid(): number | undefined {
		const read = (file: string) => readFileSync(`/proc/${file}`, "utf8").trim();
		const { pid } = this.platform;
		const children = readdirSync(`/proc/${pid}/task`).flatMap((task) =>
			read(`${pid}/task/${task}/children`).split(" "),
		);
		const child = children.find((each) => each !== "" && read(`${each}/comm`) === "janus");
		return child === undefined ? undefined : Number(child);
	}

	/** Adds a guest to the room. */
	async guest(name: string): Promise<Member> {
		const session = new BrowserSession(siteOf(this.platform));
		const { token, user } = (await session.post("/api/auth/guest", { name })).body;
		// Removing a member renews the code.
		const { room } = (await this.host.session.get(`/api/rooms/${this.id}`)).body;
		const { body, status } = await session.post("/api/rooms/join", { code: room.join_code });
		if (status !== 200) throw new Error(`${name} could not join the room: ${JSON.stringify(body)}`);
		return { session, token, id: user.id };
	}

	/** Opens the room in a browser of its own. */
	async open(
		member: Member,
		{ camera = "fake", device, hasSensors, executablePath = chromiumPath()! }: CallerOptions = {},
	): Promise<Caller> {
		const browser = await chromium.launch({ executablePath, args: [...CHROMIUM_ARGS, ...MEDIA_ARGS] });
		this.#browsers.push(browser);
		const context = await browser.newContext({
			viewport: { width: 1100, height: 700 },
			locale: "en-GB",
			permissions: ["camera", "microphone"],
			...device,
		});
		context.setDefaultTimeout(PATIENCE_MS);
		await context.addCookies(
			Array.from(member.session.cookies, ([name, value]) => ({ name, value, url: this.origin })),
		);
		await context.addInitScript(installCallProbe, camera);
		if (hasSensors) await emulatePhone(context);
		await context.addInitScript(limitFrameRate, FRAMES_PER_SECOND);
		const page = await context.newPage();
		page.on("pageerror", (error) => this.errors.push(error.stack ?? error.message));
		await page.goto(`${this.origin}/rooms/${this.id}`);
		// Statistics are expensive, so the checks that run at the same time share one request.
		let pending: ReturnType<Viewer["report"]> | undefined;
		const report = () =>
			(pending ??= page.evaluate(() => window.callProbe.report()).finally(() => (pending = undefined)));
		return { ...member, page, report };
	}

	/** Opens the room and joins its call. */
	async call(member: Member, options?: CallerOptions): Promise<Caller> {
		const caller = await this.open(member, options);
		await checkDevices(caller);
		await joinCall(caller);
		return caller;
	}

	/** Opens a socket as a member. */
	socket({ token }: Member): SensoctoSocket {
		const socket = new SensoctoSocket(this.platform.url, { params: { token } });
		this.#sockets.push(socket);
		socket.connect();
		return socket;
	}

	/** Joins the call as a new guest who has no browser and no media. */
	async listener(): Promise<Channel> {
		const channel = this.socket(await this.guest("Listener")).channel(callTopic(this.id));
		await channel.join();
		await channel.push("join_call", {});
		return channel;
	}

	/** Moves the call to Janus by filling it up to five people, who then leave again. */
	async moveToJanus(present: number): Promise<void> {
		const listeners = await Promise.all(Array.from({ length: 5 - present }, () => this.listener()));
		for (const channel of listeners) await channel.leave();
	}

	async stop(): Promise<void> {
		await Promise.all([...this.#browsers, ...this.#sockets].map((each) => each.close()));
		await this.platform.stop();
	}
}

function siteOf({ dataDir, url }: Platform): Parameters<typeof register>[0] {
	return { dataDir, url, port: Number(new URL(url).port) };
}

/** Opens the join form, turns on the devices unless the browser remembers them, and waits for the preview. */
export async function checkDevices({ page }: Caller): Promise<void> {
	const isRemembered = await page.evaluate(() => localStorage.getItem("sensocto:sense:call:video") === "on");
	await page.getByTestId("join").click();
	if (!isRemembered) await page.getByTestId("use-devices").click();
	await page.getByTestId("call-preview").locator("video").waitFor();
}

export async function joinCall({ page }: Caller): Promise<void> {
	await page.getByTestId("send").click();
	await page.locator("[data-testid=stage][data-topology]").waitFor();
}

/** Returns a person's tile. */
export const tile = ({ page }: Caller, of: { id: string }) =>
	page.locator(`[data-of="${of.id}"][data-shows=camera]`);

/** Pins or unpins a person, and moves the pointer and the focus away, because both also count as attention. */
export async function togglePin(caller: Caller, of: { id: string }): Promise<void> {
	await tile(caller, of).hover();
	await tile(caller, of).getByRole("button", { name: /^Pin/ }).click();
	await caller.page.mouse.move(0, 0);
	await caller.page.getByTestId("more").focus();
}

/** Goes to another page, where the call continues in a small window. */
export async function leaveStage({ page }: Caller): Promise<void> {
	await page.getByTestId("more").click();
	await page.getByRole("link", { name: "Your rooms" }).click();
	await page.getByTestId("call-window").waitFor();
}

export async function returnToStage({ page }: Caller): Promise<void> {
	await page.getByRole("link", { name: "Back to the room" }).click();
}

/** Returns what a viewer has received of a source. */
export const received = async (viewer: Viewer, of: { id: string }, source: CallSource = "camera") =>
	(await viewer.report())[`${source} ${of.id}`];

/** Waits until a viewer receives new frames of a video, or new packets of a microphone. */
export async function flows(
	viewer: Viewer,
	of: { id: string },
	source: CallSource,
	topology: CallTopology,
): Promise<void> {
	let first = Number.POSITIVE_INFINITY;
	let last: Reception | undefined;
	await waitUntil(
		async () => {
			last = await received(viewer, of, source);
			if (last?.topology !== topology || last.isPaused) return false;
			const count = source === "microphone" ? last.packets : last.frames;
			// A new connection counts from zero.
			first = Math.min(first, count);
			return count > first + 1;
		},
		{ what: `${source} of ${of.id} at ${viewer.id} by ${topology}`, timeoutMs: PATIENCE_MS, intervalMs: 300 },
	).catch((error: Error) => {
		throw new Error(`${error.message}; last: ${JSON.stringify(last)}`);
	});
}

/** Waits until everyone sees and hears everyone else. */
export async function allConnected(viewers: readonly Viewer[], topology: CallTopology): Promise<void> {
	await Promise.all(
		viewers.map(async (viewer) => {
			for (const other of viewers.filter((each) => each !== viewer))
				await Promise.all(
					(["camera", "microphone"] as const).map((source) => flows(viewer, other, source, topology)),
				);
		}),
	);
}

/** Waits until no payload of a source arrives during the time in which the viewer decodes `frames` frames of a witness. */
export async function stops(
	viewer: Viewer,
	of: { id: string },
	source: CallSource,
	witness: { id: string },
	frames = 8,
): Promise<void> {
	let start: { bytes: number; frames: number } | undefined;
	await waitUntil(
		async () => {
			const all = await viewer.report();
			const now = { bytes: all[`${source} ${of.id}`]!.bytes, frames: all[`camera ${witness.id}`]!.frames };
			if (now.bytes !== start?.bytes) start = now;
			return now.frames >= start.frames + frames;
		},
		{ what: `the end of ${source} of ${of.id} at ${viewer.id}`, timeoutMs: PATIENCE_MS, intervalMs: 300 },
	);
}
