import { type Family, HUMIDITY } from "./family.ts";

/** Ecowitt and Ambient Weather, which use the field names of Weather Underground's protocol. */
export const WEATHER_STATION: Family = {
	recipes: [
		{
			when: { dateutc: true },
			skip: "dateutc runtime heap interval",
			columns: {
				"humidity humidityin humidity#": HUMIDITY,
				"baromin baromrelin baromabsin": { type: "pressure", unit: "inHg" },
				"?*mph* maxdailygust": { unit: "mph" },
				winddir: { unit: "°" },
				rainratein: { unit: "in/h" },
				"*rainin": { unit: "in" },
				solarradiation: { unit: "W/m²" },
			},
		},
	],
	examples: [
		{
			topic: "/roof",
			payload: "PASSKEY=A1&dateutc=now&humidity=64&dailyrainin=0.2",
			signals: ["roof humidity 64 %", "roof dailyrainin 0.2 in"],
		},
	],
};
