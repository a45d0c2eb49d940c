import { ApiError } from "../../api/api-error.ts";
import { type SimulatorApi, type SimulatorScenario, simulatorApi } from "../../api/simulator-api.ts";
import { isSettling } from "./connector-label.ts";

/** Polling interval in ms. Other users may also start and stop scenarios. */
const REFRESH_MS = 4_000;
/** Polling interval in ms while a connector is connecting. */
const SETTLING_MS = 1_000;

/** The scenarios of the simulator page. */
export class SimulatorBoard {
	readonly #api: SimulatorApi;
	#scenarios = $state.raw<readonly SimulatorScenario[]>([]);
	#enabled = $state(true);
	#loaded = $state(false);
	#error = $state.raw<ApiError | undefined>(undefined);
	#readings = 0;

	constructor(api: SimulatorApi = simulatorApi) {
		this.#api = api;
	}

	/** Every scenario, running ones first, then by title. */
	get scenarios(): readonly SimulatorScenario[] {
		return this.#scenarios;
	}

	/** False when the server runs without its simulator. */
	get enabled(): boolean {
		return this.#enabled;
	}

	/** True once the state was read at least once. */
	get loaded(): boolean {
		return this.#loaded;
	}

	/** Error of the last poll. The next successful poll clears it. */
	get error(): ApiError | undefined {
		return this.#error;
	}

	/** Starts polling immediately and returns a function that stops it. */
	watch(): () => void {
		let timer: ReturnType<typeof setTimeout> | undefined;
		let ended = false;
		const look = async (): Promise<void> => {
			if (!document.hidden) await this.refresh();
			if (!ended) timer = setTimeout(look, this.#settling ? SETTLING_MS : REFRESH_MS);
		};
		void look();
		return () => {
			ended = true;
			clearTimeout(timer);
		};
	}

	/** Fetches the state once. If requests overlap, only the latest one is applied. */
	async refresh(): Promise<void> {
		const reading = ++this.#readings;
		try {
			const state = await this.#api.state();
			if (reading !== this.#readings) return;
			this.#enabled = state.enabled;
			this.#scenarios = inOrder(state.scenarios);
			this.#error = undefined;
			this.#loaded = true;
		} catch (thrown) {
			if (reading === this.#readings) this.#error = ApiError.from(thrown);
		}
	}

	/** Sends a request that changes a scenario, and then refreshes the state. */
	async change(request: (api: SimulatorApi) => Promise<unknown>): Promise<void> {
		await request(this.#api);
		await this.refresh();
	}

	get #settling(): boolean {
		return this.#scenarios.some((scenario) => scenario.connectors.some(isSettling));
	}
}

function inOrder(scenarios: readonly SimulatorScenario[]): SimulatorScenario[] {
	return [...scenarios].sort(
		(a, b) => Number(b.running) - Number(a.running) || a.title.localeCompare(b.title, "en"),
	);
}
