import { isDeepStrictEqual } from "node:util";
import { type LinkedSources, type Points, type SensorSummary, signalKey } from "@sensocto/protocol";
import type { Release } from "@sensocto/supervision";
import type { ChangeFeeds } from "../../domain/changes/change-feeds.ts";
import { Viewing, type ViewingContext } from "../../domain/delivery/viewers/viewing.ts";
import type { SensorAudience } from "../../domain/sensor-index/sensor-audience.ts";
import { summarise } from "../../domain/sensors/listing/summarise.ts";
import type { Thresholds } from "../../domain/thresholds/thresholds.ts";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import { Work } from "../../infrastructure/heavy-work.ts";
import type { Retries } from "../../infrastructure/retries.ts";
import { SerialQueue } from "../../infrastructure/serial-queue.ts";
import type { Column } from "../live-values/live-sample.ts";
import { frameOf, LinkAudience, type LinkFrame } from "./link-audience.ts";
import { type LinkPlan, type LinkPlanContext, planLink, type SourceOf } from "./link-plan.ts";
import type { LinkRow } from "./link-store.ts";
import { LinkTrack, type LinkTrackContext } from "./link-track.ts";
import { linkedSources } from "./linked-sources.ts";

/** Dependencies of {@link LinkFeed}. */
export type LinkFeedContext = LinkPlanContext &
	LinkTrackContext &
	ViewingContext & {
		readonly audience: Pick<SensorAudience, "onChange" | "visibleTo">;
		readonly changes: Pick<ChangeFeeds, "feed">;
		/** Lists a sensor again if the registry has evicted it. */
		readonly recall: (sensorId: string) => Promise<unknown>;
		readonly retries: Pick<Retries, "run">;
		readonly thresholds: Pick<Thresholds, "ofSensor">;
	};

/** Viewers get the server's time at least this often, in ms. */
const QUIET_MS = 10_000;

/**
 * Reads and encodes everything that one link shows, once for all of its viewers on this node. To the lens router, it is
 * a single viewer that holds only `view` leases.
 *
 * 1. A change of the view, of a grant or of stored samples discards all tracks before another frame is sent.
 * 2. Stored signals are read in one queue and computed ones in another, so that a slow filter delays no plain lane.
 */
export class LinkFeed {
	readonly viewers: LinkAudience;
	readonly #context: LinkFeedContext;
	readonly #queues = { stored: new SerialQueue(), computed: new SerialQueue() };
	/** The last description of each sensor, which outlasts its eviction from the registry. */
	readonly #summaries = new Map<string, SensorSummary>();
	/** The encoded points of the tracks that have not changed since. */
	readonly #encoded = new Map<number, LinkFrame>();
	#link: LinkRow;
	#plan!: LinkPlan;
	#tracks: readonly LinkTrack[] = [];
	/** The sources that the viewers have, and the frame with which a new viewer gets them. */
	#sources!: LinkedSources;
	#opening!: LinkFrame;
	#releases: Release[] = [];
	#stopped = new AbortController();
	#sentAt = 0;

