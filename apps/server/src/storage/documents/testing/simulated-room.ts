import { randomBytes } from "node:crypto";
import { setImmediate as nextTurn } from "node:timers/promises";
import { HeldTickets, type NodeIdentity, nodeIdOf, type RoomTicket, TopicMesh } from "@sensocto/peer";
import { MemoryNetwork, type MemoryNode } from "@sensocto/peer/testing";
import { type Annotation, ListenerSet } from "@sensocto/protocol";
import type { DocChange, LeaderRecord, RoomDoc, RoomProjection } from "@sensocto/room-doc";
import { Ref, Supervisor } from "@sensocto/supervision";
import { FakeClock } from "@sensocto/testkit";
import { pino } from "pino";
import { LocalBus } from "../../../infrastructure/cluster/local-bus.ts";
import { LocalOwners } from "../../../infrastructure/cluster/local-owners.ts";
import { Retries } from "../../../infrastructure/retries.ts";
import { DocumentActivity } from "../document-activity.ts";
import { DocumentHealth } from "../document-health.ts";
import type { DocumentCall, DocumentContent } from "../document-messages.ts";
import { DocumentRegistry } from "../document-registry.ts";
import type { DocumentSnapshot, DocumentStore } from "../document-store.ts";
import type { StoredRoster } from "../peers/peer-roster.ts";
import type { RoomTables } from "../room-tables.ts";
import { DocumentRights } from "../tickets/document-rights.ts";

/** The id of the simulated room on every server. */
export const ROOM_ID = "0193f1a0-0000-7000-8000-000000000001";

const log = pino({ level: "silent" });

/** Tables that store only the ids of deleted annotations and the projected room, and permit every change. */
const tablesOf = (rows: Rows, changes: ListenerSet): RoomTables => ({
	read: async () => ({ lists: [], annotations: [] }),
	projection: () => rows.room,
	watch: (_room, listener) => changes.add(listener),
	removedAnnotations: async () => [...rows.removed],
	annotationRights: () => ({
		mayAdd: () => true,
		mayRemove: () => true,
		isMember: () => false,
		keyOf: () => "",
	}),
	listReview: async () => (_before, after) => after,
	validList: (state) => state,
	storeName: () => {},
	storeList: () => {},
	storeAnnotation: async (_room, id, annotation) => {
		if (annotation === null) rows.removed.add(id);
		return true;
	},
});

/** The rows of a server that survive a crash. */
export interface Rows {
	ticket?: RoomTicket | undefined;
	peerList?: string | undefined;
	secret?: string | undefined;
	roster?: StoredRoster;
	leaderRecord?: LeaderRecord;
	room?: RoomProjection;
	/** Ids of deleted annotations. */
	readonly removed: Set<string>;
	snapshot?: Uint8Array;
	readonly changes: Map<string, DocChange>;
	/** Signatures of revoked tickets. */
	readonly revoked: Set<string>;
}

/** One run of a simulated server. */
interface Run {
	readonly activity: DocumentActivity;
	readonly health: DocumentHealth;
	readonly held: HeldTickets;
	readonly mesh: TopicMesh;
	readonly node: MemoryNode;
	readonly registry: DocumentRegistry;
	readonly rights: DocumentRights;
	readonly supervisor: Supervisor;
}

/** Number of turns of the event loop without a message after which the servers count as idle. */
const QUIET_TURNS = 10;

/** A clock that stands still while the servers exchange messages. Their writes and pauses take real turns. */
class SettlingClock extends FakeClock {
	readonly #messages: () => number;

	/** @param messages Returns the number of messages so far. */
	constructor(messages: () => number) {
		super();
		this.#messages = messages;
	}

	override async flush(): Promise<void> {
		for (let quiet = 0; quiet < QUIET_TURNS;) {
			const before = this.#messages();
			await nextTurn();
			quiet = this.#messages() === before ? quiet + 1 : 0;
		}
	}
}

/** A room on several servers with the real workers and mesh. Only time, the network and the database are simulated. */
export class SimulatedRoom {
	readonly clock = new SettlingClock(() =>
		this.servers.reduce((sum, server) => sum + (server.run?.mesh.counts.received ?? 0), 0),
	);
	readonly network = new MemoryNetwork();
	readonly random: () => number;
	/** Applies from a server's next start. No ticket has an issuer. */
	admitsGuests = true;
	/** The home server comes first. */
	readonly servers: SimulatedServer[] = [];

	constructor(random: () => number) {
		this.random = random;
	}

