import {
	BATTERY,
	CELSIUS,
	type Family,
	type FamilyCommands,
	HUMIDITY,
	onOff,
	switchIfOnOff,
	type VendorRecipe,
} from "./family.ts";

const REPORT: VendorRecipe = {
	time: { first_of: ["last_seen"] },
	skip: "last_seen elapsed update update_available device",
	columns: {
		humidity: HUMIDITY,
		battery: BATTERY,
		pressure: { unit: "hPa" },

		// `temperature_unit` only sets the device's display.
		"temperature ?*_setpoint": CELSIUS,
		"illuminance illuminance_lux": { type: "light", unit: "lux" },
		power: { unit: "W" },
		current: { unit: "A" },
		energy: { unit: "kWh" },
		co2: { unit: "ppm" },
		"pm25 pm10": { unit: "µg/m³" },
	},
};

/** Every writable field is set by its name. A report does not show which fields those are, apart from a relay's `state`. */
const COMMANDS: FamilyCommands = {
	topics: /^zigbee2mqtt\/.+\/set(?:\/[^/]+)?$/,
	routes: [
		{
			state: /^(?<device>zigbee2mqtt\/.+)$/,
			field: /./,
			control: (payload, field) =>
				/^state(?:_\w+)?$/.test(field) ? switchIfOnOff(payload, field) : undefined,
			topic: ({ device }) => `${device}/set`,
			payload: (value, field) =>
				JSON.stringify({ [field]: /^state(?:_|$)/.test(field) ? onOff(value) : value }),
		},
	],
};

/** Zigbee2MQTT. The unit of `voltage` depends on the device, so only an announcement states it. */
export const ZIGBEE2MQTT: Family = {
	topics: [
		{ pattern: /^(?<sensor>zigbee2mqtt)\/bridge\/state$/, kind: "status" },
		{ pattern: /^(?<sensor>zigbee2mqtt)\/(?<device>.+)\/availability$/, kind: "status" },
		{ pattern: /^zigbee2mqtt\/(?:bridge\/|.+\/[gs]et(?:\/[^/]+)?$)/, kind: "service" },
		{ pattern: /^(?<sensor>zigbee2mqtt)\/(?<device>.+)$/, vendor: REPORT },
	],
	commands: COMMANDS,
	examples: [
		{
			topic: "zigbee2mqtt/cellar",
			payload: { temperature: 11.2, humidity: 71, pressure: 968, battery: 90, update_available: false },
			signals: [
				"zigbee2mqtt/cellar temperature 11.2 °C",
				"zigbee2mqtt/cellar humidity 71 %",
				"zigbee2mqtt/cellar pressure 968 hPa",
				'zigbee2mqtt/cellar battery {"level":90} %',
			],
		},
	],
};
