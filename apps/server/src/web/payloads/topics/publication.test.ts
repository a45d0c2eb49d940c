import { placeTimes } from "@sensocto/formats/messages";
import { describe, expect, it } from "vitest";
import { Announcements } from "../announcements.ts";
import { emptyMessage, listValues, NOW } from "../testing.ts";
import { readPublication } from "./publication.ts";
import { isRepetition } from "./retained.ts";
import { matchesFilter } from "./topic-filter.ts";

const local = (seconds: number) => new Date(NOW + seconds * 1_000).toISOString().slice(0, 19);

const announcements = new Announcements(() => {});

function read(
	topic: string,
	payload: unknown,
	known?: Parameters<typeof emptyMessage>[0],
	isRetained = false,
) {
	const message = emptyMessage(known);
	const publication = readPublication(
		topic,
		typeof payload === "string" ? payload : JSON.stringify(payload),
		message,
		{
			on: (name) => announcements.on(null, name),
			set: (name, entities) => announcements.set(null, name, entities),
			reservation: (...signal) => announcements.reservation(null, ...signal),
			reserve: (...reserved) => announcements.reserve(null, ...reserved),
			held: (name) => announcements.held(null, name, NOW),
			hold: (name, text) => announcements.hold(null, name, text, NOW),
		},
		isRetained,
	);
	for (const sensor of message.sensors) placeTimes(sensor, message, () => 0);
	return { ...publication, message, events: message.sensors[0]?.events() };
}
const values = (topic: string, payload: unknown) => listValues(read(topic, payload).message).join("; ");
const offline = (...sensorIds: string[]) => ({ status: { isOnline: false, sensorIds } });