	get home(): SimulatedServer {
		return this.servers[0]!;
	}

	/** Starts the home server, or another server that joins with a new ticket. */
	async add(rights: RoomTicket["rights"] = "write", lifetimeS = 604_800): Promise<SimulatedServer> {
		const server = new SimulatedServer(this);
		// Tickets that differ only in their holder would have the same signature.
		const wanted = { rights, lifetimeS: lifetimeS + this.servers.length };
		server.rows.ticket = await this.servers[0]?.run.rights.issue({ id: ROOM_ID, name: "Evening" }, wanted);
		this.servers.push(server);
		await server.start();
		await this.clock.advance(1_000);
		return server;
	}

	/** Separates the groups from each other and from all other servers. A server may be in several groups. */
	partition(...groups: readonly (readonly SimulatedServer[])[]): void {
		const ids = groups.map((group) => new Set(group.map(({ identity }) => identity.id)));
		this.network.partition((from, to) => ids.some((group) => group.has(from) && group.has(to)));
	}

	async stop(): Promise<void> {
		for (const server of this.servers) await server.kill();
	}
}

/** A server of a {@link SimulatedRoom}. */
export class SimulatedServer {
	readonly identity: NodeIdentity;
	rows: Rows = { changes: new Map(), removed: new Set(), revoked: new Set() };
	/** The address at which the next run listens. */
	address = "127.0.0.1:1";
	readonly #room: SimulatedRoom;
	readonly #roomChanges = new ListenerSet();
	run!: Run;

	constructor(room: SimulatedRoom) {
		this.#room = room;
		this.identity = newIdentity(room.random);
	}

	get isRunning(): boolean {
		return !this.run.node.isDead;
	}

	/** The author of this server's annotations. */
	get personId(): string {
		return `person at ${this.identity.id}`;
	}

	get doc(): RoomDoc | undefined {
		return this.run.activity.inUse.get(ROOM_ID)?.() as RoomDoc | undefined;
	}

	/** The epoch and the heads of the document. */
	get version(): string {
		return `${this.doc?.epoch} ${this.doc?.heads}`;
	}

	/** The state of the synchronisation with the home server, as it is published on the bus. */
	get state(): string {
		return this.run.health.of(ROOM_ID).state;
	}

	/** Changes the room in the database, as its home server does. */
	setRoom(change: Partial<RoomProjection>): void {
		const times = { created_at: 0, updated_at: 0 };
		const room = {
			id: ROOM_ID,
			name: "Evening",
			description: null,
			owner_id: "ada",
			is_public: false,
			...times,
		};
		this.rows.room = { ...room, members: {}, sensor_ids: [], ...this.rows.room, ...change };
		this.#roomChanges.emit();
	}

	async remove(id: string): Promise<void> {
		await this.call({ kind: "remove annotation", id });
		this.rows.removed.add(id);
	}

	call(call: DocumentCall): Promise<unknown> {
		return this.run.registry.call(ROOM_ID, call);
	}

	/** Adds an annotation with this id. Resolves to whether the server acknowledged it before it was killed. */
	async note(id: string): Promise<boolean> {
		const { node } = this.run;
		const author = { id: this.personId, name: "Ada" };
		const created_at = "2026-01-01T00:00:00.000Z";
		const data = { text: id };
		const note: Annotation = { id, type: "note", at: 0, data, sensor_id: null, author, created_at };
		await this.call({ kind: "put annotations", annotations: [note] });
		return !node.isDead;
	}

	/** Appends an item with this id to the media playlist. */
	async addItem(id: string, title = id): Promise<void> {
		const item = { id, kind: "audio", source: "/a.mp3", title, duration_ms: null, start_ms: 0 } as const;
		await this.call({ kind: "change list", change: { list: "media", put: [item], remove: [], by: null } });
	}

	async read(): Promise<DocumentContent> {
		return (await this.call({ kind: "read" })) as DocumentContent;
	}

	/** Returns the sorted ids of the annotations. */
	async notes(): Promise<string[]> {
		return (await this.read()).annotations.map(({ id }) => id).sort();
	}

	/** Returns the ids of the annotations and of the media items. */
	async entries(): Promise<string[]> {
		const { annotations, lists } = await this.read();
		return [...annotations, ...lists[0]!.items].map(({ id }) => id);
	}

