import { BATTERY, CELSIUS, type Family, HUMIDITY } from "./family.ts";

/** The JSON output of a Meshtastic gateway. */
export const MESHTASTIC: Family = {
	recipes: [
		{
			when: { type: ["telemetry", "position"], from: true, sender: true },
			rows: { path: "payload" },
			sensor: { fields: ["from"] },
			columns: {
				temperature: CELSIUS,
				relative_humidity: HUMIDITY,
				barometric_pressure: { unit: "hPa" },
				battery_level: BATTERY,
				voltage: { unit: "V" },
				altitude: { unit: "m" },
			},
		},
	],
	examples: [
		{
			topic: "msh/2/json/a/!1",
			payload: { type: "telemetry", from: 7, sender: "!1", payload: { temperature: 12, battery_level: 88 } },
			signals: ["7 temperature 12 °C", '7 battery_level {"level":88} %'],
		},
	],
};
