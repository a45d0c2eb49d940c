import type { SensoctoError, ViewerJoin } from "@sensocto/protocol";
import type { Identity } from "../../policy/identity.ts";
import type { VisibleSensors } from "../../policy/visible-sensors.ts";

/** The interface to a viewer that feeds use. */
export interface FedViewer {
	/** Bytes written to the viewer's socket that have not been transmitted yet. */
	readonly bufferedBytes: number;
	/** Bytes by which the feeds have exceeded their share of a full uplink. Optional updates wait until it is 0. */
	readonly owedBytes: number;
	readonly identity: Identity;
	/** The sensors visible to the viewer, or null for all. */
	readonly visibleSensors: VisibleSensors | null;
	/** Pushes an event whose payload is already serialised as JSON. */
	pushJson(event: string, payloadJson: string): void;
}

/** Data that a viewer receives in addition to its subscribed streams, until it leaves. */
export interface ViewerFeed {
	/** Handlers for the viewer's requests, by event name. Each returns a response or an error. */
	readonly requests?: Readonly<Record<string, (payload: unknown) => object | SensoctoError>>;
	/** Called on activity from the viewer, so that the feed can send what the viewer missed while it was not reading. */
	catchUp?(): void;
	/** Called when the viewer leaves. */
	end(): void;
}

/** Opens a feed after the reply to a viewer's join. Returns undefined if the join does not request this feed. */
export type OpenFeed = (viewer: FedViewer, join: ViewerJoin) => ViewerFeed | undefined;