describe("readPublication", () => {
	it("parses a value or JSON on sensocto/<sensor>/<attribute>, and the HTTP formats on sensocto/<sensor>", () => {
		expect(values("sensocto/s/temp", " 23.5\n")).toBe("s temp=23.5");
		expect(values("sensocto/s/temp", "21,5")).toBe('s temp="21,5"');
		expect(values("sensocto/s/time", "5")).toBe("s time=5");
		expect(values("sensocto/s/temp", { value: 70, unit: "F", timestamp: 5 })).toBe("s temp=70 F @uptime 5");
		expect(values("sensocto/s/air", { co2: 612, voc: 3 })).toBe("s air_co2=612; s air_voc=3");
		expect(values("sensocto/s", { temp: 23.5 })).toBe("s temp=23.5");
		expect(read("sensocto/s/join", { provenance: "simulated" })).toMatchObject({
			introduction: { sensorId: "s", params: { provenance: "simulated" } },
		});
		expect(() => read("sensocto/s", "")).toThrow("nothing");
	});

	it("parses Tasmota's readings with units, its switches and its last will, in both topic layouts", () => {
		const sensor = {
			ENERGY: { TotalStartTime: "2024-01-01T00:00:00", Total: 1.5, Power: [12, 3] },
			AM2301: { Id: "0316", Temperature: 71.5 },
			Switch1: "ON",
			TempUnit: "F",
		};
		for (const topic of ["tele/a/b/SENSOR", "a/b/tele/SENSOR"]) {
			expect(values(topic, sensor)).toBe(
				'a/b Switch1="ON"; a/b ENERGY_Total=1.5 kWh; a/b ENERGY_Power_1=12 W; a/b ENERGY_Power_2=3 W; a/b AM2301_Temperature=71.5 F',
			);
			expect(read(topic, sensor).events?.map(({ payload }) => payload)).toContainEqual(
				expect.objectContaining({
					attribute_id: "AM2301_Temperature",
					metadata: expect.objectContaining({ suggested_type: "temperature", unit: "°F" }),
				}),
			);
		}
		expect(values("stat/p/STATUS10", { StatusSNS: { SR04: { Distance: 8 } } })).toBe("p SR04_Distance=8 cm");
		const state = { Uptime: "0T00:05:12", POWER: "ON", Wifi: { SSId: "home", Signal: -60 } };
		expect(values("tele/p/STATE", state)).toBe('p POWER="ON"; p wifi_signal=-60');
		expect(values("stat/p/POWER", "OFF")).toBe('p POWER="OFF"');
		expect(read("tele/p/LWT", "Offline")).toMatchObject(offline("p"));
		expect(values("tele/p/INFO1", { Info1: { Module: "Plug" } })).toBe("");
		expect(read("stat/p/RESULT", { Button1: { Action: "HOLD" } }).message.unread).toHaveLength(1);
		const zigbee = { ZbReceived: { "0x01": { Device: "0x01", Temperature: 6, Endpoint: 1 } } };
		expect(values("tele/p/SENSOR", zigbee)).toBe("p/0x01 Temperature=6 °C");
	});

	it("reads Tasmota's time like any other", () => {
		const at = (Time: string) => values("tele/p/SENSOR", { Time, A: { B: 1 } });
		expect(values("tele/p/STATE", { Time: local(-10), POWER: "ON" })).toBe('p POWER="ON" @-10');
		expect(at("1970-01-01T00:00:09")).toBe("p A_B=1");
		expect(at(local(-259_200))).toBe("p A_B=1 @-259200");
		expect(at(`${local(-3_600)}+00:00`)).toBe("p A_B=1 @-3600");
	});

	it("parses ESPHome's states, last will, and announced names and units", () => {
		expect(values("desk/sensor/co2/state", "612")).toBe("desk co2=612");
		expect(values("desk/binary_sensor/door/state", "ON")).toBe('desk door="ON"');
		expect(read("desk/status", "offline")).toMatchObject(offline("desk"));
		const announced = {
			name: "Room",
			dev_cla: "temperature",
			unit_of_meas: "°C",
			stat_t: "desk/sensor/room/state",
		};
		expect(read("homeassistant/sensor/desk/room/config", announced).events).toEqual([
			{
				event: "update_attributes",
				payload: {
					action: "register",
					attribute_id: "room",
					metadata: { suggested_type: "temperature", display_name: "Room", unit: "°C" },
				},
			},
		]);
	});

	it("parses Zigbee2MQTT, with the units that it has announced", () => {
		const topic = "zigbee2mqtt/cellar/wine";
		const config = {
			state_topic: topic,
			value_template: "{{ value_json.voltage }}",
			unit_of_measurement: "mV",
		};
		read("homeassistant/sensor/0x01/voltage/config", config);
		expect(values(topic, { voltage: 3_000, power: 2, action: null, update: { state: "idle" } })).toBe(
			`${topic} voltage=3000 mV; ${topic} power=2 W`,
		);
		expect(read(`${topic}/availability`, { state: "offline" })).toMatchObject(offline(topic));
		for (const other of [`${topic}/set`, "zigbee2mqtt/bridge/info"]) expect(values(other, { a: 1 })).toBe("");
	});

	it("gives a Shelly's notifications and status topics the same signals", () => {
		const state = {
			id: 0,
			apower: 4,
			aenergy: { total: 9, by_minute: [1, 2, 3] },
			temperature: { tC: 40, tF: 104 },
		};
		const expected = "p switch_0_apower=4 W; p switch_0_aenergy_total=9 Wh; p switch_0_temperature_tC=40 °C";
		expect(values("p/status/switch:0", state)).toBe(expected);
		expect(values("p/events/rpc", { src: "p", method: "NotifyStatus", params: { "switch:0": state } })).toBe(
			expected,
		);
		expect(values("shellies/p/relay/0/power", "4.5")).toBe("p relay_0_power=4.5 W");
		expect(read("shellies/p/online", "false")).toMatchObject(offline("p"));
	});

	it("gives each rtl_433 transmitter one sensor, on any topic", () => {
		const event = { time: local(0), model: "T", id: 9, channel: 1, temperature_F: 70, mic: "CRC" };
		expect(values("rtl_433/pi/events", event)).toBe("rtl_433/T/1/9 temperature_F=70 °F @0");
		expect(values("rtl_433/pi/devices/T/1/9/temperature_F", "70")).toBe("rtl_433/T/1/9 temperature_F=70 °F");
		expect(values("home/radio", event)).toBe("T/1/9 temperature_F=70 °F @0");
	});

	it("parses OwnTracks' positions and last will", () => {
		expect(values("owntracks/a/b", { _type: "location", lat: 1, lon: 2, tst: NOW / 1_000 })).toBe(
			'owntracks/a/b position={"latitude":1,"longitude":2} @0',
		);
		expect(read("owntracks/a/b", { _type: "lwt", tst: 1 })).toMatchObject(offline("owntracks/a/b"));
	});

	it("follows Home Assistant discovery, but does not guess at a template that computes", () => {
		const config = "homeassistant/device/tank/config";
		read(config, {
			"~": "shed/tank",
			dev: { ids: ["t1"], name: "Tank" },
			stat_t: "~/json",
			avty: [{ t: "~/alive", pl_not_avail: "dead" }],
			cmps: {
				level: { p: "sensor", val_tpl: "{{ value_json['the level'].cm | float(0) }}", unit_of_meas: "cm" },
				litres: { p: "sensor", val_tpl: "{{ value_json.raw * 2 }}" },
			},
		});
		const { message } = read("shed/tank/json", { "the level": { cm: 80 }, raw: 3 });
		expect([listValues(message), message.sensors[0]?.name]).toEqual([["t1 level=80 cm"], "Tank"]);
		expect(message.unread).toHaveLength(1);
		expect(read("shed/tank/alive", "dead")).toMatchObject(offline("t1", "t1"));
		read(config, "");
		expect(() => read("shed/tank/json", { raw: 3 })).toThrow("shed/tank/json");
	});

	it("follows an announced topic with wildcards", () => {
		read("homeassistant/sensor/tag-t/config", {
			stat_t: "+/+/ble/tag",
			val_tpl: "{{value_json.c}}",
			dev: { ids: "tag" },
		});
		expect(values("home/gateway/ble/tag", { c: 17 })).toBe("tag tag-t=17");
	});

	it("reads online and offline under sensocto/<sensor>/ as a status, and other values as samples", () => {
		expect(read("sensocto/s/status", "offline")).toMatchObject(offline("s"));
		expect(read("sensocto/s/LWT", { state: "Offline" })).toMatchObject(offline("s"));
		expect(values("sensocto/s/status", "false")).toBe("s status=false");
		expect(values("sensocto/s/mode", "offline")).toBe('s mode="offline"');
	});

	it.each([
		[{ dev_cla: "door", pl_on: false, pl_off: true }, [false, true], ['"open"', '"closed"']],
		[{ device_class: "window" }, ["ON", "OFF"], ['"open"', '"closed"']],
		[{ device_class: "door", payload_on: "0", payload_off: "1" }, [0, 1], ["1", "0"]],
		[{ payload_on: "wet", payload_off: "dry" }, ["wet", "dry", "other"], ['"ON"', '"OFF"', '"other"']],
		[{ payload_on: true, payload_off: false }, [true, false], ["true", "false"]],
	])("applies the announced payloads %j", (config, sent, stored) => {
		for (const [topic, sensor] of [
			["hall/state", "hall"],
			["zigbee2mqtt/hall", "zigbee2mqtt/hall"],
		] as const) {
			const announced = { ...config, state_topic: topic, value_template: "{{ value_json.contact }}" };
			read("homeassistant/binary_sensor/hall/contact/config", announced);
			expect(sent.map((contact) => values(topic, { contact }))).toEqual(
				stored.map((each) => `${sensor} contact=${each}`),
			);
		}
	});

	it("reads a value that has preceded its announcements, once for each of them", () => {
		expect(() => read("attic/json", { t: 68.9, h: 40 })).toThrow("attic/json");
		const announce = (key: string, unit: string) =>
			values(`homeassistant/sensor/attic/${key}/config`, {
				stat_t: "attic/json",
				val_tpl: `{{ value_json.${key} }}`,
				unit_of_meas: unit,
			});
		expect([announce("t", "°F"), announce("h", "%"), announce("t", "°F")]).toEqual([
			"attic t=68.9 °F",
			"attic h=40 %",
			"",
		]);
	});

	it("assumes no unit for an ESPHome value until it is announced", () => {
		const topic = "loft/sensor/temperature/state";
		expect(values(topic, "68.9")).toBe("loft temperature=68.9");
		read("homeassistant/sensor/loft/temperature/config", { stat_t: topic, unit_of_meas: "°F" });
		expect(values(topic, "69.8")).toBe("loft temperature=69.8 °F");
	});

	it("does not take the unit of a Zigbee device's display for that of its value", () => {
		expect(values("zigbee2mqtt/bed", { temperature: 21, temperature_unit: "fahrenheit" })).toContain(
			"temperature=21 °C",
		);
	});

	it("reads a message that names its device on any topic, unless it is a command", () => {
		expect(values("meters/4711", { id: "4711", total_m3: 5 })).toContain("meters/4711 total_m3=5 m³");
		expect(values("ble", { addr: "0A:00:00:00:00:01", rssi: -60 })).toContain("ble rssi=-60");
		expect(values("mesh", { type: "telemetry", from: 9, sender: "!1", payload: { voltage: 4 } })).toBe(
			"9 voltage=4 V",
		);
		for (const [topic, payload] of [
			["lamp/set", { device: "a", level: 1 }],
			["log", { device: "a", text: "up" }],
			["jobs", { id: "7", n: 1 }],
		] as const)
			expect(() => read(topic, payload)).toThrow(`It was ${topic}`);
	});

	it("reads a message that names a quantity on any topic, unless it is a command or retained", () => {
		expect(values("home/hall/temperature", "21.5")).toBe("home/hall temperature=21.5");
		expect(values("home/hall/humidity", { value: 40, unit: "%" })).toBe("home/hall humidity=40 %");
		expect(values("home/meter/energy_kWh", "12")).toBe("home/meter energy_kWh=12 kWh");
		expect(values("porch", { air: { humidity: 40 }, rssi: -60 })).toBe(
			"porch rssi=-60; porch air_humidity=40",
		);
		expect(values("home/deck/temperature", "72")).toBe("home/deck temperature=72");
		for (const topic of ["temperature", "home/hall/count", "home/hall/set/temperature"])
			expect(() => read(topic, "21")).toThrow(`It was ${topic}`);
		expect(() => read("home/hall/temperature", "warm")).toThrow("It was");
		expect(() => read("home/hall/temperature", "21", undefined, true)).toThrow("It was");
	});

	it("reads quantities without a default unit, labelled values, and a gateway's list", () => {
		expect(values("home/bed/soilMoisture", "31")).toBe("home/bed soilMoisture=31");
		expect(values("home/hall/co2/state", "612")).toBe("home/hall co2=612");
		expect(values("kiln/temperature/top", { actual: 80 })).toBe("kiln/temperature/top actual=80");
		expect(values("cellar/gas/value", "7.5")).toBe("cellar gas=7.5");
		expect(values("pump", { flow: { value: 3, unit: "L/min" } })).toBe("pump flow=3 L/min");
		expect(
			values(
				"gw",
				["A1", "A2"].map((mac) => ({ mac, rssi: -60 })),
			),
		).toBe("gw/A1 rssi=-60; gw/A2 rssi=-60");
		for (const [topic, payload] of [
			["home/hall/scene/state", 3],
			["home/hall/scene", { value: 3 }],
			["home/window", { attempts: 3 }],
		] as const)
			expect(() => read(topic, payload)).toThrow(`It was ${topic}`);
	});

	it("reads a number with decimals under any name, and from then on integers too", () => {
		expect(values("pond/orp", "210.0")).toBe("pond orp=210");
		expect(values("plug/total/get", "2.5")).toBe("plug total=2.5");
		expect(listValues(read("pond/orp", "211", { "pond orp": ["numeric"] }).message)).toEqual([
			"pond orp=211",
		]);
		for (const [topic, text] of [
			["pond/orp", "211"],
			["pond/version", "1.2"],
			["pond/orp/set", "1.5"],
			["plug/power/get", ""],
		] as const)
			expect(() => read(topic, text)).toThrow(`It was ${topic}`);
	});

	it("reads an integer below a level that names a quantity", () => {
		expect(values("barn/power/L2", "310")).toBe("barn/power L2=310");
		for (const topic of ["barn/power/set", "barn/power/id"])
			expect(() => read(topic, "3")).toThrow(`It was ${topic}`);
	});

	it.each([
		["sensocto/hub", { sn: 70_000_002 }, "hub/70000002"],
		["sensocto/hub", { sn: 12 }, "hub"],
		["sensocto/hub", { sn: NOW }, "hub"],
		["sensocto/hub", { id: "attic", name: "Attic" }, "hub"],
		["hub", { id: "attic" }, "hub/attic"],
		["hub", { id: 7, name: "Attic" }, "hub/Attic"],
		["hub", { id: "msg-2" }, "hub"],
		["hub", { id: "abc12f9e" }, "hub"],
	])("stores a second sender on %s with %j in %s", (topic, sender, sensorId) => {
		const first = ["structured", "first"] as const;
		const known = { "hub sn": first, "hub id": first, "hub name": first };
		expect(listValues(read(topic, { ...sender, temp: 5 }, known).message)).toContain(`${sensorId} temp=5`);
	});

	it("names a beacon's signals after its address, unless they exist without it", () => {
		const seen = { mac: "AA01", rssi: -70 };
		expect(values("sensocto/s", { beacon: seen, wifi: seen })).toBe(
			"s beacon_AA01_rssi=-70; s wifi_rssi=-70",
		);
		const { message } = read("sensocto/s", { beacon: seen }, { "s beacon_rssi": ["numeric"] });
		expect(listValues(message)).toEqual(["s beacon_rssi=-70"]);
	});

	it("reads integer coordinates, and stores a mesh node's position in its own sensor", () => {
		const position = 'position={"latitude":46.5,"longitude":-7.25}';
		expect(values("sensocto/s", { latitudeE7: 465e6, longitudeE7: -725e5 })).toBe(`s ${position}`);
		const payload = { latitude_i: 465e6, longitude_i: -725e5, time: NOW / 1_000 - 9 };
		expect(values("mesh", { type: "position", from: 9, sender: "!1", payload })).toBe(`9 ${position} @-9`);
	});

	it("reads numbers under unquoted keys in a form field", () => {
		expect(values("sensocto/s", "data={flow:2.5, level:-3}&note={a:b}")).toBe(
			's note="{a:b}"; s flow=2.5; s level=-3',
		);
	});

	it("reads a guessed message again when its topic is announced", () => {
		expect(values("yard/oven", { hostname: "oven", temp: 40 })).toContain("yard/oven temp=40");
		const config = { stat_t: "yard/oven", val_tpl: "{{ value_json.temp }}", unit_of_meas: "°F" };
		expect(values("homeassistant/sensor/oven/temp/config", config)).toBe("oven temp=40 °F");
	});

	it("rejects other topics", () => {
		for (const topic of ["sensocto/a/b/c", "sensocto", "weather", "desk/debug", "desk/status"])
			expect(() => read(topic, "1")).toThrow(`It was ${topic}`);
	});
});

