import {
	type AttributeSummary,
	FULL_WIDTH,
	LIMITS,
	type LinkedView,
	type SensorSummary,
	type SignalId,
	typeOfAttribute,
	type ViewLane,
} from "@sensocto/protocol";
import type { FormulasPart } from "../../domain/formulas/part.ts";
import type { SavedFormula } from "../../domain/formulas/saved-formula.ts";
import { presentOffsets } from "../../domain/reading/clock/present-offsets.ts";
import type { Registry } from "../../domain/sensor-index/registry.ts";
import type { SensorRecord } from "../../domain/sensor-index/sensor-record.ts";
import { getOrInsert } from "../../infrastructure/get-or-insert.ts";
import { accessTo } from "../../policy/changes.ts";
import type { Identity } from "../../policy/identity.ts";
import { LinkAccess, type LinkAccessContext, signalIdsOf } from "./link-access.ts";
import type { LinkRow } from "./link-store.ts";
import { showsComponent } from "./shows-more.ts";
import type { TrackShape } from "./track-points.ts";

/** Dependencies of {@link planLink}. */
export interface LinkPlanContext extends LinkAccessContext {
	readonly formulas: Pick<FormulasPart, "statuses" | "store">;
	readonly registry: Pick<Registry<SensorRecord>, "lookup">;
}

/** Returns a signal's description, if it exists. */
export type SourceOf = (signal: SignalId) => readonly [SensorSummary, AttributeSummary] | undefined;

/** One signal as one or more lanes of a link show it. */
export interface TrackPlan extends TrackShape {
	readonly who: Identity;
	readonly owner: string;
	readonly windowMs: number;
	/** The end of a fixed range. */
	readonly at: number | undefined;
	readonly signal: SignalId;
	/** The ids under which the link's holder gets it. */
	readonly alias: { readonly sensor_id: string; readonly attribute_id: string };
	readonly lanes: readonly ViewLane[];
	/** Whether the page shows the names of the signal and its sensor, instead of only the titles of its lanes. */
	readonly isNamed: boolean;
	readonly filter: string | undefined;
	readonly formula: SavedFormula | undefined;
	/** The components of which a lane shows the spectrogram. */
	readonly spectrograms: readonly { readonly component: number; readonly maxHz: number }[];
	readonly hasLabels: boolean;
	readonly maxPoints: number;
}

/** The lanes and tracks of a link at one moment. */
export interface LinkPlan {
	readonly access: LinkAccess;
	readonly view: LinkedView;
	readonly tracks: readonly TrackPlan[];
	/** Equal for two plans whose tracks have the same points. */
	readonly revision: string;
}

/** The stored points of a lane that fills a row, of any lane at least, and of all tracks together. */
const POINTS = { full: 2_000, min: 200, all: 50_000 } as const;

/** Live samples are never reduced to longer intervals, so that a viewer can still tell when one is overdue. In ms. */
const MAX_BUCKET_MS = 100;

/** A track, and the lanes in which it appears, each with its position there. */
interface Draft extends Pick<TrackPlan, "alias" | "filter" | "signal"> {
	readonly uses: [lane: ViewLane, position: number][];
}

/** Decides which lanes a link shows, under which ids, and with how many points. */
export function planLink(context: LinkPlanContext, link: LinkRow, sourceOf: SourceOf): LinkPlan {
	const { definition, name, owner_id: owner } = link;
	const [{ at }, windowMs] = [definition, definition.window_ms!];
	const access = new LinkAccess(context, link);
	const states = access.lanes.map((lane) => access.stateOf(lane));
	const shown = access.lanes.filter(
		(lane, index) => states[index] === "shown" && signalIdsOf(lane).every((signal) => sourceOf(signal)),
	);
	const { drafts, lanes } = withAliases(shown.map((lane) => withoutControl(lane, sourceOf)));
	const tracks = drafts.map(({ uses, ...draft }): TrackPlan => {
		const ofLink = { at, owner, windowMs, who: access.who, formula: access.formulaOf(draft.signal) };
		const share = POINTS.all / drafts.length;
		return { ...draft, ...ofLink, ...shapeOf(uses, sourceOf(draft.signal)![1], windowMs, share) };
	});
	const view: LinkedView = {
		name,
		window_ms: windowMs,
		...(at !== undefined && { at }),
		lanes,
		tracks: tracks.map(({ alias, filter, isNamed, signal }) => ({
			...alias,
			...(filter !== undefined && { filter_of: isNamed ? signal.attributeId : "" }),
		})),
		suspended: states.filter((state) => state !== "left_out").length - lanes.length,
	};
	return { access, view, tracks, revision: revisionOf(context, { access, view, tracks }, sourceOf) };
}

