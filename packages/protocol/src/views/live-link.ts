import type { ResponseBody } from "../schemas/responses/response.ts";
import type { historySchema } from "../schemas/responses/sensor-responses.ts";
import type { RangeSpectrogram } from "../schemas/responses/statistics-responses.ts";
import type { SensorSummary } from "../sensor-summary.ts";
import type { Points } from "./point-window.ts";
import type { ViewLane } from "./view.ts";

/** The path of a live link's page. The key is the URL's fragment, which reaches neither a log nor a referrer. */
export const LIVE_LINK_PATH = "/live";

/** The only topic that accepts a link's key. */
export const LIVE_LINK_TOPIC = "live:link";

/** The limits of live links. */
export const LINK_LIMITS = {
	perAccount: 50,
	/** Concurrent viewers of one link on one node. */
	viewers: 2_000,
	/** Joins of one link per second, on average. Twice as many may arrive at once. */
	joinsPerSecond: 500,
	defaultLifetimeS: 7 * 86_400,
	maxLifetimeS: 10 * 366 * 86_400,
} as const;

/** The limits of one of the creator's alarms. */
export interface LinkedAlarm {
	readonly sensor_id: string;
	readonly attribute_id: string;
	readonly above: number | null;
	readonly below: number | null;
}

/** The descriptions of a link's signals. They have only the names that the page shows. */
export interface LinkedSources {
	readonly sensors: readonly SensorSummary[];
	/** For gauges and bars. */
	readonly alarms: readonly LinkedAlarm[];
}

/** A view as a link's holder gets it. The id of a sensor is only its position in the view. */
export interface LinkedView {
	readonly name: string;
	readonly window_ms: number;
	readonly at?: number;
	/** They have no filters, because the server applies those. */
	readonly lanes: readonly ViewLane[];
	/** The distinct signals of the lanes. Other events refer to them by their index. */
	readonly tracks: readonly {
		readonly sensor_id: string;
		readonly attribute_id: string;
		/** Set for the results of a filter: the id of the filtered signal, or empty if its lanes have titles. */
		readonly filter_of?: string;
	}[];
	/** Number of further lanes, which the link does not show at the moment. */
	readonly suspended: number;
}

/** The fields of a history response that describe its points. */
export type PointsSummary = Pick<
	ResponseBody<typeof historySchema>,
	"changes" | "decimated" | "gaps" | "outages" | "samples"
>;

/** All points of a track. They replace the earlier ones. Times are on the server's clock. */
export interface LinkedTrack {
	readonly track: number;
	/** Number of values per sample. */
	readonly stride: number;
	readonly stored: Points;
	readonly summary: PointsSummary;
	/** The newest stored sample, and the live ones after it. */
	readonly live: Points;
	/** By component. */
	readonly spectrograms?: Readonly<Record<number, RangeSpectrogram>>;
	/** Set if the window cannot be computed. */
	readonly failed?: true;
}

/** The events of {@link LIVE_LINK_TOPIC}. Each also has `now`, the server time in ms. */
export interface LinkEvents {
	/** Replaces everything. */
	readonly view: LinkedView & LinkedSources;
	/** Replaces the alarms, and the sensors that have changed. */
	readonly sources: LinkedSources;
	readonly track: LinkedTrack;
	/** New samples, by track. */
	readonly samples: { readonly tracks: Readonly<Record<number, Points>> };
}
