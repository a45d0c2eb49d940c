import {
	type DurableState,
	DurableStream,
	SensoctoSocket,
	type SensorIdentity,
	type SocketOptions,
} from "@sensocto/client";
import { DAY_MS } from "@sensocto/protocol";
import { IndexedStore } from "../../outbox/indexed-store.ts";

/** Minimum time between two saves, in ms. A save writes the whole buffer, so the time grows by 1 ms per ten samples. */
const SAVE_MS = 1_000;

/** Timeout for the join that sends a backlog, in ms. */
const CONNECT_MS = 10_000;

/** Age at which a backlog is deleted, in ms. Its owner may never return, and the server has deleted its session by then. */
const MAX_AGE_MS = 30 * DAY_MS;

/** The samples of a stream that the server had not acknowledged when they were saved. */
interface Backlog {
	/** The person or paired phone that may send it. */
	readonly owner: string;
	/** Without a room or a credential, so that a join shares nothing. */
	readonly identity: SensorIdentity;
	readonly state: DurableState;
	/** Number of dropped samples that the server does not know about. */
	readonly dropped: number;
	readonly savedAt: number;
}

const store = new IndexedStore();

/** The owners who have signed out. Their streams may still be closing. */
const signedOut = new Set<string>();

/** The open streams of this page, with their owners. */
const streams = new Map<DurableStream, string>();

/** The latest name of each sensor that this page has streamed. A backlog must not bring back an earlier one. */
const names = new Map<string, Pick<SensorIdentity, "connectorName" | "sensorName">>();

/** A page holds this lock for as long as it streams or sends the session's samples. */
const lockOf = (session: string): string => `sensocto:unsent:${session}`;

/** Pages without HTTPS have no locks, and cannot distinguish a backlog from another tab's stream. They have hardly any sensors. */
const hasLocks = (): boolean => globalThis.navigator?.locks !== undefined;

/**
 * Saves a stream's unacknowledged samples regularly and when the page is hidden. Sending never waits for a save, so a
 * crash can leave samples that the server has. It stores those once, by their times.
 *
 * @returns a function to call once the stream is closed. It leaves the remaining samples to {@link sendBacklogs}.
 */
export function keepUnsent(stream: DurableStream, owner: string): () => void {
	if (!hasLocks()) return () => {};
	const { audience: _, bearerToken: _1, roomId: _2, ...identity } = stream.identity;
	names.set(identity.sensorId, { sensorName: identity.sensorName, connectorName: identity.connectorName });
	// The stream's identity loses an attribute as soon as it is no longer shared.
	const attributes = { ...identity.attributes };
	streams.set(stream, owner);
	const ended = new AbortController();
	const { signal } = ended;
	let isSaved = false;
	let timer: ReturnType<typeof setTimeout> | undefined;
	const save = async (): Promise<void> => {
		clearTimeout(timer);
		if (!signal.aborted) timer = setTimeout(save, SAVE_MS + stream.pendingSamples / 10);
		Object.assign(attributes, identity.attributes);
		const backlog = backlogOf(stream, owner, { ...identity, attributes });
		if (backlog === undefined && !isSaved) return;
		isSaved = backlog !== undefined;
		// Without storage, the samples last as long as the stream.
		await store.setBacklog(stream.session, backlog).catch(() => {});
	};
	void navigator.locks.request(lockOf(stream.session), async () => {
		if (!signal.aborted) {
			void save();
			addEventListener("pagehide", save, { signal });
			document.addEventListener("visibilitychange", save, { signal });
			await new Promise((resolve) => signal.addEventListener("abort", resolve));
		}
		await save();
		streams.delete(stream);
	});
	return () => ended.abort();
}

