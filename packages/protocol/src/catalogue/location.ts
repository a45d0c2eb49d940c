import type { AttributeType } from "./attribute-type.ts";
import { scalar, vector } from "./define.ts";

/** Types for position and ground movement. */
export const LOCATION: readonly AttributeType[] = [
	vector(
		"geolocation",
		"Position",
		null,
		[
			{ name: "latitude", unit: "°", digits: 5, keys: ["lat"], limit: 90 },
			// Some devices count longitudes from 0 to 360.
			{ name: "longitude", unit: "°", digits: 5, keys: ["lon", "lng", "long"], limit: 360 },
			{ name: "accuracy", unit: "m", digits: 0, unknown: [-1] },
			{ name: "altitude", unit: "m", digits: 0, keys: ["alt", "ele"] },
			{ name: "speed", unit: "m/s", digits: 1, unknown: [-1] },
			{ name: "heading", unit: "°", digits: 0, keys: ["course"], unknown: [-1] },
			{ name: "status", states: ["acquiring", "low_accuracy", "high_accuracy"] },
		],
		{
			intervalMs: 1000,
			tile: "map",
			lens: "location",
			precision: 64,
			aliases: ["location", "gps", "position"],
		},
	),
	scalar("altitude", "Altitude", "m", {
		keys: ["altitude"],
		digits: 0,
		plausible: [-500, 20_000],
		precision: 64,
		intervalMs: 1000,
		aliases: ["elevation"],
	}),
	scalar("speed", "Speed", "m/s", {
		keys: ["speed"],
		unknown: [-1],
		plausible: [0, 400],
		display: [0, 20],
		intervalMs: 1000,
	}),
];
