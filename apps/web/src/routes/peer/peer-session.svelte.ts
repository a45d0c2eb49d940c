import automerge from "@automerge/automerge/automerge.wasm?url";
import iroh from "@sensocto/iroh-wasm/iroh.wasm?url";
import type { PeerContent, PeerStatus } from "@sensocto/peer";
import { deviceStorage } from "../../api/browser-storage.ts";
import { errorText } from "../../api/error-text.ts";
import { cachePage } from "../../features/rooms/document/cache-page.ts";
import { RoomClock } from "../../features/rooms/room-clock.ts";
import type { PeerAccess, PlaylistRoom } from "../../features/rooms/surfaces/surface.ts";
import { settled } from "../../ui/indexed-db.ts";
import { findRelay, isHostUp, readHost } from "./peer-host.ts";
import type { LinkFacts, PeerEvent, PeerMethods } from "./peer-worker.ts";
import workerUrl from "./peer-worker.ts?worker&url";

const NAME_KEY = "sensocto:peer-name";

/** Time between two requests that check whether the page's host is up, in ms. */
const PROBE_MS = 3_000;

/** Number of responses in a row after which the host's relay should have accepted the browser. */
const RESPONSES_FOR_RELAY = 4;

/** `elsewhere`: another tab has taken over. `unrelayed`: the page's host has no relay. */
type Phase = "running" | "unlinked" | "damaged" | "unrelayed" | "failed" | "elsewhere" | "left";

/** The page's side of the peer. A relay keeps one connection per key, so only a room's newest tab runs one. */
export class PeerSession implements PlaylistRoom {
	phase = $state<Phase>("running");
	link = $state.raw<LinkFacts>();
	content = $state.raw<PeerContent>();
	status = $state.raw<PeerStatus>();
	relayUrl = $state("");
	name = $state(deviceStorage.get(NAME_KEY) ?? "");
	readonly clock = new RoomClock(async () => (await readHost())!.server_time_ms, Date.now);
	readonly #worker = new Worker(workerUrl, { type: "module" });
	readonly #calls = new Map<number, { resolve: (value: never) => void; reject: (error: Error) => void }>();
	/** The cause of a missing connection to the relay. Undefined while connected, or while the cause is unknown. */
	#obstacle = $state<"host" | "relay">();
	#isProbing = false;
	#lastCall = 0;
	#tabs: BroadcastChannel | undefined;

