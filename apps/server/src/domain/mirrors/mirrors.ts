import type { Scope, Worker } from "@sensocto/supervision";
import type { Membership } from "../../infrastructure/cluster/membership.ts";
import type { Peers } from "../../infrastructure/cluster/peers.ts";
import { coalesce } from "../../infrastructure/coalesce.ts";
import type { SensorStore } from "../../storage/history/sensor-store.ts";
import type { ByteLedger } from "../samples/budget/byte-ledger.ts";
import type { Ownership } from "../sensor-index/ownership.ts";
import type { SensorRecord } from "../sensor-index/sensor-record.ts";
import type { SensorsPart } from "../sensors/part.ts";
import type { SensorNotice, SensorSubscription, StreamNotice, Tenure } from "./messages.ts";
import { OwnedSensors } from "./owned-sensors.ts";
import { PeerFeed } from "./peer-feed.ts";
import { PeerMirror } from "./peer-mirror.ts";
import { RemoteSensors } from "./remote-sensors.ts";
import { SensorMoves } from "./sensor-moves.ts";
import { Subscriptions, type SubscriptionsContext } from "./subscriptions.ts";

const SWEEP_MS = 1_000;
/**
 * Interval in ms for fetching the latest values of remote sensors while a client of this node has the sensor list open.
 */
const ACTIVITY_MS = 2_000;
/** If the link to a node reopens within this many ms, the node's sensors are not shown as disconnected. */
const REOPEN_MS = 250;
/** How long startup waits for the other nodes to send their sensor lists, in ms. */
const LISTS_MS = 2_000;

/** Dependencies of {@link Mirrors}. */
export interface MirrorsContext {
	/** Base of the times in this node's binary frames. */
	readonly epoch: number;
	/** How long the sensors of a dead node stay `disconnected`, in ms. */
	readonly graceMs: number;
	readonly ledger: ByteLedger;
	readonly resumeOf: SubscriptionsContext["resumeOf"];
	readonly membership: Pick<Membership, "onGone" | "others">;
	readonly ownership: Pick<Ownership, "accessOf" | "adopt">;
	readonly peers: Peers;
	readonly sensors: SensorsPart;
	readonly stored: Pick<SensorStore, "closeOpenConnections">;
	readonly flushHistory: (record: SensorRecord) => Promise<void>;
}

/**
 * Exchanges sensor state and samples with the other nodes of a cluster. It announces this node's sensors, maintains
 * mirrors (local copies) of remote sensors, and moves sensors between nodes. Its state survives a restart of the
 * worker.
 */
export class Mirrors implements Worker {
	readonly owned: OwnedSensors;
	readonly subscriptions: Subscriptions;
	readonly moves: SensorMoves;
	readonly #remote: RemoteSensors;
	readonly #context: MirrorsContext;
	readonly #links = new Map<string, { readonly feed: PeerFeed; readonly mirror: PeerMirror }>();
	#isLobbyOpen = false;

