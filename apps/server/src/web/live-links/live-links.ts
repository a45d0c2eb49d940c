import { Formula } from "@sensocto/formulas";
import { phrase, SensoctoError, type ViewLane } from "@sensocto/protocol";
import type { LinkLane, NewView } from "@sensocto/protocol/schemas";
import type { AttentionTable } from "../../domain/attention/attention-table.ts";
import { compile } from "../../domain/formulas/saved-formula.ts";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import { summarise } from "../../domain/sensors/listing/summarise.ts";
import type { ViewRow, ViewStore } from "../../domain/views/view-store.ts";
import type { UpgradeGate } from "../../infrastructure/database/upgrade-gate.ts";
import { LinkAccess, type LinkAccessContext, signalIdsOf, type ViewOfLink } from "./link-access.ts";
import type { LinkRow, LinkStore } from "./link-store.ts";
import { showsMore } from "./shows-more.ts";

/** Dependencies of {@link LiveLinks}. */
export interface LiveLinksContext extends LinkAccessContext {
	readonly attention: Pick<AttentionTable, "level">;
	readonly gate: Pick<UpgradeGate, "require">;
	readonly ownership: Pick<Ownership, "change" | "find" | "resource">;
	/** Returns a sensor's record, also if the registry has evicted it. */
	readonly recall: (sensorId: string) => Promise<SensorRecord | undefined>;
	readonly store: LinkStore;
	readonly views: LinkAccessContext["views"] & { readonly store: Pick<ViewStore, "replace"> };
	/** Resolves when this node's viewers follow the stored links. */
	readonly changed: () => Promise<void>;
}

/** A link as the API shows it to its creator. */
export interface ListedLink extends Pick<LinkRow, "created_at" | "expires_at" | "id" | "last_opened_at"> {
	readonly view_id: string;
	readonly view_name: string;
	readonly lanes: LinkLane[];
}

/** Creates, lists and changes live links. The caller checks that the view is the user's. */
export class LiveLinks {
	readonly #context: LiveLinksContext;

	constructor(context: LiveLinksContext) {
		this.#context = context;
	}

	/** Returns a user's links, or those of one view. */
	async of(ownerId: string, viewId?: string): Promise<ListedLink[]> {
		const listed: ListedLink[] = [];
		for (const link of await this.#context.store.of(ownerId, viewId)) {
			const { created_at, expires_at, id, last_opened_at, name: view_name, view_id } = link;
			const lanes = await this.lanesOf(link);
			listed.push({ id, view_id, view_name, lanes, created_at, expires_at, last_opened_at });
		}
		return listed;
	}

