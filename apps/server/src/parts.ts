import type { Searchable } from "./domain/search/searchable.ts";
import type { Channels, Part } from "./part.ts";
import type { Resource } from "./policy/resources.ts";
import type { AdminResources } from "./resource.ts";
import type { JoinHandler } from "./web/socket/channels/channel.ts";

/** Prevents a part's own interface from using the keys of {@link Part}. */
type Own = { readonly [Name in keyof Part]?: never };

/**
 * The parts of one application.
 *
 * Invariants:
 * 1. Every created part is placed in a layer. Otherwise the application does not start, because the part would have no
 *    effect.
 * 2. At most one part handles the channels of each kind.
 */
export class Parts {
	readonly #created = new Set<Part>();
	#placed: readonly Part[] = [];
	#channels: Channels = {};

	/** Every part, in the order of the layers; complete by the time the first worker starts. */
	get all(): readonly Part[] {
		return this.#placed;
	}

	/** The join handler for each kind of channel. Complete at the same time as {@link all}. */
	get channels(): Channels {
		return this.#channels;
	}

	/** The admin resources of all parts. Complete at the same time as {@link all}. */
	get resources(): AdminResources {
		return Object.assign({}, ...this.#placed.map(({ resources }) => resources));
	}

	/** The search sources of all parts. Complete at the same time as {@link all}. */
	get searchables(): readonly Searchable[] {
		return this.#placed.flatMap(({ searchables = [] }) => searchables);
	}

	/** Looks up the resource (such as a sensor or room) that a permission check refers to. */
	resource(kind: Resource["kind"], id: string): Resource {
		for (const { resourceLookups } of this.#placed) {
			const find = resourceLookups?.[kind];
			if (find !== undefined) return find(id);
		}
		throw new Error(`No part provides a lookup for resources of the kind "${kind}".`);
	}

	/**
	 * Creates a part (a feature module) from its contributions to the application and the interface that it offers to
	 * dependent parts.
	 */
	make(contributions: Part): Part;
	make<Interface extends object & Own>(contributions: Part, own: Interface): Interface & Part;
	make(contributions: Part, own = {}): Part {
		const part = { ...own, ...contributions };
		this.#created.add(part);
		return part;
	}

	/**
	 * Registers the parts of all layers.
	 * @throws Error if a created part is missing, or if two parts handle the same kind of channel
	 */
	place(parts: readonly Part[]): void {
		const forgotten = [...this.#created].filter((part) => !parts.includes(part));
		if (forgotten.length > 0)
			throw new Error(
				`Every part must be listed in a layer of application.ts, or it does not run. Missing: the part with ${forgotten.map(describe).join("; the part with ")}.`,
			);
		const channels = new Map<string, JoinHandler>();
		for (const part of parts) {
			for (const [kind, join] of Object.entries(part.channels ?? {})) {
				if (channels.has(kind))
					throw new Error(`Two parts open channels of the kind "${kind}"; only one is allowed.`);
				channels.set(kind, join);
			}
		}
		this.#placed = parts;
		this.#channels = Object.fromEntries(channels);
	}
}

/** Describes a part for an error message. */
function describe({ channels, workers, ...others }: Part): string {
	const names = [
		...(workers ?? []).map(({ id }) => `the worker ${id}`),
		...Object.keys(channels ?? {}).map((kind) => `the channels ${kind}`),
		...Object.keys(others),
	];
	return names.join(", ") || "nothing";
}
