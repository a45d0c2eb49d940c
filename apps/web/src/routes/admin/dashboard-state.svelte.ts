import type { DashboardOverview } from "@sensocto/protocol";
import type { ClusterNode } from "@sensocto/protocol/schemas";
import { type AdminApi, adminApi } from "../../api/admin-api.ts";
import { ApiError } from "../../api/api-error.ts";
import { poll } from "../../stores/poll.ts";

/** Polling interval in ms. */
const REFRESH_MS = 2_000;

/** Number of pressure readings kept for the chart (four minutes). */
const MAX_READINGS = 120;

/** Per-second rates between the last two readings. */
export interface Rates {
	readonly samples: number;
	readonly frames: number;
	/** CPU usage as a fraction of one core. */
	readonly cpu: number;
}

/** State of the operations page, polled every 2 s while the page is visible. */
export class DashboardState {
	readonly #api: AdminApi;
	#overview = $state.raw<DashboardOverview | undefined>(undefined);
	#rates = $state.raw<Rates | undefined>(undefined);
	#course = $state.raw<readonly number[]>([]);
	#nodes = $state.raw<readonly ClusterNode[]>([]);
	#node = $state<string | undefined>(undefined);
	#error = $state.raw<ApiError | undefined>(undefined);

	/** The last reading of the selected node. */
	#previous: DashboardOverview | undefined;

	constructor(api: AdminApi = adminApi) {
		this.#api = api;
	}

	/** The latest reading. */
	get overview(): DashboardOverview | undefined {
		return this.#overview;
	}

	get rates(): Rates | undefined {
		return this.#rates;
	}

	/** Recent pressure readings, oldest first. */
	get course(): readonly number[] {
		return this.#course;
	}

	/** Error of the last poll. The previous reading stays visible. */
	get error(): ApiError | undefined {
		return this.#error;
	}

	/** The nodes of the cluster; empty for a server that runs alone. */
	get nodes(): readonly ClusterNode[] {
		return this.#nodes;
	}

	/** Id of the node that the readings are from. */
	get node(): string | undefined {
		return this.#node;
	}

	/** Switches to the readings of another node. */
	show(node: string): Promise<void> {
		this.#select(node);
		return this.refresh();
	}

	/** Starts polling and returns a function that stops it. */
	watch(): () => void {
		return poll((signal) => this.refresh(signal), REFRESH_MS);
	}

	/** Fetches the overview immediately. */
	async refresh(signal?: AbortSignal): Promise<void> {
		try {
			this.#nodes = await this.#api.nodes(signal);
			// Always poll a specific node. Otherwise the load balancer could send each poll to a different node.
			const reachable = this.#nodes.filter(({ status }) => status !== null);
			if (!reachable.some(({ id }) => id === this.#node)) this.#select(reachable[0]?.id);
			const node = this.#node;
			const overview = await this.#api.overview(signal, node);
			if (node === this.#node) this.#take(overview);
			this.#error = undefined;
		} catch (thrown) {
			if (!signal?.aborted) this.#error = ApiError.from(thrown);
		}
	}

	#select(node: string | undefined): void {
		if (node === this.#node) return;
		this.#node = node;
		this.#previous = undefined;
		this.#rates = undefined;
		this.#course = [];
	}

	#take(next: DashboardOverview): void {
		const before = this.#previous;
		this.#previous = next;
		this.#overview = next;
		if (next.load !== null) this.#course = [...this.#course, next.load.pressure].slice(-MAX_READINGS);
		const seconds = before ? (next.at - before.at) / 1_000 : 0;
		if (before === undefined || seconds <= 0.2) return;
		// Counters reset when the server restarts, so negative rates are clamped to 0.
		const rate = (of: (overview: DashboardOverview) => number): number =>
			Math.max(0, (of(next) - of(before)) / seconds);
		this.#rates = {
			samples: rate(({ totals }) => totals.samples_stored),
			frames: rate(({ totals }) => totals.frames_sent),
			cpu: rate(({ process }) => process.cpu_seconds),
		};
	}
}