	/** Returns what a link shows, or what a new link of a view would show. */
	async lanesOf(link: ViewOfLink): Promise<LinkLane[]> {
		const access = new LinkAccess(this.#context, link);
		const lanes: LinkLane[] = [];
		for (const lane of access.lanes) {
			const state = access.stateOf(lane);
			const signals = signalIdsOf(lane);
			const inputs = state === "left_out" ? [] : signals.flatMap((signal) => access.inputsOf(signal));
			const [own, read] = [signals, inputs].map((ids) =>
				ids.map(({ attributeId, sensorId }) => ({ sensor_id: sensorId, attribute_id: attributeId })),
			);
			lanes.push({
				state,
				title: lane.title ?? null,
				signals: own!,
				inputs: read!,
				computed: lane.filter !== undefined || signals.some((signal) => access.formulaOf(signal)),
				look_back_ms: state === "left_out" ? 0 : await this.#lookBackMs(access, lane),
			});
		}
		return lanes;
	}

	/** @throws SensoctoError `validation_failed`, `too_many_links`, and that of the upgrade gate */
	async create(view: ViewRow, lifetimeS: number | null): Promise<ListedLink & { key: string }> {
		const { gate, store } = this.#context;
		const { definition, owner_id } = view;
		// A node of the previous release would not suspend the link when sharing stops.
		gate.require("live links");
		checkRange(definition);
		const access = new LinkAccess(this.#context, { definition, owner_id });
		if (access.linkableIds.length === 0)
			throw new SensoctoError("validation_failed", {
				received: phrase`a live link shows only your own signals, and the view has none`,
			});
		const { id, key } = await store.add(view, access.fingerprints, lifetimeS);
		try {
			await this.#grant(id, access.linkableIds, false);
		} catch (error) {
			await store.remove(view.id, id);
			throw error;
		}
		return { ...(await this.#listed(view, id)), key };
	}

	/** Makes a link show all lanes that its creator may show. It never shows the time of a stop. @throws SensoctoError `link_not_found` */
	async resume(view: ViewRow, id: string): Promise<ListedLink> {
		const { changed, store } = this.#context;
		await this.#listed(view, id);
		const access = new LinkAccess(this.#context, { definition: view.definition, owner_id: view.owner_id });
		await this.#grant(id, access.linkableIds, true);
		await store.update(id, access.fingerprints);
		await changed();
		return this.#listed(view, id);
	}

	/** @throws SensoctoError `link_not_found` */
	async revoke(viewId: string, id: string): Promise<void> {
		const { changed, store } = this.#context;
		if (!(await store.remove(viewId, id))) throw new SensoctoError("link_not_found", { id });
		await changed();
	}

	/**
	 * Replaces a view, which changes what its links show.
	 *
	 * @param mayShowMore Whether the creator has agreed that the links show more.
	 * @throws SensoctoError `link_shows_more`, and those of `ViewStore.replace`
	 */
	async replaceView(before: ViewRow, view: NewView, mayShowMore: boolean): Promise<ViewRow> {
		const { changed, store, views } = this.#context;
		const { id, owner_id } = before;
		const [was, is] = [before.definition, view].map(
			(definition) => new LinkAccess(this.#context, { definition, owner_id }),
		) as [LinkAccess, LinkAccess];
		const added = <Item>(now: Item[], earlier: Item[]): Item[] =>
			now.filter((each) => !earlier.includes(each));
		let links: LinkRow[] = [];
		const row = await views.store.replace(id, view, async (db) => {
			links = await store.of(owner_id, id, db);
			if (links.length === 0) return;
			checkRange(view);
			if (!mayShowMore && showsMore({ ...before.definition, lanes: [...was.lanes] }, view))
				throw new SensoctoError("link_shows_more");
			for (const link of links) {
				const kept = link.formulas.filter((each) => is.fingerprints.includes(each));
				await store.update(link.id, [...kept, ...added(is.fingerprints, was.fingerprints)], db);
			}
		});
		for (const link of links) await this.#grant(link.id, added(is.linkableIds, was.sensorIds), false);
		if (links.length > 0) await changed();
		return row;
	}

	async #listed({ id: viewId, owner_id }: ViewRow, id: string): Promise<ListedLink> {
		const link = (await this.of(owner_id, viewId)).find((each) => each.id === id);
		if (link === undefined) throw new SensoctoError("link_not_found", { id });
		return link;
	}

	async #grant(id: string, sensorIds: readonly string[], resumes: boolean): Promise<void> {
		const { ownership, recall } = this.#context;
		for (const sensorId of sensorIds)
			if (await recall(sensorId)) await ownership.change(sensorId, { link: { id, resumes } });
	}

	/** A filter of a formula looks back from the start of the formula's own look-back. */
	async #lookBackMs(access: LinkAccess, lane: ViewLane): Promise<number> {
		const { attention, recall } = this.#context;
		let longestMs = 0;
		for (const signal of signalIdsOf(lane)) {
			const formula = access.formulaOf(signal);
			const ofInputs = formula?.inputs.map(({ name }) => compile(formula).lookBackMs(name)) ?? [];
			const record = lane.filter === undefined ? undefined : await recall(signal.sensorId);
			const attributes = record ? summarise(record, attention).attributes : [];
			const intervalMs = attributes.find((each) => each.attribute_id === signal.attributeId)?.interval_ms;
			const ofFilter = intervalMs ? filterLookBackMs(lane.filter!, intervalMs) : 0;
			longestMs = Math.max(longestMs, Math.max(0, ...ofInputs) + ofFilter);
		}
		return Math.ceil(longestMs);
	}
}

/** Estimates the look-back from a signal's usual interval, which needs no read. */
function filterLookBackMs(expression: string, intervalMs: number): number {
	try {
		const input = { name: "x", rateHz: 1_000 / intervalMs, maxGapS: (3 * intervalMs) / 1_000 };
		return new Formula(expression, [input]).lookBackMs("x");
	} catch {
		// An invalid filter has no results.
		return 0;
	}
}

/** The window limits what a link reads, so the server must know it. */
function checkRange({ time, window_ms }: Pick<NewView, "time" | "window_ms">): void {
	if (window_ms === null)
		throw new SensoctoError("validation_failed", {
			received: phrase`a view with a live link needs a window`,
		});
	if (time === "aligned")
		throw new SensoctoError("validation_failed", {
			received: phrase`a live link cannot show recordings whose starts are aligned`,
		});
}
