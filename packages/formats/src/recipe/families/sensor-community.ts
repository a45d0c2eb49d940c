import { CELSIUS, type Family, HUMIDITY } from "./family.ts";

/** The firmware of Sensor.Community. */
export const SENSOR_COMMUNITY: Family = {
	recipes: [
		{
			when: { "sensordatavalues.0.value_type": true },
			skip: "esp8266id",
			columns: {
				temperature: CELSIUS,
				humidity: HUMIDITY,
				pressure: { type: "pressure", unit: "Pa" },
				"P0 P1 P2 P4": { unit: "µg/m³" },
			},
		},
	],
	examples: [
		{
			topic: "/air",
			payload: {
				esp8266id: "1",
				sensordatavalues: [
					{ value_type: "SDS_P1", value: "8.5" },
					{ value_type: "humidity", value: "61" },
				],
			},
			signals: ["air SDS_P1 8.5 µg/m³", "air humidity 61 %"],
		},
	],
};
