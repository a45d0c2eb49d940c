import { randomBytes } from "node:crypto";
import path from "node:path";
import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { Ref, type Scope, Supervisor } from "@sensocto/supervision";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import { Outbox } from "../../infrastructure/database/outbox.ts";
import type { DatabasePart } from "../../infrastructure/database/part.ts";
import { type Base, UNBOUNDED, worker } from "../../part.ts";
import type { Identity } from "../../policy/identity.ts";
import type { AuditPart } from "../../storage/audit/part.ts";
import type { Blob } from "../../storage/blobs/blob-files.ts";
import type { BlobsPart } from "../../storage/blobs/part.ts";
import type { DocumentsPart } from "../../storage/documents/part.ts";
import type { IrohPart } from "../../storage/iroh/part.ts";
import { IROH_CLAIM } from "../../storage/iroh/part.ts";
import type { MirrorsPart } from "../mirrors/part.ts";
import type { ReadingPart } from "../reading/part.ts";
import type { SensorIndexPart } from "../sensor-index/part.ts";
import type { SensorsPart } from "../sensors/part.ts";
import { AnnotationPermissions } from "./annotations/annotation-permissions.ts";
import { type AnnotationEvent, Annotations } from "./annotations/annotations.ts";
import { RoomStatePhase } from "./documents/room-state-phase.ts";
import { TablesOfRooms } from "./documents/tables-of-rooms.ts";
import { AttachedRecordingRows } from "./files/attached-recording-rows.ts";
import { AttachedRecordings } from "./files/attached-recordings.ts";
import { FileCopies } from "./files/file-copies.ts";
import { FileExchange } from "./files/file-exchange.ts";
import { RoomFiles } from "./files/room-files.ts";
import { LiveRooms } from "./live/live-rooms.ts";
import type { RoomPerson } from "./live/presence.ts";
import type { RoomServerContext } from "./live/room-server.ts";
import { SavedStates } from "./live/saved-states.ts";
import { Memberships } from "./memberships.ts";
import type { RoomEvent } from "./room.ts";
import { roomResources } from "./room-resources.ts";
import { RoomRows } from "./room-rows.ts";
import { RoomStore } from "./room-store.ts";
import { searchableRooms } from "./searchable-rooms.ts";
import { GrantStore } from "./sharing/grant-store.ts";
import { Phones } from "./sharing/practice/phones.ts";
import { PracticeSharing } from "./sharing/practice/practice-sharing.ts";
import { RoomSharing } from "./sharing/room-sharing.ts";
import { SURFACES } from "./surfaces/registry.ts";
import { VisitingSensors } from "./visiting-sensors.ts";
import { WaitingRooms } from "./waiting-room.ts";

const VISIT_SWEEP_MS = 5_000;

interface Dependencies {
	readonly audit: AuditPart;
	readonly blobs: BlobsPart;
	readonly cluster: ClusterPart;
	readonly database: DatabasePart;
	readonly documents: DocumentsPart;
	readonly reading: ReadingPart;
	readonly iroh: IrohPart;
	readonly mirrors: MirrorsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly accounts: {
		readonly renamed: {
			readonly listeners: RoomServerContext["renames"];
			find(personId: string): RoomPerson | undefined;
		};
		readonly secret: string;
		readonly roles: { identityOf(personId: string): Identity };
	};
}