	constructor(context: MirrorsContext) {
		const { directory, ref, viewing } = context.sensors;
		const shared = { ...context, ...viewing };
		this.#context = context;
		this.owned = new OwnedSensors(shared);
		this.subscriptions = new Subscriptions(shared);
		const { owned, subscriptions } = this;
		this.#remote = new RemoteSensors({
			...shared,
			owned,
			subscriptions,
			sensors: ref,
			changed: (record, what) => directory.peek()?.changed(record, what),
			take: (id) => this.moves.take(id),
			release: (id, node, tenure) => void this.moves.release(id, node, tenure),
		});
		this.moves = new SensorMoves({
			...shared,
			owned,
			subscriptions,
			remote: this.#remote,
			unsubscribeAll: (id) => {
				for (const { feed } of this.#links.values()) feed.unsubscribe(id);
			},
		});
	}

	/**
	 * Whether this node has the sensor list of every running node. If not, a sensor that appears to be offline may be
	 * online on another node.
	 */
	get isComplete(): boolean {
		return this.#context.membership.others.every((node) => this.#remote.hasListOf(node));
	}

	/** Fetches the latest values of the other nodes' sensors. */
	readonly refresh = coalesce(async () => void (await this.#context.peers.callAll("sensors.refresh", null)));

	async start(scope: Scope): Promise<void> {
		const { membership, peers, sensors } = this.#context;
		const { attention } = sensors.viewing;
		this.#handleMessages(scope);
		scope.defer(() => {
			for (const node of [...this.#links.keys()]) this.#close(node);
		});
		scope.defer(
			peers.onLink(scope.bind((node, isOpen) => (isOpen ? this.#open(node) : this.#lost(node, scope)))),
		);
		scope.defer(membership.onGone((node) => scope.after(this.#context.graceMs, () => this.#expire(node))));
		scope.defer(attention.onLease((id) => this.subscriptions.update(id)));
		scope.defer(attention.onLobby(() => queueMicrotask(() => this.#announceLobby())));
		scope.defer(
			sensors.onChange((record) => this.owned.changed(record) && scope.after(0, () => this.owned.flush())),
		);
		scope.every(SWEEP_MS, () => this.#sweep());
		scope.every(
			ACTIVITY_MS,
			() => (sensors.directoryListeners.size > 0 || this.#isLobbyOpen) && this.refresh(),
		);
		peers.reopen();
		const deadline = scope.clock.monotonic() + LISTS_MS;
		while (!peers.linked.every((node) => this.#remote.hasListOf(node)) && scope.clock.monotonic() < deadline)
			await new Promise<void>((resolve) => scope.clock.setTimeout(resolve, 10));
	}

	#handleMessages(scope: Scope): void {
		const { peers } = this.#context;
		const on = <Body>(kind: string, handler: (body: Body, node: string) => unknown) =>
			scope.defer(peers.on(kind, scope.bind(handler)));
		on<SensorNotice[]>("sensors.all", (notices, node) => {
			this.#remote.replace(node, notices);
			this.subscriptions.resend(node);
		});
		for (const [kind, what] of [
			["sensors.changed", "state"],
			["sensors.activity", "activity"],
		] as const)
			on<SensorNotice[]>(kind, (notices, node) => {
				for (const notice of notices) this.#remote.update(node, notice, what);
			});
		on("sensors.refresh", (_, node) => {
			this.owned.flush();
			this.owned.sendActivity(node);
		});
		on<{ id: string; tenure: Tenure }>("sensors.release", ({ id, tenure }, node) =>
			this.moves.release(id, node, tenure),
		);
		on<boolean>("mirrors.lobby", (isOpen, node) => this.#links.get(node)?.feed.setLobby(isOpen));
		on<SensorSubscription[]>("mirrors.subscribe", (list, node) =>
			this.#links.get(node)?.feed.subscribe(list),
		);
		on<{ epoch: number; streams: StreamNotice[] }>("mirrors.streams", ({ epoch, streams }, node) =>
			this.#links.get(node)?.mirror.announced(epoch, streams),
		);
		on("mirrors.seeded", (_, node) => this.#links.get(node)?.mirror.seeded());
		peers.onBinary = scope.bind((bytes, node) => this.#links.get(node)?.mirror.frame(bytes));
	}

	#open(node: string): void {
		const { epoch, peers, sensors } = this.#context;
		this.#links.set(node, {
			feed: new PeerFeed(sensors.viewing, peers, node, epoch),
			mirror: new PeerMirror(sensors.viewing, this.subscriptions, node),
		});
		this.owned.opened(node);
		if (this.#isLobbyOpen) peers.send(node, "mirrors.lobby", true);
	}

	#close(node: string): void {
		this.#links.get(node)?.feed.close();
		this.#links.delete(node);
		this.owned.closed(node);
		this.#remote.closed(node);
	}

	#lost(node: string, scope: Scope): void {
		this.#close(node);
		scope.after(REOPEN_MS, () => this.#links.has(node) || this.#remote.disconnect(node));
	}

	/** Marks the sensors of a failed node as offline, after the grace period in which their devices could reconnect. */
	async #expire(node: string): Promise<void> {
		const records = this.#remote.of(node);
		if (records.length === 0 || this.#links.has(node)) return;
		for (const record of records) this.#remote.setOffline(record);
		// The connection records only serve to explain gaps in the history, so a failed update is not retried.
		await this.#context.stored.closeOpenConnections(records.map(({ id }) => id)).catch(() => {});
	}

	#sweep(): void {
		this.owned.sweep();
		this.subscriptions.sweep();
		this.#announceLobby();
		// Disconnect the devices whose join was still in progress when their sensor moved to another node.
		for (const record of this.#context.sensors.viewing.registry.active())
			if (record.remote !== null && record.sensor !== null) this.moves.evict(record);
	}

	/**
	 * Notifies the other nodes when this node's own viewers open or close the lobby (the sensor list). Lobbies that other
	 * nodes have reported do not count.
	 */
	#announceLobby(): void {
		const remote = [...this.#links.values()].filter(({ feed }) => feed.hasOpenLobby).length;
		const isOpen = this.#context.sensors.viewing.attention.openLobbies > remote;
		if (isOpen !== this.#isLobbyOpen) this.#context.peers.broadcast("mirrors.lobby", isOpen);
		this.#isLobbyOpen = isOpen;
	}
}
