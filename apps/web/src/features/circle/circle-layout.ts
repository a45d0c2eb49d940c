/** A place in the circle, in px from its centre. */
export interface Seat {
	readonly x: number;
	readonly y: number;
}

/** The geometry of the circle. Sizes are in px. */
export interface CircleLayout {
	/** The first seat is at the bottom, and the others follow clockwise. */
	readonly seats: readonly Seat[];
	/** Diameter of a person's ring with full lungs. */
	readonly ring: number;
	/** Diameter of the pacer with full lungs. */
	readonly pacer: number;
	/** Radii of the ellipse on which the people sit. */
	readonly orbit: Seat;
	/** Where there is space for the names. */
	readonly names: "below" | "outside" | "none";
	readonly nameWidth: number;
}

const MAX_RING = 104;
const MAX_PACER = 380;
/** Space between two rings, and between a ring and the pacer. */
const GAP = 4;
/** Height of a name with its distance from the ring, and the width that a short name needs. */
const NAME = { height: 20, width: 76 };
/** Number of points with which the length of the ellipse is measured. */
const STEPS = 360;

/** Returns points at equal distances along an ellipse, and that distance. */
function alongEllipse(count: number, radii: Seat): { seats: Seat[]; spacing: number } {
	const points = Array.from({ length: STEPS + 1 }, (_, step) => {
		const angle = (2 * Math.PI * step) / STEPS;
		return { x: -radii.x * Math.sin(angle), y: radii.y * Math.cos(angle) };
	});
	const lengths = [0];
	for (let step = 1; step <= STEPS; step++)
		lengths.push(lengths[step - 1]! + distance(points[step]!, points[step - 1]!));
	const spacing = lengths[STEPS]! / count;
	const seats = Array.from({ length: count }, (_, index) => {
		const step = lengths.findIndex((length) => length >= index * spacing - 1e-6);
		return points[step]!;
	});
	return { seats, spacing };
}

const distance = (a: Seat, b: Seat): number => Math.hypot(a.x - b.x, a.y - b.y);

/** Seats people in a box, with the largest rings that keep a distance of `gap`. */
function fit(count: number, width: number, height: number, gap: number) {
	// A large group uses more of the longer side.
	const stretch = count > 12 ? 1.45 : 1.12;
	const seat = (ring: number) => {
		const x = Math.max(0, width - ring) / 2;
		const y = Math.max(0, height - ring) / 2;
		const orbit = { x: Math.min(x, y * stretch), y: Math.min(y, x * stretch) };
		return { ring, orbit, ...alongEllipse(count, orbit) };
	};
	const largest = Math.min(MAX_RING, 0.2 * Math.min(width, height));
	return seat(Math.max(0, Math.min(largest, 0.94 * seat(largest).spacing - gap)));
}

/** Arranges people around the pacer in a box. A single person's ring surrounds the pacer. */
export function circleLayout(count: number, width: number, height: number): CircleLayout {
	if (count <= 1) {
		const ring = Math.max(0, Math.min(MAX_PACER + 40, width - 16, height - 16));
		const centre = { x: 0, y: 0 };
		return { seats: [centre], ring, pacer: 0.9 * ring, orbit: centre, names: "none", nameWidth: 0 };
	}
	const finish = (
		{ orbit, ring, seats, spacing }: ReturnType<typeof fit>,
		names: CircleLayout["names"],
	): CircleLayout => {
		const margin = names === "outside" ? 3 * GAP : NAME.height;
		const free = 2 * (Math.min(orbit.x, orbit.y) - margin) - ring;
		const pacer = Math.max(0, Math.min(MAX_PACER, free));
		const beside = width - 2 * orbit.x;
		const nameWidth = Math.min(120, spacing - GAP, names === "below" ? beside : Number.POSITIVE_INFINITY);
		return { seats, ring, pacer, orbit, names, nameWidth };
	};
	const below = fit(count, width - NAME.height, height - 2 * NAME.height, NAME.height + GAP);
	if (below.spacing >= NAME.width + 12) return finish(below, "below");
	const outside = fit(count, width - 2 * NAME.width, height - 2 * NAME.height, GAP);
	if (outside.spacing >= 54) return finish(outside, "outside");
	return finish(fit(count, width - GAP, height - GAP, GAP), "none");
}
