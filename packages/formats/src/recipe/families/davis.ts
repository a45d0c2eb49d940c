import { type Family, HUMIDITY } from "./family.ts";

/** The local API of Davis's WeatherLink Live. */
export const DAVIS: Family = {
	recipes: [
		{
			when: { "data.conditions.0.lsid": true },
			columns: {
				"hum hum_in": HUMIDITY,
				"temp temp_in dew_point": { unit: "°F" },
			},
		},
	],
	examples: [
		{
			topic: "/roof",
			payload: { data: { conditions: [{ lsid: 1, hum: 55 }] } },
			signals: ["roof conditions_1_lsid 1", "roof conditions_1_hum 55 %"],
		},
	],
};