/** Rooms: their members, sensors and live state. */
export function roomsPart(
	{ clock, config, log, parts, retries }: Base,
	{
		mirrors,
		accounts,
		audit,
		blobs,
		cluster,
		database,
		documents,
		reading,
		iroh,
		sensorIndex,
		sensors,
	}: Dependencies,
) {
	const { bus, owners, peers } = cluster;
	const outbox = new Outbox<RoomEvent>({ database: database.ref, clock, log, topic: "rooms" });
	const rows = new RoomRows(database.ref, outbox);
	const store = new RoomStore({
		clock,
		expiryClock: database.expiryClock,
		log,
		outbox,
		rows,
		ownership: sensorIndex.ownership,
		audience: sensorIndex.audience,
		bytes: randomBytes,
		isAlone: cluster.isAlone,
		refreshValues: async (id) => (sensorIndex.registry.lookup(id)?.remote ? mirrors.refresh() : undefined),
	});
	sensorIndex.ownership.onPurged((sensorId) => store.forgetSensor(sensorId));
	sensorIndex.ownership.onWearers((sensorId) => store.wearersChanged(sensorId));
	sensorIndex.audience.roomsInReach = (personId) => store.inReachOf(personId);
	const grants = new GrantStore({
		...sensorIndex,
		clock,
		retries,
		rows: rows.grants,
		store,
		firstStored: (sensorId, range) => reading.storedTimes.first(sensorId, range),
	});
	sensors.clockListeners.add((record) => {
		void retries.run(`shorten the grants of sensor ${record.id}`, () => grants.clockSet(record));
	});
	sensorIndex.ownership.changeWithGrants = (...change) => grants.changeSensor(...change);
	const memberships = new Memberships({ clock, retries, rows, store });
	const phones = new Phones({ ...sensorIndex, grants, store });
	const practiceSharing = new PracticeSharing({
		clock,
		database: database.ref,
		grants,
		phones,
		rows,
		store,
	});
	const sharing = new RoomSharing({
		...sensorIndex,
		grants,
		memberships,
		phones,
		practice: practiceSharing,
		rows,
		store,
	});
	const waiting = new WaitingRooms({ clock, database: database.ref, log, memberships, rows, store });
	const exchange = new FileExchange({
		clock,
		log,
		files: blobs.files,
		hostOf: (peer) => iroh.connection.hostOf(peer),
		downloads: blobs.downloads,
		neighbours: () => iroh.mesh.neighbours,
		network: iroh.connection,
		held: documents.held,
		rights: documents.rights,
		rows: documents.tickets,
	});
	const files: RoomFiles = new RoomFiles({
		clock,
		log,
		blobs: blobs.blobs,
		database: database.ref,
		obtain: async (file) => (await blobs.obtain(file)) !== undefined,
		exchange: {
			start: (...args) => exchange.start(...args),
			fetch: async (roomId, address, ...rest): Promise<Blob | undefined> => {
				const node = cluster.ownerNode(IROH_CLAIM);
				if (node === undefined) return exchange.fetch(roomId, address, ...rest);
				// Only the node that runs Iroh can reach other servers.
				const file = await peers.call<Blob | undefined>(node, "rooms.fetch file", { roomId, address });
				return file && (await blobs.obtain(file)) !== undefined ? file : undefined;
			},
		},
		earlierFolder: path.join(config.dataDir, "room-files"),
		limit: config.settings.ROOM_FILES_MB * 1e6,
		recordings: () => attached,
		retries,
		rooms: () => rows.ids(),
	});
	peers.on<{ roomId: string; address: string }>("rooms.fetch file", ({ address, roomId }) =>
		files.ensureLocal(roomId, address),
	);
	const isOn = config.settings.BLOB_REPLICAS === "all";
	const copies = new FileCopies({ clock, database: database.ref, exchange, files, isOn, log });
	const { ROOM_STATE } = config.settings;
	const phase = new RoomStatePhase({
		clock,
		log,
		database: database.ref,
		documents: documents.registry,
		phase: ROOM_STATE,
	});
	const attachedRows = new AttachedRecordingRows(database.ref);
	const attached = new AttachedRecordings({
		audit: audit.log,
		blobs: blobs.blobs,
		clock,
		copies,
		documents: phase,
		files,
		ownership: sensorIndex.ownership,
		retries,
		roomRows: rows,
		rows: attachedRows,
		stored: blobs.files,
		store,
	});
	store.onChange((room) => attached.check(room.id));
	// A deletion or a repair of samples restarts the sensor's computations.
	sensorIndex.sources.onRestart((sensorId) => {
		for (const [room] of sensorIndex.ownership.resource(sensorId).rooms) attached.check(room.id);
	});
	const notePermissions = new AnnotationPermissions({
		clockPeriodsOf: (id) => sensorIndex.registry.lookup(id)?.clockPeriods ?? [],
		identityOf: (id) => accounts.roles.identityOf(id),
		ownership: sensorIndex.ownership,
		secret: accounts.secret,
		store,
	});
	const annotations = new Annotations(
		clock,
		database.ref,
		(...call) => phase.ask(...call),
		store,
		sensorIndex.ownership,
		notePermissions,
	);
	annotations.relay = (roomId, event) => peers.broadcast("rooms.annotation", { roomId, event });
	peers.on<{ roomId: string; event: AnnotationEvent }>("rooms.annotation", ({ event, roomId }) =>
		annotations.receive(roomId, event),
	);
	/** Shows a person's new name in their rooms. A room that they have left does not learn it. */
	async function renamePerson(person: RoomPerson, renameDevice: (name: string) => string): Promise<void> {
		await waiting.rename(person);
		const own = [...store.of(person.id), ...store.practiceRoomsOf(person.id)];
		const roomIds = [LOBBY_ROOM_ID, ...own.map(({ id }) => id)];
		await annotations.renameAuthor(roomIds, person);
		for (const roomId of await attachedRows.renameAuthor(roomIds, person))
			await attached.renameSensors(roomId, person.id, renameDevice);
	}
	const visiting = new VisitingSensors({
		clock,
		ownership: sensorIndex.ownership,
		sharing,
		store,
		isResponsible: mirrors.isResponsible,
	});
	const sweepVisits = { start: (scope: Scope) => void scope.every(VISIT_SWEEP_MS, () => visiting.sweep()) };
	const savedStates = new SavedStates(database.ref, log);
	const supervisor = new Ref<Supervisor>("the rooms' supervisor");
	const isShared = (roomId: string): boolean => documents.rights.isShared(roomId);
	const renames = accounts.renamed.listeners;
	const shared = { bus, owners, clock, documents: documents.registry, files, isShared, renames, savedStates };
	const live = new Ref<LiveRooms>("the live rooms");
	return parts.make(
		{
			workers: [
				worker("RoomStore", () => store),
				...(cluster.node === undefined ? [] : [worker("VisitSweep", () => sweepVisits)]),
				worker("WaitingRooms", () => waiting),
				worker("RoomFiles", () => files),
				worker("FileCopies", () => copies),
				worker("RoomStates", () => savedStates.unwritten),
				worker("RoomStatePhase", () => phase),
				worker("AttachedRecordings", () => attached),
				worker(
					"RoomsDynamicSupervisor",
					() =>
						new Supervisor("RoomsDynamicSupervisor", {
							strategy: "one_for_one",
							stopTogether: true,
							...UNBOUNDED,
						}),
					supervisor,
				),
				worker("LiveRooms", () => new LiveRooms({ ...shared, store, supervisor, surfaces: SURFACES }), live),
			],
			jobs: [
				store.purge,
				outbox.job,
				...(isOn ? [copies.repair] : []),
				...(ROOM_STATE === "dual" ? [phase.check] : []),
				...(ROOM_STATE === "pg" ? [phase.removal] : []),
			],
			pendingWrites: [savedStates.unwritten],
			resources: roomResources(store, memberships, sharing, annotations),
			caches: {
				outbox: () => outbox.poll((id, event) => store.follow(id, event)),
				attached_recordings: async (roomIds) => attached.reload(roomIds),
			},
			searchables: [searchableRooms(store)],
			resourceLookups: { room: (id) => store.resource(id) },
			metrics: (telemetry) => {
				telemetry.gauge("sensocto_rooms", "Rooms", () => store.size);
				telemetry.gauge(
					"sensocto_live_rooms",
					"Rooms that are currently in use",
					() => supervisor.peek()?.tree().children?.length ?? 0,
				);
			},
		},
		{
			annotations,
			attached,
			attachedRows,
			files,
			grants,
			live,
			memberships,
			phase,
			phones,
			practiceSharing,
			tables: new TablesOfRooms(annotations, notePermissions, savedStates, copies, store, {
				attached,
				clock,
				newNameOf: (id) => accounts.renamed.find(id)?.name,
				owners,
				ownership: sensorIndex.ownership,
				retries,
			}),
			notePermissions,
			renamePerson,
			rows,
			store,
			visiting,
			waiting,
			sharing,
		},
	);
}

export type RoomsPart = ReturnType<typeof roomsPart>;