	async start(): Promise<void> {
		const { clock, network, random } = this.#room;
		const { identity } = this;
		const memory = network.node(identity.id);
		memory.address = this.address;
		const node = {
			identity,
			state: { kind: "up", id: identity.id, ticket: "", addresses: [this.address] } as const,
			accept: memory.accept.bind(memory),
			connect: memory.connect.bind(memory),
		};
		const held = new HeldTickets();
		const mesh: TopicMesh = new TopicMesh({
			clock,
			log,
			random,
			network: memory,
			admits: (peer, proof) => rights.admits(proof) || held.admits(peer, proof),
			proof: (peer) => held.proofFor(peer),
		});
		const retries = new Retries(log);
		const shared = { bus: new LocalBus(), clock, mesh, node, retries };
		const documents = new Ref<Supervisor>("documents");
		const { rows, store } = storageOf(this.rows, memory);
		const registry: DocumentRegistry = new DocumentRegistry({
			...shared,
			held,
			log,
			store,
			isShared: (roomId) => rights.isShared(roomId),
			owners: new LocalOwners(),
			serverName: identity.id,
			supervisor: documents,
			tables: tablesOf(this.rows, this.#roomChanges),
		});
		const rights: DocumentRights = new DocumentRights({
			...shared,
			log,
			rows,
			call: (...call) => registry.call(...call),
			admitsGuests: this.#room.admitsGuests,
			issuers: {
				add: async () => true,
				check: async () => {},
				hasIssuer: () => false,
				isRevoked: ({ signature }) => this.rows.revoked.has(signature),
			},
			relay: async () => undefined,
		});
		const options = { strategy: "one_for_one", clock } as const;
		const supervisor = new Supervisor("server", { ...options, maxRestarts: 0 }, [
			{ id: "retries", create: () => retries },
			{ id: "mesh", create: () => mesh },
			{ id: "documents", create: () => new Supervisor("documents", options), ref: documents },
			{ id: "rights", create: () => rights },
		]);
		const health = new DocumentHealth(shared);
		this.run = { activity: store.activity, health, held, mesh, node: memory, registry, rights, supervisor };
		await supervisor.start();
		await this.read();
	}

	/** Ends the server without a last message or write. */
	async kill(): Promise<void> {
		this.run.node.isDead = true;
		await this.run.supervisor.stop();
	}
}

/** Returns database access in which a write takes one turn of the event loop, and is lost if the node dies meanwhile. */
function storageOf(rows: Rows, node: MemoryNode) {
	const write = async (apply: () => unknown): Promise<void> => {
		await nextTurn();
		if (!node.isDead) apply();
	};
	const append = (_room: string, changes: readonly DocChange[]) =>
		write(() => changes.map((change) => rows.changes.set(change.hash, change)));
	const shared = () => ({ roomId: ROOM_ID, name: "Evening", docId: ROOM_ID, secret: rows.secret! });
	const store = {
		activity: new DocumentActivity(),
		append,
		read: async () => ({
			ticket: rows.ticket,
			peerList: rows.peerList,
			leaderRecord: rows.leaderRecord,
			needsPurge: false,
			saved: { snapshot: rows.snapshot, changes: [...rows.changes.values()] },
		}),
		beginEpoch: (room: string, root: DocChange) => append(room, [root]).then(() => true),
		compact: (_room: string, { bytes, covers }: DocumentSnapshot) =>
			write(() => {
				rows.snapshot = bytes;
				for (const hash of covers) rows.changes.delete(hash);
			}),
		replace: (_room: string, { bytes }: DocumentSnapshot) =>
			write(() => {
				rows.snapshot = bytes;
				rows.changes.clear();
			}),
		storeLeaderRecord: (_room: string, leaderRecord: LeaderRecord) =>
			void write(() => Object.assign(rows, { leaderRecord })),
		storePeerList: (_room: string, peerList: string) => write(() => Object.assign(rows, { peerList })),
	};
	return {
		store: store as unknown as DocumentStore,
		rows: {
			roster: async () => rows.roster ?? null,
			storeRoster: (_room: string, roster: StoredRoster) => write(() => Object.assign(rows, { roster })),
			share: async () => {
				rows.secret ??= randomBytes(32).toString("hex");
				return shared();
			},
			shared: async () => (rows.secret === undefined ? [] : [shared()]),
			unshare: () => write(() => Object.assign(rows, { secret: undefined })),
		},
	};
}

/** Creates a key pair from a seeded source, because the order of the node ids decides which links are kept. */
export function newIdentity(random: () => number): NodeIdentity {
	const secretKey = Buffer.from(Array.from({ length: 32 }, () => Math.floor(random() * 256))).toString("hex");
	return { secretKey, id: nodeIdOf(secretKey) };
}