	constructor(fragment: string) {
		this.#worker.addEventListener("message", ({ data }) => this.#receive(data));
		this.#worker.addEventListener("error", () => {
			if (this.status === undefined) this.#stop("failed");
		});
		this.#start(fragment).catch(() => this.#stop("failed"));
	}

	get mayWrite(): boolean {
		return (
			this.link?.rights === "write" && !["expired", "refused", "revoked"].includes(this.status?.home ?? "")
		);
	}

	/** The reason why this browser cannot reach the room, with the next step. */
	get problem(): string | undefined {
		const home = this.status?.home;
		if (home === "expired") return "This link has expired. Ask for a new one.";
		if (home === "revoked") return "This link has been revoked. Ask for a new one.";
		if (this.#obstacle === "host")
			return `The server at ${this.relayUrl} is unreachable. It may be switched off, or this device may be offline. Retrying.`;
		if (this.#obstacle === "relay")
			return `The relay at ${this.relayUrl} is unreachable, or does not accept this link. Retrying. If this continues, ask for a new link.`;
		if (home === "refused")
			return "This link has been revoked, unless the room's server is still starting. Ask for a new link.";
		return undefined;
	}

	get peer(): PeerAccess {
		return { id: this.status?.ownId ?? "", download: this.download };
	}

	surface<T extends object>(name: string): T | undefined {
		return this.content?.[name as "media" | "object3d"] as T | undefined;
	}

	async ask(surface: string, request: object): Promise<void> {
		// A viewer's player also reports durations and ends.
		if (this.mayWrite) await this.call("ask", surface, request);
	}

	readonly download = (source: string): Promise<Blob> =>
		this.call("download", source).catch((cause: Error) => this.#failDownload(cause));

	rename(name: string): Promise<void> {
		this.name = name.trim();
		deviceStorage.set(NAME_KEY, this.name);
		return this.call("rename", this.#shownName());
	}

	/** Deletes the room's copy and keys, and removes the link from all tabs. */
	async leave(): Promise<void> {
		this.#tabs?.postMessage({ phase: "left" });
		this.#worker.terminate();
		deviceStorage.set(NAME_KEY, undefined);
		await settled(indexedDB.deleteDatabase(this.link!.database));
		this.#stop("left");
	}

	call<M extends keyof PeerMethods>(
		method: M,
		...args: Parameters<PeerMethods[M]>
	): Promise<Awaited<ReturnType<PeerMethods[M]>>> {
		const id = ++this.#lastCall;
		this.#worker.postMessage({ id, method, args });
		return new Promise((resolve, reject) => this.#calls.set(id, { resolve, reject }));
	}

	/** Releases the worker and stops listening to other tabs. */
	close(): void {
		this.status = undefined;
		this.#worker.terminate();
		this.#tabs?.close();
	}

	async #start(fragment: string): Promise<void> {
		// Leave removes the link from the URL.
		if (fragment === "") return this.#stop("unlinked");
		const [link, relayUrl] = await Promise.all([this.call("readLink", fragment), findRelay()]);
		this.link = link;
		if (link === undefined) return this.#stop("damaged");
		if (relayUrl === undefined) return this.#stop("unrelayed");
		this.relayUrl = relayUrl;
		this.#tabs = new BroadcastChannel(link.database);
		this.#tabs.addEventListener("message", ({ data }) => this.#stop(data.phase));
		this.#tabs.postMessage({ phase: "elsewhere" });
		await this.call("open", fragment, this.#shownName(), { relayUrl, modules: { automerge, iroh } });
		await this.clock.measure().catch(() => this.clock.assume(Date.now()));
		await this.call("setClockOffset", Math.round(this.clock.now() - Date.now()));
		// Without the cache, only a reload needs the page's host.
		await cachePage({ path: location.pathname, assets: [workerUrl, automerge, iroh] }).catch(() => {});
	}

	#followStatus(status: PeerStatus): void {
		this.status = status;
		if (status.relay !== "unreachable") this.#obstacle = undefined;
		else if (this.relayUrl !== location.origin) this.#obstacle = "relay";
		else if (!this.#isProbing) void this.#probeHost();
	}

	/** The page's host is the relay, so the relay is to blame only if the host responds. */
	async #probeHost(): Promise<void> {
		const isWaiting = (): boolean => this.phase === "running" && this.status?.relay === "unreachable";
		this.#isProbing = true;
		let responses = 0;
		while (isWaiting()) {
			const isUp = await isHostUp();
			if (!isWaiting()) break;
			responses = isUp ? responses + 1 : 0;
			if (!isUp) this.#obstacle = "host";
			if (responses >= RESPONSES_FOR_RELAY) this.#obstacle = "relay";
			await new Promise((resolve) => setTimeout(resolve, PROBE_MS));
		}
		this.#isProbing = false;
	}

	#failDownload(cause: Error): never {
		const message = `The file could not be downloaded from the room's servers: ${cause.message}`;
		throw new Error(this.problem ?? message);
	}

	#shownName(): string {
		return this.name || "Guest";
	}

	#stop(phase: Phase): void {
		this.#worker.terminate();
		this.phase = phase;
		if (phase !== "left") return;
		this.#tabs?.close();
		history.replaceState(null, "", location.pathname);
	}

	#receive(event: PeerEvent): void {
		if (event.kind === "content") this.content = event.content;
		else if (event.kind === "status") this.#followStatus(event.status);
		else {
			const call = this.#calls.get(event.id)!;
			this.#calls.delete(event.id);
			if (event.kind === "result") call.resolve(event.value as never);
			else call.reject(new Error(errorText(event.error.code, event.error.details, event.error.message)));
		}
	}
}