it("a retained message is a repetition if the sensor already has all of its values", () => {
	const repeats = (payload: object) => {
		const { message } = read("sensocto/s", payload, {
			"s temp": ["temperature", 21.1],
			"s door": ["structured", "ON"],
		});
		return isRepetition(message.sensor("s"), message);
	};
	expect(repeats({ temp: { value: 69.98, unit: "F" }, door: "ON" })).toBe(true);
	expect(repeats({ temp: 21.1, door: "OFF" })).toBe(false);
	expect(repeats({ temp: 21.1, other: 1 })).toBe(false);
	expect([NOW - 1_000, NOW].map((ts) => repeats({ temp: 21.1, ts }))).toEqual([true, false]);
	expect([NOW - 999.25, NOW - 999].map((ts) => repeats({ temp: 21.1, ts }))).toEqual([true, false]);
});

describe("subscriptions", () => {
	it("match topics as the MQTT specification defines", () => {
		const topic = "sensocto/s/refused";
		const matching = [
			"sensocto/s/refused",
			"sensocto/+/refused",
			"sensocto/s/#",
			"#",
			"sensocto/s/refused/#",
		];
		for (const filter of matching) expect(matchesFilter(filter, topic)).toBe(true);
		for (const filter of ["sensocto/s", "sensocto/t/#", "sensocto/+", "sensocto/s/refused/x"])
			expect(matchesFilter(filter, topic)).toBe(false);
	});
});
