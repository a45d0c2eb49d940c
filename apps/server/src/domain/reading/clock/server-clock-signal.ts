import type { SamplePage } from "@sensocto/formats";
import type { ClockMap } from "@sensocto/protocol";
import type {
	Minutes,
	NeighbourOptions,
	Overview,
	OverviewOptions,
	PageSize,
	Signal,
	SignalDescription,
	TimeRange,
} from "../signal.ts";
import { mergePages } from "./merge-pages.ts";
import { ServerClockMinutes } from "./server-clock-minutes.ts";
import { readNeighbours, readOutages } from "./server-clock-neighbours.ts";
import { readOverview } from "./server-clock-overview.ts";
import { type DeviceSignal, serverEnds, serverExtent, serverRanges, spansOf } from "./server-ranges.ts";

/** Presents a device's signal on the server's clock. The signal below it checks the permissions, in device time. */
export class ServerClockSignal implements Signal {
	readonly clock = "server";
	readonly sensorId: string;
	readonly attributeId: string;
	readonly readable: readonly TimeRange[];
	readonly timeline: ClockMap;
	readonly #device: DeviceSignal;
	#description: Promise<SignalDescription> | undefined;

	constructor(device: DeviceSignal, timeline: ClockMap) {
		this.sensorId = device.sensorId;
		this.attributeId = device.attributeId;
		this.readable = serverRanges(timeline, device.readable);
		this.timeline = timeline;
		this.#device = device;
	}

	describe(): Promise<SignalDescription> {
		this.#description ??= this.#device.describe().then((description) => ({
			...description,
			clock: this.clock,
			clockOffsetMs: 0,
			corrections: description.corrections.map((each) => ({ ...each, ...serverEnds(this.timeline, each) })),
		}));
		return this.#description;
	}

	extent(within?: TimeRange): Promise<TimeRange | null> {
		return serverExtent(this.timeline, (range) => this.#device.extent(range), within);
	}

	pages(range: TimeRange, size: PageSize): AsyncGenerator<SamplePage> {
		const device = this.#device;
		return mergePages(
			spansOf(this.timeline, range).map((span) => ({
				from: span.server.from,
				async *read() {
					for await (const { times, values } of device.pages(span.device, size))
						yield { values, times: times.map(span.toServer) };
				},
			})),
		);
	}

	overview(range: TimeRange, options: OverviewOptions): Promise<Overview> {
		return readOverview(this.#device, this, range, options);
	}

	async neighbours(overview: Overview, options: NeighbourOptions): Promise<Overview> {
		if (overview.from_memory) return overview;
		const points = options.neighbours ? await readNeighbours(this, overview, options) : overview;
		return options.outages ? { ...points, outages: await readOutages(this.#device, this, points) } : points;
	}

	minutes<Result>(
		field: string | undefined,
		compute: (minutes: Minutes) => Promise<Result>,
	): Promise<Result> {
		return this.#device.minutes(field, (minutes) => compute(new ServerClockMinutes(minutes, this.timeline)));
	}
}
