import type { Family } from "./family.ts";

/** ChirpStack 4 and 3, a LoRaWAN server. */
export const CHIRPSTACK: Family = {
	recipes: [
		{
			when: { "deviceInfo.devEui": true },
			rows: { path: "object" },
			sensor: { fields: ["deviceInfo.devEui"], name_field: "deviceInfo.deviceName" },
			time: { first_of: ["time"] },
		},
		{
			when: { applicationID: true, devEUI: true },
			rows: { path: "object" },
			sensor: { fields: ["devEUI"], name_field: "deviceName" },
			time: { first_of: ["publishedAt"] },
		},
	],
	examples: [
		{
			topic: "application/1/device/a1/event/up",
			payload: { deviceInfo: { devEui: "a1" }, fCnt: 7, object: { level: 31 } },
			signals: ["a1 level 31"],
		},
		{
			topic: "application/1/device/a1/event/up",
			payload: { applicationID: "1", devEUI: "a1", object: { level: 31 } },
			signals: ["a1 level 31"],
		},
	],
};
