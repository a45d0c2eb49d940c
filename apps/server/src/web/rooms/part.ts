import { isRecord, SensoctoError } from "@sensocto/protocol";
import { PEER_GRACE_MS } from "@sensocto/room-doc";
import type { AccountsPart } from "../../accounts/part.ts";
import { RecentNames } from "../../accounts/recent-names.ts";
import type { SessionsPart } from "../../domain/recordings/sessions/part.ts";
import { RemoteRooms } from "../../domain/rooms/documents/remote-rooms.ts";
import type { RoomsPart } from "../../domain/rooms/part.ts";
import { revokesTickets } from "../../domain/rooms/room.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import type { SensorsPart } from "../../domain/sensors/part.ts";
import type { ClusterPart } from "../../infrastructure/cluster/part.ts";
import { UUID, uuidV7 } from "../../infrastructure/database/uuid-v7.ts";
import { type Base, worker } from "../../part.ts";
import { personOf } from "../../policy/identity.ts";
import { may, seesEverything } from "../../policy/may.ts";
import type { DocumentWriter } from "../../storage/documents/document-guard.ts";
import type { DocumentsPart } from "../../storage/documents/part.ts";
import type { ChannelSocket, JoinOutcome } from "../socket/channels/channel.ts";
import { DocumentChannel } from "./document-channel.ts";
import { LobbyChannel } from "./lobby-channel.ts";
import { RoomChannel } from "./room-channel.ts";
import { RoomViews } from "./room-views.ts";

interface Dependencies {
	readonly accounts: AccountsPart;
	readonly cluster: ClusterPart;
	readonly documents: DocumentsPart;
	readonly rooms: RoomsPart;
	readonly sensorIndex: SensorIndexPart;
	readonly sensors: SensorsPart;
	readonly sessions: SessionsPart;
}

