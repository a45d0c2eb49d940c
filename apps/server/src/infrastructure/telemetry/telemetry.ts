import { setTimeout as sleep } from "node:timers/promises";
import { Counter, collectDefaultMetrics, Gauge, Histogram, Registry } from "@prometheus-io/client";
import { DAY_MS } from "@sensocto/protocol";
import type { Worker } from "@sensocto/supervision";
import type { ViewerMetrics } from "./viewer-metrics.ts";

/** Sampling interval of the event-loop lag in ms: while the metrics are scraped, and before the first scrape. */
const LAG_SAMPLE_MS = 10;
const UNSCRAPED_MS = DAY_MS;

/**
 * Metrics of the process, for `/metrics`.
 *
 * Parts register their metrics as functions with {@link Telemetry.gauge}. The functions run only during a scrape, so
 * they cost nothing on the hot path.
 */
export class Telemetry implements Worker, ViewerMetrics {
	readonly registry = new Registry();
	/** Fetches the metrics of the other worker processes, because a scrape of their shared port reaches only one. */
	siblings: (() => Promise<object[]>) | undefined;
	readonly #paintLag = new Histogram({
		name: "sensocto_viewer_paint_lag_seconds",
		help: "Time from a frame's arrival at a viewer until it was painted",
		buckets: [0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5],
		registers: [this.registry],
	});
	readonly #viewerFps = new Histogram({
		name: "sensocto_viewer_frames_per_second",
		help: "Frame rate reported by viewers",
		buckets: [5, 10, 20, 30, 45, 55, 60, 90, 120],
		registers: [this.registry],
	});
	#sampling: Promise<void> | undefined;

	constructor() {
		addProcessMetrics(this.registry, UNSCRAPED_MS);
	}

	/** Clears the registry, which releases its references to the parts. */
	stop(): void {
		this.registry.clear();
	}

	/** Adds a gauge that is read at each scrape. */
	gauge(name: string, help: string, read: () => number): void {
		new Gauge({
			name,
			help,
			registers: [this.registry],
			collect() {
				this.set(read());
			},
		});
	}

	/** Adds a gauge with one label that is read at each scrape. */
	gauges(
		name: string,
		help: string,
		label: string,
		read: () => Iterable<readonly [value: string, amount: number]>,
	): void {
		new Gauge({
			name,
			help,
			labelNames: [label],
			registers: [this.registry],
			collect() {
				this.reset();
				for (const [value, amount] of read()) this.set({ [label]: value }, amount);
			},
		});
	}

	/** Adds a counter whose total is read at each scrape. */
	counter(name: string, help: string, read: () => number): void {
		let before = 0;
		new Counter({
			name,
			help,
			registers: [this.registry],
			collect() {
				const total = read();
				this.inc(Math.max(0, total - before));
				before = total;
			},
		});
	}

	painted(lagMs: number): void {
		this.#paintLag.observe(lagMs / 1_000);
	}

	frameRate(fps: number): void {
		this.#viewerFps.observe(fps);
	}

	/** Starts sampling the event-loop lag. That wakes the process 100 times per second, so it waits for the first scrape. */
	async #sampleLag(): Promise<void> {
		const sampled = new Registry();
		addProcessMetrics(sampled, LAG_SAMPLE_MS);
		for (const { name } of sampled.getMetricsAsArray()) {
			if (!name.startsWith("nodejs_eventloop_lag")) continue;
			this.registry.removeSingleMetric(name);
			this.registry.registerMetric(sampled.getSingleMetric(name)!);
		}
		await sleep(3 * LAG_SAMPLE_MS);
	}

	/** Returns the metrics of this process, for aggregation with those of its siblings. */
	async json(): Promise<object[]> {
		this.#sampling ??= this.#sampleLag();
		await this.#sampling;
		return this.registry.getMetricsAsJSON();
	}

	/** Returns the metrics in the Prometheus text format, with the content type. */
	async text(): Promise<{ body: string; contentType: string }> {
		this.#sampling ??= this.#sampleLag();
		await this.#sampling;
		const others = (await this.siblings?.()) ?? [];
		const registry = others.length === 0 ? this.registry : Registry.aggregate([await this.json(), ...others]);
		return { body: await registry.metrics(), contentType: this.registry.contentType };
	}
}

/** Adds the library's default metrics, except the event-loop utilisation, which wakes the process 10 times per second. */
function addProcessMetrics(register: Registry, lagSampleMs: number): void {
	collectDefaultMetrics({
		register,
		eventLoopMonitoringPrecision: lagSampleMs,
		eventLoopUtilizationTimeout: UNSCRAPED_MS,
	});
	register.removeSingleMetric("nodejs_eventloop_utilization_summary");
	register.removeSingleMetric("nodejs_eventloop_utilization_histogram");
}
