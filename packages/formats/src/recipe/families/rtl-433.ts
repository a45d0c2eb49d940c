import { type Family, HUMIDITY, type VendorRecipe } from "./family.ts";

const EVENT: VendorRecipe = {
	sensor: { fields: ["type", "model", "subtype", "channel", "id"] },
	time: { first_of: ["time"] },
	skip: "time type model subtype channel id mic mod protocol sequence_num message_type",
	columns: { humidity: HUMIDITY },
};

/** rtl_433, a radio receiver. The names of its fields state most units. */
export const RTL_433: Family = {
	recipes: [
		{ ...EVENT, when: { time: true, model: true, id: true } },
		{ ...EVENT, when: { time: true, model: true, channel: true } },
	],
	topics: [
		{ pattern: /^(?<sensor>rtl_433)\/[^/]+\/events$/, vendor: EVENT },
		{
			pattern: /^(?<sensor>rtl_433)\/[^/]+\/devices\/(?<device>.+)\/(?<signal>[^/]+)$/,
			vendor: EVENT,
			isCopy: true,
		},
		{ pattern: /^rtl_433\/[^/]+\/states$/, kind: "service" },
	],
	examples: [
		{
			topic: "rtl_433/pi/events",
			payload: { time: "2027-01-15 08:00:00", model: "T", id: 9, temperature_C: 7, humidity: 81, mic: "CRC" },
			signals: ["rtl_433/T/9 temperature_C 7 °C", "rtl_433/T/9 humidity 81 %"],
		},
	],
};