/** The channels of rooms, and the views of rooms that clients receive. */
export function roomEndpointsPart(
	{ clock, config, parts, retries }: Base,
	{ accounts, cluster, documents, sensorIndex, rooms, sensors, sessions }: Dependencies,
) {
	const { me } = accounts;
	const { annotations, live, memberships, store, waiting } = rooms;
	const { ownership, registry } = sensorIndex;
	const views = new RoomViews({
		audience: sensorIndex.audience,
		directory: sensors.directory,
		notePermissions: rooms.notePermissions,
		ownership,
		registry,
		store,
	});
	const recentNames = new RecentNames(clock, me, accounts.renamed);
	const { registry: shared, rights, tickets } = documents;
	const others = new RemoteRooms({
		clock,
		documents: shared,
		health: documents.health,
		memberships,
		rights,
		rows: tickets,
		store,
	});
	const inRoom = new Map<string, Set<RoomChannel>>();
	const inLobby = new Set<LobbyChannel>();

	store.onChange((room, event) => {
		if (revokesTickets(event)) rights.revoked(room.id);
		// Check the ticket issuers immediately. Otherwise a member who leaves and rejoins between two periodic checks would
		// keep their tickets valid. If the write fails, the worker retries it.
		if ("personId" in event) documents.issuers.check().catch(() => {});
		for (const channel of [...(inRoom.get(room.id) ?? [])]) channel.happened(event);
		if (event.kind === "closed") void documents.registry.callIfRunning(room.id, { kind: "end" });
		// Reload the room's tickets. A revocation event can be delivered twice, and tickets issued since the first delivery
		// must keep working.
		if (event.kind === "made" || revokesTickets(event))
			void retries.run(`load the tickets of room ${room.id}`, () => rights.follow(room.id));
		if (event.kind === "changed") rights.rename(room.id, room.details.name);
		if (room.offers("listing")) for (const channel of inLobby) channel.happened(room, event);
	});
	sensors.onChange(({ id }) => {
		for (const [{ id: roomId }] of ownership.resource(id).rooms)
			if (store.find(roomId)?.sensors.has(id))
				for (const channel of inRoom.get(roomId) ?? []) channel.sensorChanged(id);
	});
	annotations.onChange((roomId, event) => {
		for (const channel of inRoom.get(roomId) ?? []) channel.annotationChanged(event);
	});
	sessions.running.listeners.add((roomId) => {
		for (const channel of inRoom.get(roomId) ?? []) channel.pushSession();
	});
	accounts.onGone((personId) => {
		memberships.forgetPerson(personId);
		waiting.forgetPerson(personId);
	});

	async function joinRoom(socket: ChannelSocket, params: unknown): Promise<JoinOutcome> {
		const { connection, topic } = socket;
		if (!UUID.test(topic.id)) return new SensoctoError("invalid_room_id");
		if (!may(connection.identity, "see", store.resource(topic.id))) return new SensoctoError("unauthorized");
		const room = store.find(topic.id);
		// For compatibility with the Elixir server, a client may join a room that does not exist yet.
		if (room === undefined) return { channel: { receive: () => null, left: () => {} } };
		const channel = new RoomChannel(socket, room, {
			store,
			views,
			sessions: sessions.running,
			person: await recentNames.of(connection.identity),
			handle: await live.get().open(room),
			isLive: isRecord(params) && params.live === true,
		});
		const channels = inRoom.get(room.id) ?? new Set();
		inRoom.set(room.id, channels);
		return {
			channel,
			joined: () => {
				channels.add(channel);
				channel.joined();
			},
			until: (end) => {
				channel.endsBy(end);
				return () => {
					channels.delete(channel);
					if (channels.size === 0 && inRoom.get(room.id) === channels) inRoom.delete(room.id);
				};
			},
		};
	}

	async function joinLobby(socket: ChannelSocket): Promise<JoinOutcome> {
		const { identity } = socket.connection;
		if (!may(identity, "see", { kind: "platform" })) return new SensoctoError("unauthorized");
		const { id } = await me.view(identity);
		if (socket.topic.id !== id && !seesEverything(identity)) return new SensoctoError("unauthorized");
		const channel = new LobbyChannel(socket, id, { store, views });
		return {
			channel,
			joined: () => {
				inLobby.add(channel);
				channel.joined();
			},
			until: () => () => inLobby.delete(channel),
		};
	}

	async function joinDocument(socket: ChannelSocket, params: unknown): Promise<JoinOutcome> {
		const room = UUID.test(socket.topic.id) ? store.find(socket.topic.id) : undefined;
		// Everyone on the server is in the lobby, so its document stays on the server.
		if (room === undefined || room.isLobby || !may(socket.connection.identity, "see", room))
			return new SensoctoError("unauthorized");
		const isWithheld = room.ledElsewhere !== null && (await shared.call(room.id, { kind: "is withheld" }));
		if (isWithheld || !(await rooms.phase.hasDocument(room.id))) return new SensoctoError("no_document");
		const link = uuidV7(clock.now());
		const { identity } = socket.connection;
		const isSigning = isRecord(params) && params.signs === true;
		const { display_name: name, id } = await me.view(identity);
		const meets = isRecord(params) && params.meets === true;
		const direct: DocumentWriter =
			personOf(identity) === null ? { kind: "unrestricted", id } : { kind: "person", id, name };
		const channel = new DocumentChannel(socket, room, {
			writer: isSigning ? { kind: "relay", hasDirectPeers: meets } : direct,
			bus: cluster.bus,
			documents: documents.registry,
			link,
			meets,
			stun: config.settings.STUN_SERVERS,
		});
		return {
			...(isSigning && {
				response: { signer: { id, name, key: rooms.notePermissions.keyOf(room.id, { id, name }) } },
			}),
			channel,
			joined: () => channel.joined(),
			until: (end) => {
				channel.endsBy(end);
				const unsubscribe = store.onChange((changed) => changed === room && channel.checkAccess());
				if (!meets) return unsubscribe;
				const unwatch = accounts.whileValid(identity, () => channel.revoked());
				// The direct connections outlast the channel.
				return () =>
					clock.setTimeout(() => {
						unsubscribe();
						unwatch();
					}, PEER_GRACE_MS);
			},
		};
	}

	return parts.make(
		{
			workers: [
				worker("TicketIssuers", () => documents.issuers),
				worker("DocumentRights", () => rights),
				worker("RemoteRooms", () => others),
			],
			channels: { room: joinRoom, lobby: joinLobby, doc: joinDocument },
		},
		{ remoteRooms: others, views },
	);
}
