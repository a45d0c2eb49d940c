import type { Lane } from "@sensocto/protocol";
import { roundStep } from "../../../charts/chart-scale.ts";
import { likenessOf } from "../filter/filter-targets.ts";
import type { ShownView } from "../view/shown-view.svelte.ts";
import { withSpans } from "../view/view.ts";

/** Changes the value axes of lanes, starting from the scales with which they are drawn. */
export class LaneScales {
	readonly #view: ShownView;
	/** The height of the axis with which each lane was last drawn, in the stored unit, by the key of its first signal. */
	readonly drawn = new Map<string, number>();

	constructor(view: ShownView) {
		this.#view = view;
	}

	/** The keys of the lanes of lines on a linear axis, grouped by kind, unit, rate and filter. */
	get likeLanes(): string[][] {
		const signals = this.#view.lanes.flatMap(({ isLog, signals: [first] }: Lane) =>
			isLog ? [] : (this.#view.signals.get(first!) ?? []),
		);
		const lines = signals.filter(({ groups, kind }) => groups.length > 0 && kind === null);
		const groups = Map.groupBy(lines, (signal) => JSON.stringify([likenessOf(signal), signal.filter]));
		return [...groups.values()].map((group) => group.map(({ key }) => key));
	}

	/** Gives like lanes the median of their scales. One noisy channel then does not flatten the others. */
	equalise(): void {
		const spans = this.likeLanes.flatMap((keys) => {
			const drawn = keys.flatMap((key) => this.drawn.get(key) ?? []).sort((a, b) => a - b);
			const median = drawn[drawn.length >> 1];
			return keys.length < 2 || median === undefined
				? []
				: keys.map((key) => [key, roundStep(median)] as const);
		});
		this.#view.change((lanes) => withSpans(lanes, new Map(spans)));
	}

	/** Multiplies the span of a lane. The like lanes that had the same span follow it. */
	scale(key: string, factor: number): void {
		const spanOf = (each: string): number | null =>
			this.#view.lanes.find(({ signals }) => signals[0] === each)?.span ?? null;
		const own = spanOf(key);
		const span = own ?? this.drawn.get(key);
		if (span === undefined) return;
		const like = this.likeLanes.find((keys) => keys.includes(key)) ?? [];
		const keys = own === null ? [key] : [key, ...like.filter((each) => spanOf(each) === own)];
		this.#view.change((lanes) => withSpans(lanes, new Map(keys.map((each) => [each, span * factor]))));
	}
}
