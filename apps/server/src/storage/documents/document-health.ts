import type { SyncState } from "@sensocto/peer";
import { BoundedMap } from "@sensocto/protocol";
import type { Clock } from "@sensocto/supervision";
import type { Bus } from "../../infrastructure/cluster/bus.ts";

/** The bus topic of all {@link HealthReport} messages. */
export const HEALTH_TOPIC = "room health";

/** Interval at which an unchanged report is repeated, in ms. */
export const HEALTH_REPEAT_MS = 10_000;

/** Age at which a report no longer shows that its worker is running, in ms. */
const STALE_MS = 2.5 * HEALTH_REPEAT_MS;

/** Maximum number of rooms with a report. */
const MAX_ROOMS = 100_000;

/** The state of a remote room's synchronisation with its home server. */
export interface RoomHealth {
	readonly state: SyncState;
	/** How long the room has had this state, in ms. */
	readonly forMs: number;
	/** Time of the last confirmed synchronisation since the document was opened, in ms since 1970. */
	readonly syncedAt: number | null;
	/** Number of connected peers, without the home server. */
	readonly peers: number;
}

/** The message with which a document's worker publishes its {@link RoomHealth}. */
export interface HealthReport extends RoomHealth {
	readonly roomId: string;
}

/** Collects the health reports of the remote rooms from all nodes of the cluster. */
export class DocumentHealth {
	readonly #clock: Clock;
	readonly #reports = new BoundedMap<string, { readonly health: RoomHealth; readonly at: number }>(MAX_ROOMS);

	constructor({ bus, clock }: { readonly bus: Bus; readonly clock: Clock }) {
		this.#clock = clock;
		bus.subscribe(HEALTH_TOPIC, (message) => {
			const { roomId, ...health } = message as HealthReport;
			this.#reports.set(roomId, { health, at: clock.monotonic() });
		});
	}

	/** Returns the health of a remote room. Without a running worker, the room is not synchronised. */
	of(roomId: string): RoomHealth {
		const report = this.#reports.get(roomId);
		if (report === undefined) return { state: "away", forMs: 0, syncedAt: null, peers: 0 };
		const { at, health } = report;
		const ageMs = this.#clock.monotonic() - at;
		const current = { ...health, forMs: health.forMs + ageMs };
		if (ageMs < STALE_MS) return current;
		const wasReachable = health.state === "connected" || health.state === "stalled";
		return { ...current, peers: 0, ...(wasReachable && { state: "away", forMs: ageMs }) };
	}
}
