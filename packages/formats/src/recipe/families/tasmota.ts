import {
	BATTERY,
	CELSIUS,
	type DeviceTopic,
	type Family,
	type FamilyCommands,
	HUMIDITY,
	onOff,
	SWITCH,
	type VendorRecipe,
} from "./family.ts";

const SENSOR: VendorRecipe = {
	time: { first_of: ["Time"] },
	skip: "Time ?**Unit **_TotalStartTime",
	columns: {
		Humidity: HUMIDITY,

		Distance: { unit: "cm" },
		Illuminance: { unit: "lux" },
		Power: { unit: "W" },
		ApparentPower: { unit: "VA" },
		ReactivePower: { unit: "var" },
		Voltage: { unit: "V" },
		Current: { unit: "A" },
		Frequency: { unit: "Hz" },
		"Total Today Yesterday": { unit: "kWh" },
	},
};

const SWITCHES: VendorRecipe = {
	...SENSOR,
	only: "POWER POWER# POWER## Dimmer Wifi_Signal",
	columns: { Wifi_Signal: { name: "wifi_signal" } },
};

const STATE: VendorRecipe = { ...SWITCHES, skip: "** !POWER !POWER# !POWER## !Dimmer !Wifi !Wifi_Signal" };

const RESULT: VendorRecipe = { ...SWITCHES, skip: "Time" };

const STATUS: VendorRecipe = {
	...SENSOR,
	when: { StatusSNS: true },
	rows: { path: "StatusSNS" },
	time: { first_of: ["StatusSNS.Time"] },
};

const ZIGBEE: VendorRecipe = {
	when: { ZbReceived: true },
	sensor: { keys_of: "ZbReceived", name_field: "Name" },
	skip: "Device Name Endpoint",
	columns: {
		Temperature: CELSIUS,
		Humidity: HUMIDITY,
		Pressure: { unit: "hPa" },
		BatteryPercentage: BATTERY,
		BatteryVoltage: { unit: "V" },
	},
};

/** Tasmota's prefix comes before the device name by default, but may follow it. */
const topicsOf = (last: string, topic: Omit<DeviceTopic, "pattern">): DeviceTopic[] =>
	[`^(?:tele|stat)/(?<sensor>.+)/(?:${last})$`, `^(?<sensor>.+)/(?:tele|stat)/(?:${last})$`].map(
		(source) => ({
			...topic,
			pattern: new RegExp(source),
		}),
	);

/** A command has the name of its field, and the prefix `cmnd` in the place of `tele` or `stat`. */
const COMMANDS: FamilyCommands = {
	topics: /^cmnd\/|\/cmnd\/[^/]+$/,
	routes: [
		/^(?<before>)(?:tele|stat)(?<after>\/.+)\/(?:STATE|RESULT|DIMMER|POWER\d*)$/,
		/^(?<before>.+\/)(?:tele|stat)(?<after>)\/(?:STATE|RESULT|DIMMER|POWER\d*)$/,
	].map((state) => ({
		state,
		field: /^(?:POWER\d{0,2}|Dimmer)$/,
		control: (_, field) => (field === "Dimmer" ? { kind: "number", min: 0, max: 100, step: 1 } : SWITCH),
		topic: ({ after, before }, field) => `${before}cmnd${after}/${field}`,
		payload: (value) => String(onOff(value)),
	})),
};

/** Tasmota. Its messages state the units of temperature and pressure, which are settings. */
export const TASMOTA: Family = {
	recipes: [ZIGBEE, STATUS],
	topics: [
		...topicsOf("LWT", { kind: "status" }),
		...topicsOf("SENSOR", { vendor: SENSOR }),
		...topicsOf("STATE", { vendor: STATE }),
		...topicsOf("INFO\\d", { kind: "service" }),
		...topicsOf("[A-Z]+\\d*", { vendor: RESULT }),
		...topicsOf("(?<signal>POWER\\d*)", {}),
		{ pattern: /^tasmota\/discovery\/|^cmnd\//, kind: "service" },
	],
	commands: COMMANDS,
	examples: [
		{
			topic: "tele/plug/SENSOR",
			payload: {
				ENERGY: { Total: 1.5, Power: 12 },
				AM2301: { Temperature: 21.5, Humidity: 40 },
				TempUnit: "C",
			},
			signals: [
				"plug ENERGY_Total 1.5 kWh",
				"plug ENERGY_Power 12 W",
				"plug AM2301_Temperature 21.5 °C",
				"plug AM2301_Humidity 40 %",
			],
		},
		{
			topic: "plug/tele/STATE",
			payload: { Uptime: "0T00:05:12", POWER: "ON" },
			signals: ['plug POWER "ON"'],
		},
		{
			topic: "tele/hub/SENSOR",
			payload: { ZbReceived: { "0x01": { Device: "0x01", Temperature: 6, Endpoint: 1 } } },
			signals: ["hub/0x01 Temperature 6 °C"],
		},
	],
};
