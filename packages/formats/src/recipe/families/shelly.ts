import type { CommandValue } from "@sensocto/protocol";
import { BATTERY, type Family, type FamilyCommands, HUMIDITY, SWITCH, type VendorRecipe } from "./family.ts";

const GEN_1: VendorRecipe = {
	columns: {
		aprt_power: { unit: "VA" },
		reactive_power: { unit: "var" },
		"power apower": { unit: "W" },
		voltage: { unit: "V" },
		current: { unit: "A" },
		freq: { unit: "Hz" },
		"aenergy_total act_energy act_ret_energy total_act total_act_ret": { unit: "Wh" },
		"emeter_#_total total_returned": { unit: "Wh" },
		"relay_#_energy roller_#_energy light_#_energy": { unit: "W·min" },
		"rh humidity": HUMIDITY,
		"battery battery_percent": BATTERY,
		lux: { type: "light", unit: "lux" },
		rssi: { unit: "dBm" },
	},
};

const STATUS: VendorRecipe = {
	...GEN_1,
	skip: "ts sys mqtt cloud ws ble **_by_minute **_ts **_tF **_counts wifi_** !wifi_rssi**",
};

const NOTIFICATION: VendorRecipe = {
	...STATUS,
	when: { method: ["NotifyStatus", "NotifyFullStatus"], src: true },
	rows: { path: "params" },
	time: { first_of: ["params.ts"] },
};

const EVENT: VendorRecipe = { rows: { path: "params" }, only: "!**" };

const OUTPUT = /switch[_:](\d+)_output$/;

const payload = (value: CommandValue): string =>
	typeof value === "boolean" ? (value ? "on" : "off") : String(value);

/** The relays and lights of the first generation, and the switches of the later ones, which need "MQTT control". */
const COMMANDS: FamilyCommands = {
	topics: /^shellies\/(?:.+\/)?(?:command|set)$|\/command\/[a-z\d]+:\d+$/,
	routes: [
		{
			state: /^(?<channel>shellies\/[^/]+\/(?:relay|light|white|color)\/\d+)$/,
			field: /^[a-z]+_\d+$/,
			control: () => SWITCH,
			topic: ({ channel }) => `${channel}/command`,
			payload,
		},
		{
			state: /^(?<prefix>.+)\/(?:events\/rpc|status\/switch:\d+)$/,
			field: OUTPUT,
			control: () => SWITCH,
			topic: ({ prefix }, field) => `${prefix}/command/switch:${OUTPUT.exec(field)![1]}`,
			payload,
		},
	],
};

/** Shelly. In the first generation, the unit of `temperature` can be a setting. */
export const SHELLY: Family = {
	recipes: [NOTIFICATION],
	topics: [
		{ pattern: /^shellies\/(?<sensor>[^/]+)\/online$/, kind: "status" },
		{ pattern: /^shellies\/(?:.+\/)?(?:announce|command|set|info)$/, kind: "service" },
		{ pattern: /^shellies\/(?<sensor>[^/]+)\/(?:sensor\/)?(?<signal>.+)$/, vendor: GEN_1 },
		{ pattern: /^(?<sensor>.+)\/events\/rpc$/, vendor: EVENT },
		{
			pattern: /^(?<sensor>.+)\/status\/(?<signal>[a-z\d]+:\d+|sys|wifi|mqtt|cloud|ws|ble)$/,
			vendor: STATUS,
		},
	],
	commands: COMMANDS,
	examples: [
		{ topic: "shellies/plug/relay/0/power", payload: 4.5, signals: ["plug relay_0_power 4.5 W"] },
		{
			topic: "plug/status/switch:0",
			payload: {
				id: 0,
				apower: 4,
				aenergy: { total: 9, by_minute: [1, 2, 3] },
				temperature: { tC: 40, tF: 104 },
			},
			signals: [
				"plug switch_0_apower 4 W",
				"plug switch_0_aenergy_total 9 Wh",
				"plug switch_0_temperature_tC 40 °C",
			],
		},
	],
};
