import { ApiError } from "../../../api/api-error.ts";
import { type Threshold, thresholdApi } from "../../../api/threshold-api.ts";
import { poll } from "../../../stores/poll.ts";

/** Interval for refreshing alarm states and deliveries, in ms. */
const POLL_MS = 3_000;

/** The user's thresholds, refreshed while the component that created the list is mounted. */
export class ThresholdList {
	/** Undefined until the first response. */
	all = $state.raw<readonly Threshold[]>();
	problem = $state("");

	/** @param isWanted false while the user has no account, and thus no thresholds */
	constructor(isWanted = (): boolean => true, everyMs = POLL_MS) {
		$effect(() => (isWanted() ? poll(this.reload, everyMs) : undefined));
	}

	readonly reload = async (): Promise<void> => {
		try {
			this.all = await thresholdApi.list();
			this.problem = "";
		} catch (error) {
			this.problem = ApiError.from(error).message;
		}
	};
}
