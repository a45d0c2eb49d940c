import * as L from "leaflet";
import { color } from "../../stores/account/theme.svelte.ts";
import type { Reader } from "../../text/reader.ts";
import { type BasemapDetail, countries, FINE_ZOOM } from "./basemap.ts";
import { type GridInfo, gridInfo, paintGrid } from "./grid-painter.ts";
import type { MapTrack } from "./map-track.ts";
import { OverlayLayer } from "./overlay-layer.ts";
import { paintNames, paintTrack } from "./track-painter.ts";

/** Event callbacks of a TrackMap. */
export interface TrackMapOptions {
	/** Called when the user clicks a track's newest position. */
	readonly onChoose?: (id: string) => void;
	/** Called when the user drags the map. The caller should then stop following the selected track. */
	readonly onMoved?: () => void;
	/** Called when the borders fail to load. Tracks and grid are still drawn. */
	readonly onBasemapError: (error: unknown) => void;
}

/** Maximum distance between a click and a position for the click to select it. */
const HIT_RADIUS_PX = 22;

/** Zoom level for a single position: a few hundred metres across. */
const PLACE_ZOOM = 17;

/** Many tile servers end at this level, so closer views enlarge its tiles. */
const MAX_TILE_ZOOM = 18;

/**
 * A track map. Draws vector country borders, a grid in metres or degrees, trails and positions.
 *
 * The map makes no third-party requests unless {@link showTiles} is called.
 */
export class TrackMap {
	readonly #map: L.Map;
	readonly #options: TrackMapOptions;
	readonly #overlay: OverlayLayer;
	readonly #renderer = L.canvas({ padding: 0.5 });
	readonly #land = L.polygon([], { renderer: this.#renderer, interactive: false, stroke: false });
	readonly #borders = L.polyline([], { renderer: this.#renderer, interactive: false });
	#scale: L.Control.Scale | undefined;
	#touched = false;
	#fittedPoints = 0;
	#detail: BasemapDetail | undefined;
	#tracks: readonly MapTrack[] = [];
	#brightFromMs = 0;
	#chosen: string | undefined;

