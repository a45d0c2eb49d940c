import { SCENE_LIMITS, type SceneUpdate, type SceneWatch, type SensorSummary } from "@sensocto/protocol";
import type { Clock, Ref, Scope, Worker } from "@sensocto/supervision";
import { everyWhile } from "../../infrastructure/idle-timers.ts";
import type { FedViewer } from "../delivery/viewer-feed.ts";
import type { SensorsStateAgent } from "../sensors/listing/sensors-state-agent.ts";
import { sceneEntity } from "./scene-entity.ts";

/** Updates are skipped while a viewer has more unsent bytes than this. Each update is a full snapshot. */
const UNREAD_BYTES = 262_144;

type Directory = Pick<SensorsStateAgent, "all">;

/** A subscriber of a scene. */
export interface SceneWatcher {
	readonly viewer: FedViewer;
	readonly watch: SceneWatch;
	/** When the next update is due, ms since 1970. */
	dueAt: number;
}

/** Dependencies of {@link SceneFeed}. */
export interface SceneFeedOptions {
	readonly clock: Clock;
	readonly directory: Pick<Ref<Directory>, "peek">;
	/** The subscribers. The scene part owns this set, so that subscriptions survive a crash of the feed. */
	readonly watchers: ReadonlySet<SceneWatcher>;
	/**
	 * Called for each sensor in a scene, so that this node keeps receiving the values of sensors that another node owns.
	 */
	readonly onShown?: (sensorId: string) => void;
}

/** Sends the current scene to its subscribers periodically. */
export class SceneFeed implements Worker {
	readonly #options: SceneFeedOptions;

	constructor(options: SceneFeedOptions) {
		this.#options = options;
	}

	start(scope: Scope): void {
		const isWatched = (): boolean => this.#options.watchers.size > 0;
		everyWhile(scope, SCENE_LIMITS.minEveryMs, isWatched, () => {
			const directory = this.#options.directory.peek();
			// The sensor directory is restarting. The update is sent at the next tick instead.
			if (directory === undefined) return;
			const at = this.#options.clock.now();
			for (const watcher of this.#options.watchers)
				if (watcher.dueAt <= at) sendScene(watcher, directory, at, this.#options.onShown);
		});
	}
}

function sendScene(
	watcher: SceneWatcher,
	directory: Directory,
	at: number,
	onShown: SceneFeedOptions["onShown"],
): void {
	const { viewer, watch } = watcher;
	watcher.dueAt = at + watch.every_ms;
	if (viewer.bufferedBytes > UNREAD_BYTES || viewer.owedBytes > 0) return;
	const sensors = shown(watcher, directory);
	for (const { sensor_id } of sensors) onShown?.(sensor_id);
	const update: SceneUpdate = { at, entities: sensors.map(sceneEntity) };
	viewer.pushJson("scene", JSON.stringify(update));
}

function shown({ viewer, watch: { sensors: order } }: SceneWatcher, directory: Directory): SensorSummary[] {
	const found: SensorSummary[] = [];
	for (const sensor of directory.all(viewer.visibleSensors)) {
		if (sensor.formula_id !== undefined) continue;
		if (order?.includes(sensor.sensor_id) ?? sensor.hidden !== true) found.push(sensor);
		if (found.length === SCENE_LIMITS.entities) break;
	}
	return order === undefined
		? found
		: found.sort((a, b) => order.indexOf(a.sensor_id) - order.indexOf(b.sensor_id));
}
