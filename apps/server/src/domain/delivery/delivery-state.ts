import type { StreamCodecs } from "./codecs/stream-codec.ts";
import type { SubscriberGroups } from "./topics/subscriber-group.ts";
import type { TopicTable } from "./topics/topic-table.ts";
import type { Uplink } from "./uplink/uplink.ts";
import type { Viewer } from "./viewers/viewer.ts";

/** The state of delivery to viewers. It is owned by the part, so that it survives a crash of the router. */
export interface DeliveryState {
	readonly topics: TopicTable;
	readonly groups: SubscriberGroups;
	readonly codecs: StreamCodecs;
	/** Base of times in binary frames, in ms since 1970. */
	readonly epoch: number;
	/** Viewers that watch at least one stream. */
	readonly viewers: Set<Viewer>;
	/** The subset of `viewers` that are not keeping up with their frames. */
	readonly stalled: Set<Viewer>;
	readonly uplink: Uplink;
}