	constructor(host: HTMLElement, options: TrackMapOptions) {
		this.#options = options;
		this.#map = L.map(host, {
			center: [25, 10],
			zoom: 2,
			minZoom: 1,
			maxZoom: 20,
			zoomSnap: 0.5,
			zoomControl: false,
			attributionControl: false,
			zoomAnimation: false,
			fadeAnimation: false,
			inertia: !matchMedia("(prefers-reduced-motion: reduce)").matches,
			worldCopyJump: true,
		});
		this.#land.addTo(this.#map);
		this.#borders.addTo(this.#map);
		this.#overlay = new OverlayLayer((context, map, size) => this.#paint(context, map, size));
		this.#overlay.addTo(this.#map);
		this.#map.on("click", (event) => this.#press(event.containerPoint));
		this.#map.on("dragstart", () => {
			this.#touched = true;
			this.#options.onMoved?.();
		});
		this.#map.on("zoomend", () => void this.#refine());
		this.restyle();
		void this.#refine();
	}

	/** Covers the land and borders with raster tiles. They remain visible where a tile fails to load. */
	showTiles(url: string): void {
		L.tileLayer(url, { maxNativeZoom: MAX_TILE_ZOOM, maxZoom: this.#map.getMaxZoom() }).addTo(this.#map);
	}

	/** Sets the tracks. Positions older than `brightFromMs` (epoch ms) are drawn faded. */
	show(tracks: readonly MapTrack[], brightFromMs: number, chosen: string | undefined): void {
		this.#tracks = tracks;
		this.#brightFromMs = brightFromMs;
		this.#chosen = chosen;
		this.#overlay.redraw();
	}

	/** Pans and zooms so that the tracks fill the map. Returns false if they have no positions. */
	fit(tracks: readonly MapTrack[] = this.#tracks): boolean {
		const points = tracks.flatMap((track) => track.parts.flat());
		if (points.length === 0) return false;
		const bounds = L.latLngBounds(points.map((point): [number, number] => [point.latitude, point.longitude]));
		this.#map.fitBounds(bounds, {
			paddingTopLeft: [48, 48],
			// Leave space for the buttons and the caption.
			paddingBottomRight: [84, 56],
			maxZoom: PLACE_ZOOM,
			animate: false,
		});
		return true;
	}

	/**
	 * Refits the map when the trails have grown or left the view, unless the user has moved the map. This is needed
	 * because history arrives after the first live positions.
	 */
	autoFit(): void {
		if (this.#touched) return;
		const points = this.#tracks.reduce((sum, track) => sum + track.parts.flat().length, 0);
		const inner = this.#map.getBounds().pad(-0.05);
		const left = this.#tracks.some(({ last }) => last && !inner.contains([last.latitude, last.longitude]));
		if (points === 0 || (!left && points < 2 * this.#fittedPoints)) return;
		this.#fittedPoints = points;
		this.fit();
	}

	/** Centres the map on a track's newest position. */
	centre(track: MapTrack): void {
		if (track.last) this.#map.panTo([track.last.latitude, track.last.longitude], { animate: false });
	}

	/** Zooms in (positive) or out (negative) by a number of levels. */
	zoom(levels: number): void {
		this.#touched = true;
		this.#map.setZoom(this.#map.getZoom() + levels);
	}

	/** The grid on screen. */
	get grid(): GridInfo {
		return gridInfo(this.#map, this.#anchor?.first);
	}

	/** Applies the current theme's colours. */
	restyle(): void {
		this.#land.setStyle({ fillColor: color("--land"), fillOpacity: 1 });
		this.#borders.setStyle({ color: color("--stale"), opacity: 0.6, weight: 1 });
		this.#overlay.redraw();
	}

	/** Shows the scale bar in metric or US units. */
	measureIn(system: Reader["system"]): void {
		this.#scale?.remove();
		const units = { metric: system === "metric", imperial: system === "us" };
		this.#scale = L.control.scale({ ...units, maxWidth: 120 }).addTo(this.#map);
	}

	/** Adapts the map to the current size of its host element. */
	resize(): void {
		this.#map.invalidateSize({ animate: false, pan: false });
	}

	/** Removes the map and releases its resources. */
	destroy(): void {
		this.#map.remove();
	}

	/** The track whose start is the grid's origin: the selected track, or else the first one with a position. */
	get #anchor(): MapTrack | undefined {
		return (
			this.#tracks.find((track) => track.id === this.#chosen && track.first) ??
			this.#tracks.find((track) => track.first)
		);
	}

	async #refine(): Promise<void> {
		const wanted: BasemapDetail = this.#map.getZoom() >= FINE_ZOOM ? "fine" : "coarse";
		if (this.#detail === wanted) return;
		this.#detail = wanted;
		try {
			const { land, borders } = await countries(wanted);
			if (this.#detail !== wanted) return;
			this.#land.setLatLngs(land);
			this.#borders.setLatLngs(borders);
		} catch (error) {
			this.#detail = undefined;
			this.#options.onBasemapError(error);
		}
	}

	#paint(context: CanvasRenderingContext2D, map: L.Map, size: L.Point): void {
		const grid = { line: color("--stale"), text: color("--text-1") };
		const chosen = this.#tracks.find((track) => track.id === this.#chosen);
		const anchor = this.#anchor?.first;
		paintGrid(context, map, size, anchor, chosen?.last, grid);
		const colors = {
			of: color,
			ink: color("--series-ink"),
			halo: color("--surface-1"),
			text: color("--text-0"),
		};
		for (const track of this.#tracks) {
			paintTrack(context, map, track, this.#brightFromMs, track.id === this.#chosen, colors);
		}
		paintNames(context, map, chosen ? [chosen, ...this.#tracks] : this.#tracks, colors);
	}

	#press(at: L.Point): void {
		let best: { id: string; reach: number } | undefined;
		for (const { id, last } of this.#tracks) {
			if (!last) continue;
			const reach = this.#map.latLngToContainerPoint([last.latitude, last.longitude]).distanceTo(at);
			if (reach <= HIT_RADIUS_PX && (!best || reach < best.reach)) best = { id, reach };
		}
		if (best) this.#options.onChoose?.(best.id);
	}
}
