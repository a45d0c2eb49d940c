import type { PacerRequest } from "@sensocto/protocol";
import type { RoomPerson } from "./presence.ts";
import type { Actor } from "./surface.ts";

/** A call to a live room's server. `page` is the id of one client. */
export type RoomCall =
	| { readonly kind: "enter"; readonly page: string; readonly person: RoomPerson }
	| { readonly kind: "leave"; readonly page: string }
	| {
			readonly kind: "request";
			readonly page: string;
			readonly event: string;
			readonly payload: unknown;
			readonly actor: Actor;
	  }
	| { readonly kind: "pace"; readonly request: PacerRequest }
	/** Returns the state of the pacer. */
	| { readonly kind: "pacer" }
	/** Returns the id of each surface's controller (null if control is free), by surface name. */
	| { readonly kind: "controllers" }
	| { readonly kind: "role changed"; readonly personId: string }
	| { readonly kind: "close" };

/** A message that a live room's server publishes. */
export type RoomMessage =
	| {
			readonly epoch: number;
			readonly event: string;
			/** The payload as JSON text, serialised once for all clients. */
			readonly json: string;
			/** The id of the only recipient. Absent for a broadcast to all joined clients. */
			readonly page?: string;
	  }
	/** All clients must rejoin. */
	| { readonly epoch: number; readonly event: "ended" };
