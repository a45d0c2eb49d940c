import type { Family } from "./family.ts";

/** The Things Stack, a LoRaWAN server. The decoder of each device chooses the units. */
export const THINGS_STACK: Family = {
	recipes: [
		{
			when: { "end_device_ids.device_id": true },
			rows: { path: "uplink_message.decoded_payload" },
			sensor: { fields: ["end_device_ids.device_id"] },
			time: { first_of: ["uplink_message.received_at", "received_at"] },
		},
	],
	examples: [
		{
			topic: "v3/app/devices/soil/up",
			payload: {
				end_device_ids: { device_id: "soil" },
				uplink_message: { f_cnt: 7, decoded_payload: { level: 31 } },
			},
			signals: ["soil level 31"],
		},
	],
};
