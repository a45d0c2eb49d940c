import type { AccountsPart } from "../../accounts/part.ts";
import { RecentNames } from "../../accounts/recent-names.ts";
import { RECONNECT_MS } from "../../domain/calls/call-server.ts";
import type { CallsPart } from "../../domain/calls/part.ts";
import type { RoomsPart } from "../../domain/rooms/part.ts";
import type { Base } from "../../part.ts";
import { personOf } from "../../policy/identity.ts";
import type { ChannelSocket, JoinOutcome } from "../socket/channels/channel.ts";
import { CallChannel, callRefusal } from "./call-channel.ts";

interface Dependencies {
	readonly accounts: AccountsPart;
	readonly calls: CallsPart;
	readonly rooms: RoomsPart;
}

/** The channel `call:<room id>`. */
export function callEndpointsPart(
	{ clock, parts }: Base,
	{ accounts, calls, rooms: { store } }: Dependencies,
) {
	const recentNames = new RecentNames(clock, accounts.me, accounts.renamed);
	const byRoom = new Map<string, Set<CallChannel>>();
	store.onChange((room, event) => {
		for (const channel of [...(byRoom.get(room.id) ?? [])]) channel.roomChanged(event);
	});

	async function joinCall(socket: ChannelSocket): Promise<JoinOutcome> {
		const { identity } = socket.connection;
		const roomId = socket.topic.id;
		const early = callRefusal(identity, store.find(roomId));
		if (early !== undefined) return early;
		const person = await recentNames.of(identity);
		// The room may have changed while the name was loading.
		const room = store.find(roomId);
		const late = callRefusal(identity, room);
		if (late !== undefined) return late;
		const caller = {
			personId: person.id,
			get name() {
				return person.name;
			},
			isShared: personOf(identity) === null,
		};
		const channel = new CallChannel(socket, room!, { caller, calls, clock });
		return {
			channel,
			joined: () => channel.joined(),
			until: (end) => {
				const channels = byRoom.get(room!.id) ?? new Set();
				byRoom.set(room!.id, channels.add(channel));
				channel.endsBy(end);
				const unwatch = accounts.whileValid(identity, () => channel.revoked());
				return () => {
					// The mesh connections outlast the channel.
					clock.setTimeout(unwatch, RECONNECT_MS);
					if (channels.delete(channel) && channels.size === 0) byRoom.delete(room!.id);
				};
			},
		};
	}

	return parts.make({ channels: { call: joinCall } });
}