	constructor(context: LinkFeedContext, link: LinkRow) {
		this.#context = context;
		this.#link = link;
		this.viewers = new LinkAudience(context.clock, () => this.#snapshot());
		this.#start(this.#currentPlan());
	}

	get link(): LinkRow {
		return this.#link;
	}

	set link(link: LinkRow) {
		this.#link = link;
		this.#follow();
	}

	/** Follows changes, reads the windows that are due, and sends what has changed. Call it once a second. */
	tick(): void {
		this.#encoded.clear();
		this.#follow();
		this.#sendSources();
		this.#readDue();
		this.#sendSamples((track) => track.step(), this.#context.clock.monotonic() - this.#sentAt > QUIET_MS);
	}

	close(): void {
		this.#stopped.abort();
		for (const release of this.#releases.splice(0)) release();
		for (const track of this.#tracks) track.close();
	}

	#currentPlan(): LinkPlan {
		const { attention, registry } = this.#context;
		const fresh = new Map<string, SensorSummary | undefined>();
		const sourceOf: SourceOf = (signal) => {
			getOrInsert(fresh, signal.sensorId, () => {
				const record = registry.lookup(signal.sensorId);
				return record && this.#summaries.set(record.id, summarise(record, attention)).get(record.id);
			});
			return this.#sourceOf(signal);
		};
		return planLink(this.#context, this.#link, sourceOf);
	}

	readonly #sourceOf: SourceOf = ({ attributeId, sensorId }) => {
		const sensor = this.#summaries.get(sensorId);
		const attribute = sensor?.attributes.find(({ attribute_id }) => attribute_id === attributeId);
		return attribute && [sensor!, attribute];
	};

	#follow(): void {
		const plan = this.#currentPlan();
		if (plan.revision !== this.#plan.revision) this.#start(plan);
	}

	#start(plan: LinkPlan): void {
		const { audience, changes, recall, retries } = this.#context;
		const { access, tracks } = plan;
		this.close();
		this.#stopped = new AbortController();
		this.#plan = plan;
		this.#tracks = tracks.map((track) => new LinkTrack(this.#context, track));
		this.#encoded.clear();
		this.#describe();
		this.viewers.send(this.#opening);

		const { signal } = this.#stopped;
		// The listeners run in the middle of other work, such as a flush of the router.
		const soon = (task: () => void) => (): void => queueMicrotask(() => signal.aborted || task());
		const restart = soon(() => this.#start(this.#currentPlan()));
		const viewer = { identity: access.who, bufferedBytes: 0, owedBytes: 0, visibleSensors: null };
		const edits = changes.feed({ ...viewer, pushJson: restart });
		edits.requests!.follow!({ sensors: [...new Set(tracks.map((track) => track.signal.sensorId))] });
		const follow = soon(() => this.#follow());
		this.#releases = [
			edits.end,
			...access.sensorIds.map((id) => audience.onChange(id, follow)),
			this.#subscribe(),
		];
		const recallAll = async (): Promise<void> => {
			for (const id of access.linkableIds) await recall(id);
			follow();
		};
		void retries.run(`list the sensors of link ${this.#link.id}`, recallAll, { signal });
		this.#readDue();
	}

	#subscribe(): Release {
		const { audience, clock } = this.#context;
		const { access, tracks, view } = this.#plan;
		if (view.at !== undefined && view.at < clock.now()) return () => {};
		const keys = tracks.map(({ signal }) => access.inputsOf(signal).map(signalKey));
		const sendBatch = (head: string, body: Buffer): void => {
			const { columns } = JSON.parse(`{${head}${body}}`) as {
				columns: Record<string, Record<string, Column>>;
			};
			const byKey = new Map<string, Column>();
			for (const [sensorId, attributes] of Object.entries(columns))
				for (const [attributeId, column] of Object.entries(attributes))
					byKey.set(signalKey({ sensorId, attributeId }), column);
			this.#sendSamples((track, index) => {
				const key = keys[index]!.find((each) => byKey.has(each));
				return key === undefined ? undefined : track.receive(byKey.get(key)!);
			});
		};
		const visible = audience.visibleTo(access.who);
		const viewing = new Viewing(
			this.#context,
			{ sendBatch, bufferedBytes: 0 },
			"columns",
			access.who,
			visible,
		);
		const inputs = tracks.flatMap(({ signal }) => access.inputsOf(signal));
		viewing.subscribe(
			inputs.map(({ attributeId, sensorId }) => ({ sensor_id: sensorId, attribute_id: attributeId })),
			0,
		);
		return () => {
			viewing.close();
			visible?.close();
		};
	}

	#describe(): void {
		const { tracks, view } = this.#plan;
		this.#sources = linkedSources(tracks, this.#sourceOf, this.#context.thresholds);
		this.#opening = frameOf("view", { ...view, ...this.#sources });
	}

	#sendSources(): void {
		const before = this.#sources;
		this.#describe();
		const { alarms, sensors } = this.#sources;
		const changed = sensors.filter((sensor, index) => !isDeepStrictEqual(sensor, before.sensors[index]));
		if (changed.length > 0 || !isDeepStrictEqual(alarms, before.alarms))
			this.viewers.send(frameOf("sources", { alarms, sensors: changed }));
	}

	#readDue(): void {
		const { id, owner_id: owner } = this.#link;
		const { signal } = this.#stopped;
		for (const [index, track] of this.#tracks.entries()) {
			if (!track.claimRead()) continue;
			const isHeavy = track.isComputed || track.plan.spectrograms.length > 0;
			const read = async (): Promise<void> => {
				try {
					await this.#queues[isHeavy ? "computed" : "stored"].run(() =>
						Work.run(owner, signal, (work) => track.read(work)),
					);
				} catch (error) {
					if (!signal.aborted) throw error;
				}
				if (signal.aborted) return;
				this.#encoded.delete(index);
				this.viewers.send(this.#frameOf(index));
			};
			void this.#context.retries.run(`read track ${index} of link ${id}`, read, { signal });
		}
	}

	#sendSamples(take: (track: LinkTrack, index: number) => Points | undefined, evenIfEmpty = false): void {
		const tracks: Record<number, Points> = {};
		for (const [index, track] of this.#tracks.entries()) {
			const points = take(track, index);
			if (points === undefined) continue;
			tracks[index] = points;
			this.#encoded.delete(index);
		}
		if (Object.keys(tracks).length === 0 && !evenIfEmpty) return;
		this.#sentAt = this.#context.clock.monotonic();
		this.viewers.send(frameOf("samples", { tracks }));
	}

	#frameOf(track: number): LinkFrame {
		return getOrInsert(this.#encoded, track, () =>
			frameOf("track", { track, ...this.#tracks[track]!.snapshot() }),
		);
	}

	#snapshot(): LinkFrame[] {
		const loaded = this.#tracks.flatMap((track, index) => (track.isLoaded ? this.#frameOf(index) : []));
		return [this.#opening, ...loaded];
	}
}
