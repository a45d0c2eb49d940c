import { BATTERY, type Family, type VendorRecipe } from "./family.ts";

const LOCATION: VendorRecipe = {
	when: { _type: ["location"] },
	time: { first_of: ["tst"] },
	skip: "_type _id t tid tst topic created_at conn m bs SSID BSSID inrids",
	columns: {
		batt: BATTERY,
		vel: { type: "speed", unit: "km/h" },
		alt: { type: "altitude", unit: "m" },
		cog: { type: "heading", unit: "°" },
		p: { type: "pressure", unit: "kPa" },
		vac: { unit: "m" },
	},
};

/** These messages contain coordinates too, but not those of the phone. */
const OTHER: VendorRecipe = {
	when: {
		_type: ["waypoint", "waypoints", "transition", "card", "lwt", "status", "configuration", "encrypted"],
	},
	only: "!**",
};

/** The OwnTracks app. */
export const OWNTRACKS: Family = {
	recipes: [LOCATION, OTHER],
	topics: [
		{ pattern: /^(?<sensor>owntracks\/[^/]+\/[^/]+)$/, kind: "status" },
		{ pattern: /^(?<sensor>owntracks\/[^/]+\/[^/]+)$/, vendor: OTHER },
	],
	examples: [
		{
			topic: "owntracks/a/phone",
			payload: { _type: "location", tid: "ap", batt: 80, alt: 540 },
			signals: ['owntracks/a/phone batt {"level":80} %', "owntracks/a/phone alt 540 m"],
		},
	],
};
