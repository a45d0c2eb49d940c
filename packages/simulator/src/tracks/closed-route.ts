import { partitionPoint } from "@sensocto/protocol";
import { uniformAt } from "../random/hash.ts";

/** A point on a route, in metres from the route's centre, with the route's direction as a unit vector. */
export interface RoutePoint {
	east: number;
	north: number;
	directionEast: number;
	directionNorth: number;
}

const TAU = 2 * Math.PI;
const STEPS = 4_096;
const LOBES = [2, 3, 4, 5] as const;

/**
 * A smooth closed route around a centre, parameterised by distance.
 *
 * The polar form is r(θ) = R·(1 + Σ aₖ cos(kθ + φₖ)) with small aₖ, so the route bends gently and never crosses
 * itself.
 */
export class ClosedRoute {
	/** Length of one lap, m. */
	readonly lengthM: number;
	readonly #radiusM: number;
	readonly #heights: readonly number[];
	readonly #phases: readonly number[];
	readonly #distances = new Float64Array(STEPS + 1);

	constructor(seed: number, radiusM: number) {
		this.#radiusM = radiusM;
		this.#heights = LOBES.map((k) => (0.3 * (0.4 + 0.6 * uniformAt(seed, k))) / (k * k));
		this.#phases = LOBES.map((k) => TAU * uniformAt(seed, 100 + k));
		for (let i = 1; i <= STEPS; i++) {
			const from = this.#pointAt((TAU * (i - 1)) / STEPS);
			const to = this.#pointAt((TAU * i) / STEPS);
			this.#distances[i] = this.#distances[i - 1]! + Math.hypot(to.east - from.east, to.north - from.north);
		}
		this.lengthM = this.#distances[STEPS]!;
	}

	/** Returns the point at a distance along the route. Distances beyond one lap wrap around. */
	at(distanceM: number): RoutePoint {
		const along = ((distanceM % this.lengthM) + this.lengthM) % this.lengthM;
		const high = partitionPoint(STEPS, (index) => this.#distances[index]! <= along, 1);
		const low = high - 1;
		const part = (along - this.#distances[low]!) / (this.#distances[high]! - this.#distances[low]!);
		return this.#pointAt((TAU * (low + part)) / STEPS);
	}

	#pointAt(angle: number): RoutePoint {
		let reach = 1;
		let change = 0;
		LOBES.forEach((k, i) => {
			const at = k * angle + this.#phases[i]!;
			reach += this.#heights[i]! * Math.cos(at);
			change -= k * this.#heights[i]! * Math.sin(at);
		});
		const [sin, cos] = [Math.sin(angle), Math.cos(angle)];
		const east = change * cos - reach * sin;
		const north = change * sin + reach * cos;
		const norm = Math.hypot(east, north);
		return {
			east: this.#radiusM * reach * cos,
			north: this.#radiusM * reach * sin,
			directionEast: east / norm,
			directionNorth: north / norm,
		};
	}
}