/** Sends the samples that closed streams and pages have left. Those that fail stay for the next call. */
export async function sendBacklogs(owner: string, options: SocketOptions): Promise<void> {
	if (!hasLocks()) return;
	for (const { session } of (await readBacklogs()).map(({ state }) => state)) {
		const sendIfFree = async (lock: Lock | null): Promise<void> => {
			if (lock === null) return;
			// Another page may have changed it before this one got the lock.
			const backlog = (await readBacklogs()).find(({ state }) => state.session === session);
			if (backlog === undefined) return;
			if (Date.now() - backlog.savedAt > MAX_AGE_MS) await store.setBacklog(session, undefined);
			else if (backlog.owner === owner) await store.setBacklog(session, await send(backlog, options));
		};
		await navigator.locks.request(lockOf(session), { ifAvailable: true }, sendIfFree).catch(() => {});
	}
}

/**
 * Makes this page's streams of an owner send their samples now.
 *
 * @returns a function that reports whether any sample that is waiting now, in any tab, is still unacknowledged. Later
 * samples do not count, because a running stream always has some.
 */
export async function flushUnsent(owner: string): Promise<() => Promise<boolean>> {
	const ownStreams = (): DurableStream[] =>
		[...streams.keys()].filter((stream) => streams.get(stream) === owner);
	/** Returns the waiting samples by session. A stream is more recent than its saved state. */
	const read = async () => {
		const saved = (await readBacklogs()).filter((backlog) => backlog.owner === owner);
		const states = [...saved, ...ownStreams().map((stream) => stream.snapshot())].map(({ state }) => state);
		return new Map(states.map(({ batches, session, waiting }) => [session, [...batches.flat(), ...waiting]]));
	};
	// A session's samples are acknowledged in order.
	const newest = [...(await read())].flatMap(([session, samples]) =>
		samples.slice(-1).map((last) => ({ session, last })),
	);
	for (const stream of ownStreams()) stream.flush();
	return async () => {
		if (newest.length === 0) return false;
		const waiting = await read();
		return newest.some(({ last, session }) =>
			waiting
				.get(session)
				?.some(
					({ attribute_id, timestamp }) => timestamp === last.timestamp && attribute_id === last.attribute_id,
				),
		);
	};
}

/** Deletes the backlogs of an owner who signs out. */
export async function discardBacklogs(owner: string): Promise<void> {
	signedOut.add(owner);
	for (const backlog of await readBacklogs())
		if (backlog.owner === owner) await store.setBacklog(backlog.state.session, undefined);
}

function readBacklogs(): Promise<Backlog[]> {
	// Storage that is unavailable contains nothing.
	return store.backlogs().catch(() => []) as Promise<Backlog[]>;
}

/** Returns undefined if the stream has nothing to keep. */
function backlogOf(stream: DurableStream, owner: string, identity: SensorIdentity): Backlog | undefined {
	const { dropped, state } = stream.snapshot();
	if (signedOut.has(owner) || stream.pendingSamples + dropped === 0) return undefined;
	const used = new Set([...state.batches.flat(), ...state.waiting].map(({ attribute_id }) => attribute_id));
	const attributes = Object.fromEntries(Object.entries(identity.attributes).filter(([id]) => used.has(id)));
	return { owner, identity: { ...identity, attributes }, state, dropped, savedAt: Date.now() };
}

/** Returns what remains. Uses a connection of its own, because the page's may join the same sensor again. */
async function send(backlog: Backlog, options: SocketOptions): Promise<Backlog | undefined> {
	const { dropped, owner, state } = backlog;
	const identity = { ...backlog.identity, ...names.get(backlog.identity.sensorId) };
	const socket = new SensoctoSocket(location.origin, options);
	const storage = { load: () => state, save: () => {} };
	const bufferSamples = Number.POSITIVE_INFINITY;
	const stream = new DurableStream(socket, identity, { storage, bufferSamples, deviceTime: null });
	const timeout = setTimeout(() => void socket.close(), CONNECT_MS);
	try {
		socket.connect();
		await stream.open().finally(() => clearTimeout(timeout));
		if (dropped > 0) stream.channel.send("samples_dropped", { count: dropped });
		await stream.close();
		return backlogOf(stream, owner, identity);
	} finally {
		await socket.close();
	}
}
