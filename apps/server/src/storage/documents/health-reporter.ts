import type { DocumentPeers, SyncState } from "@sensocto/peer";
import type { Clock } from "@sensocto/supervision";
import type { Bus } from "../../infrastructure/cluster/bus.ts";
import { HEALTH_REPEAT_MS, HEALTH_TOPIC, type HealthReport } from "./document-health.ts";

/** Duration after which a refusal is not just a home server that starts or stops, in ms. */
const REFUSED_MS = 30_000;

/** Publishes the health of one remote room whenever it changes, and repeats it for nodes that have missed it. */
export class HealthReporter {
	readonly #roomId: string;
	readonly #context: { readonly bus: Bus; readonly clock: Clock };
	#state: SyncState | undefined;
	#peers = 0;
	/** Monotonic times, in ms. */
	#changedAt = 0;
	#publishedAt = Number.NEGATIVE_INFINITY;

	constructor(roomId: string, context: { readonly bus: Bus; readonly clock: Clock }) {
		this.#roomId = roomId;
		this.#context = context;
	}

	/** Whether the home server will send nothing more with this ticket. */
	get isCutOff(): boolean {
		const forMs = this.#context.clock.monotonic() - this.#changedAt;
		return this.#state === "expired" || (this.#state === "refused" && forMs >= REFUSED_MS);
	}

	update({ size: peers, status: { state, syncedAt } }: Pick<DocumentPeers, "size" | "status">): void {
		const { bus, clock } = this.#context;
		const now = clock.monotonic();
		const isSame = state === this.#state && peers === this.#peers;
		if (isSame && now - this.#publishedAt < HEALTH_REPEAT_MS) return;
		if (state !== this.#state) this.#changedAt = now;
		this.#state = state;
		this.#peers = peers;
		this.#publishedAt = now;
		const report: HealthReport = {
			roomId: this.#roomId,
			state,
			forMs: now - this.#changedAt,
			syncedAt,
			peers,
		};
		bus.publish(HEALTH_TOPIC, report);
	}
}