/** A link has no controls, so it shows the state of one as a value. A button has no state, and shows its presses. */
function withoutControl(lane: ViewLane, sourceOf: SourceOf): ViewLane {
	const [signal, ...others] = signalIdsOf(lane);
	const { control } = sourceOf(signal!)![1];
	if (control === undefined || (lane.show ?? lane.filter) !== undefined || others.length > 0) return lane;
	return { ...lane, show: control.kind === "button" ? "events" : "value" };
}

/** Gives each signal one track for each of its filters, and replaces the ids of the sensors with their positions. */
function withAliases(shown: readonly ViewLane[]): { drafts: Draft[]; lanes: ViewLane[] } {
	const sensors = new Map<string, string>();
	const drafts = new Map<string, Draft>();
	const lanes = shown.map((lane): ViewLane => {
		const { filter, overlays: _, ...settings } = lane;
		const [own, ...overlays] = signalIdsOf(lane).map((signal, position) => {
			const draft = getOrInsert(drafts, JSON.stringify([signal, filter]), (): Draft => {
				const sensor_id = getOrInsert(sensors, signal.sensorId, () => String(sensors.size + 1));
				const attribute_id = filter === undefined ? signal.attributeId : `filtered-${drafts.size + 1}`;
				return { alias: { sensor_id, attribute_id }, filter, signal, uses: [] };
			});
			draft.uses.push([lane, position]);
			return draft.alias;
		});
		return { ...settings, ...own!, ...(overlays.length > 0 && { overlays }) };
	});
	return { drafts: [...drafts.values()], lanes };
}

/** Returns what a track needs for all of its lanes, with at most `share` stored points. */
function shapeOf(
	uses: Draft["uses"],
	attribute: AttributeSummary,
	windowMs: number,
	share: number,
): TrackShape & Pick<TrackPlan, "hasLabels" | "isNamed" | "lanes" | "maxPoints" | "spectrograms"> {
	const { delivery, fields, shape } = typeOfAttribute(attribute);
	const lanes = uses.map(([lane]) => lane);
	const isStructured = shape === "structured";
	const hasStates = isStructured || delivery === "event" || fields[0]!.states !== undefined;
	const hasLabels = hasStates || lanes.some(({ show }) => show === "events" || show === "states");
	const wanted = hasLabels ? POINTS.full : Math.max(...lanes.map(pointsOf));
	const maxPoints = Math.floor(Math.max(POINTS.min, Math.min(wanted, share)));
	const isShown = fields.map((_, index) => uses.some((use) => showsComponent(...use, index)));
	const spectrograms = (isStructured ? [] : fields).flatMap((_, component) => {
		const own = lanes.filter((lane) => lane.show === "spectrogram" && showsComponent(lane, 0, component));
		return own.length === 0
			? []
			: { component, maxHz: Math.max(...own.map(({ max_hz = Infinity }) => max_hz)) };
	});
	return {
		hasLabels,
		isStructured,
		lanes,
		maxPoints,
		spectrograms,
		isShown: isStructured ? [true] : isShown,
		isNamed: lanes.some(({ overlays, title }) => title === undefined || Boolean(overlays?.length)),
		bucketMs: hasLabels ? 0 : Math.min(MAX_BUCKET_MS, (2 * windowMs) / maxPoints),
	};
}

function pointsOf({ show, width = FULL_WIDTH }: ViewLane): number {
	// The extremes of two signals have different times, so they give no pairs.
	if (show === "xy") return LIMITS.historyPoints;
	return show === "value" || show === "gauge" || show === "bar" ? 0 : (POINTS.full * width) / FULL_WIDTH;
}

function revisionOf(
	{ formulas, ownership, registry }: LinkPlanContext,
	{ access, tracks, view }: Omit<LinkPlan, "revision">,
	sourceOf: SourceOf,
): string {
	const ofSensors = access.linkableIds.map((id) => [
		accessTo(access.who, ownership.resource(id)),
		Math.round(presentOffsets(registry.lookup(id)).appliedMs / 1_000),
	]);
	const ofTracks = tracks.map(({ filter, formula, signal }) => {
		const { attribute_type, unit } = sourceOf(signal)![1];
		const ofFormula = formula && [formula.expression, formula.inputs, formulas.statuses.of(formula)];
		return [signal, filter, attribute_type, unit, ofFormula];
	});
	return JSON.stringify([view, ofSensors, ofTracks]);
}
