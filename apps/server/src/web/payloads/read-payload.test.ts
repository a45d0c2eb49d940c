import { deflateSync, gzipSync } from "node:zlib";
import { PAYLOAD_LIMITS } from "@sensocto/formats/messages";
import { findAttributeType, formatPath, valueReader } from "@sensocto/protocol";
import { describe, expect, it } from "vitest";
import { readLineProtocol } from "./line-protocol.ts";
import { parseValue } from "./parse-text.ts";
import { readPayload } from "./read-payload.ts";
import { emptyMessage, listValues, NOW } from "./testing.ts";
import { unpack } from "./unpack.ts";

const S = NOW / 1_000;
const iso = (seconds: number) => new Date(NOW + seconds * 1_000).toISOString();

type Known = Parameters<typeof emptyMessage>[0];

function read(payload: unknown, known?: Known) {
	const message = emptyMessage(known);
	const raw = Buffer.isBuffer(payload) || typeof payload === "string" ? payload : JSON.stringify(payload);
	readPayload(unpack(raw).toString(), message, { sensorId: "s" });
	return message;
}
const values = (payload: unknown, known?: Known) => listValues(read(payload, known)).join("; ");
const events = (payload: unknown) => read(payload).sensor("s").events();
const batch = (...payload: unknown[]) => [{ event: "measurements_batch", payload }];
const of = (attribute_id: string, payload: unknown, timestamp: unknown = NOW) => ({
	attribute_id,
	payload,
	timestamp,
});

it.each([
	[{ log: [{ ts: { value: S - 60 }, co2: { value: 5 } }] }, "s log_co2=5 @-60"],
	[{ time: { value: 60, unit: "s" } }, "s time=60 s"],
	[{ measurementTime: iso(-60), co2: 5 }, "s co2=5 @-60"],
	[{ when: S - 60, body: { co2: 5 } }, "s co2=5 @-60"],
	[{ reported_at: iso(-60), ts: S - 5, co2: 5 }, "s co2=5 @-5"],
	[{ readTime: 12, bootTime: S }, `s readTime=12; s bootTime=${S}`],
	[{ header: { timestamp: S - 60 }, body: { co2: 5 } }, "s co2=5 @-60"],
	[{ header: { timestamp: S - 60 }, ts: S - 5, co2: 5 }, "s co2=5 @-5"],
	[{ meta: { created_at: S - 60 }, co2: 5 }, "s co2=5"],
	[
		{
			obs: [
				[S - 60, 1, 2],
				[S, 3, 4],
			],
		},
		"s obs_1=1 @-60; s obs_2=2 @-60; s obs_1=3 @0; s obs_2=4 @0",
	],
	[
		{
			list: [
				["flow", 2.5, "l/min"],
				["pulses", 7],
				["password", 1234],
			],
		},
		"s list_flow=2.5 l/min; s list_pulses=7",
	],
	[
		{
			rooms: [
				{ title: "in", co2: 5 },
				{ title: "out", co2: 4 },
			],
		},
		"s rooms_in_co2=5; s rooms_out_co2=4",
	],
	[{ air: { abs: "990 hPa", band: "868M" } }, 's air_abs="990 hPa"'],
	[{ sun: "13.4 W/m2" }, 's sun="13.4 W/m2"'],
])("finds the names, times and units in %j", (payload, expected) => {
	expect(values(payload)).toBe(expected);
});

describe("flat payloads", () => {
	it("have one value per attribute, with an optional timestamp", () => {
		expect(events('{"temp": 23.5}')).toEqual([{ event: "data", payload: { data: { temp: 23.5 } } }]);
		expect(events('\uFEFF {"ts": 7, "temp": NaN} ')).toEqual([
			{ event: "data", payload: { data: { temp: null }, timestamp: 7 } },
		]);
		expect(values({ id: 4, seq: 9, name: "Ada", t: 21, compass: 3 })).toBe(
			's id=4; s seq=9; s name="Ada"; s t=21; s compass=3',
		);
	});

	it("in the channel's formats pass through unchanged", () => {
		for (const payload of [{ data: { temp: 1, id: "a" } }, { data: { temp: 1 }, timestamp: 5 }])
			expect(events(payload)).toEqual([{ event: "data", payload }]);
		const columns = { t0: 1, columns: { ecg: { dt: 4, v: [1, 2] } } };
		expect(events(columns)).toEqual([{ event: "measurements_columns", payload: columns }]);
		expect(events('{"attribute_id": "hr", "payload": 71}')).toEqual(batch(of("hr", 71)));
	});

	it.each([
		{ accelerometer: { x: 1, y: 2, z: 3 } },
		{ imu: { acc: { x: 1, y: 2, z: 3 } } },
		{ rr: [800, 810] },
		{ temperature: [20, 21] },
		{ ecg: { values: [1, 2], sample_rate: 130 } },
		{ eeg: { TP9: 812, AF7: 798 } },
		{ steps: { steps: 900, time: 60 } },
		{ soil: { value: 3, unit: "V" } },
		{ skeleton: { landmarks: [{ x: 1 }] } },
		{ info: { firmware: "beta" } },
	])("keep a value that the channel understands: %j", (data) => {
		expect(events(data)).toEqual([{ event: "data", payload: { data } }]);
	});

	it("may be arrays and JSON lines, defaulting to the arrival time", () => {
		const expected = batch(of("temp", 1, 5), of("humidity", 2, 5), of("hr", 71));
		expect(events('[{"time":5,"temp":1,"humidity":2},{"attribute_id":"hr","payload":71}]')).toEqual(expected);
		expect(events('{"time":5,"temp":1,"humidity":2}\n{"attribute_id":"hr","payload":71}\n')).toEqual(
			expected,
		);
		expect(events([{ temp: 1 }, { temp: 2 }])).toEqual(batch(of("temp", 1), of("temp", 2)));
	});

	it("may be form fields, with any usual separator", () => {
		expect(values("temp=21,5&room=b%26b")).toBe('s temp="21,5"; s room="b&b"');
		for (const separator of [",", "; ", " ", "\n"])
			expect(values(`a=1.5${separator}b=2`)).toBe("s a=1.5; s b=2");
	});

	it("may be a table with any separator, quotes, units, empty cells and comments", () => {
		const comma = '# a comment, kept out\r\ntime,temp [°F],note\r\n5,70,"a ""b"", c"\r\n\r\n6,,x';
		expect(events(comma)).toEqual(
			batch(of("temp", { value: 70, unit: "°F" }, 5), of("note", 'a "b", c', 5), of("note", "x", 6)),
		);
		expect(values("time;temp\n5;21,5\n")).toBe('s temp="21,5" @uptime 5');
		expect(values("temp\n21,5\n")).toBe('s temp="21,5"');
		expect(values("temp\thum\n1\t2")).toBe("s temp=1; s hum=2");
		expect(events("attribute_id,payload,timestamp\nhr,71,5")).toEqual(batch(of("hr", 71, 5)));
		const exported =
			"# sensor,Chest (s1)\r\ntime_utc,time_ms,heartrate [bpm]\r\n2026-01-01T00:00:00.000Z,5,71\r\n";
		expect(values(exported)).toBe("s heartrate=71 bpm @uptime 5");
		expect([...read("a,b\n1,2\n3,4,5").notes].join()).toContain("row 2");
	});

	it("are split at the batch limit", () => {
		const split = events(`temp\n${"1\n".repeat(10_001)}`);
		expect(split.map(({ payload }) => (payload as unknown[]).length)).toEqual([10_000, 1]);
	});
});

describe("nested readings", () => {
	it("are one signal per numeric leaf, without wrappers in the name", () => {
		const payload = {
			payload: { air: { temperature: 20, co2: "612" }, door: { open: true, n: 2 } },
			rssi: -60,
		};
		expect(values(payload)).toBe(
			's rssi=-60; s air_temperature=20; s air_co2="612"; s door_open=true; s door_n=2',
		);
		expect(events(payload)[0]?.payload).toMatchObject({
			attribute_id: "air_temperature",
			metadata: { suggested_type: "temperature" },
		});
	});

	it("never share a signal, even if their short names are equal", () => {
		expect(values({ a_b: 1, a: { b: 2 }, data: { a_b: 3 } })).toBe("s a_b=1; s 1_a_b=2; s data_a_b=3");
	});

	it("leave out envelope fields and secrets, and report them and unread text", () => {
		const message = read({ msg_id: 7, PASSKEY: 12, air: { nonce: 3, co2: 5, mode: "eco", api_key: "k" } });
		expect(listValues(message)).toEqual(["s air_co2=5"]);
		const paths = [message.ignored, message.unread].map((list) => list.map(({ path }) => formatPath(path)));
		expect(paths).toEqual([["$.msg_id", "$.PASSKEY", "$.air.nonce", "$.air.api_key"], ["$.air.mode"]]);
		expect(values({ wifi: { ssid: "home", password: "p" }, temp: { value: 1, token: "t" } })).toBe(
			"s temp=1",
		);
	});

	it("stay whole for an attribute that is structured", () => {
		const known = { "s air": ["structured"], "s data": ["structured"] } as const;
		expect(values({ air: { co2: 5 }, data: [{ a: 1 }] }, known)).toBe('s air={"co2":5}; s data=[{"a":1}]');
	});

	it("are channels in a short array, and samples in a long one", () => {
		expect(values({ Power: [23.6, 67.2] })).toBe("s Power_1=23.6; s Power_2=67.2");
		expect(values({ probes: [{ t: 1 }, { t: 2 }] })).toBe("s probes_1_t=1; s probes_2_t=2");
		const long = read({ strain: Array.from({ length: 17 }, (_, n) => n) });
		expect(new Set(long.sensor("s").readings.map(({ name }) => name))).toEqual(new Set(["strain"]));
		expect([...long.notes].join()).toContain("consecutive samples");
	});

	it("are a position if latitude and longitude are side by side", () => {
		const position = 'position={"latitude":46.9,"longitude":7.4';
		expect(values("lat=46.9&lng=7.4&acc=5&speed=2")).toBe(`s ${position},"accuracy":5}; s speed=2`);
		expect(values({ lat: 46.9, lon: 7.4 }, { "s lat": ["numeric"] })).toBe(`s ${position}}; s lat=46.9`);
		expect(values({ lat: 469, lon: 7.4 })).toBe("s lat=469; s lon=7.4");
		expect(values({ car: { lat: 46.9, lon: 7.4, fuel: 3 } })).toBe(
			`s car={"latitude":46.9,"longitude":7.4}; s car_fuel=3`,
		);
	});
});

it("GeoJSON features are positions at the times of their properties", () => {
	const geometry = { type: "Point", coordinates: [7, 46] };
	const features = [1, 0].map((age) => ({ type: "Feature", geometry, properties: { timestamp: iso(-age) } }));
	const position = 's position={"latitude":46,"longitude":7}';
	expect(values({ features })).toBe(`${position} @-1; ${position} @0`);
});

it("an empty object keeps its sensor online", () => {
	expect(read({}).sensors).toMatchObject([{ id: "s", count: 0 }]);
});

it("an identifier that a number would round is stored as text", () => {
	const [registration] = events({ sim: "89000000000000000001" });
	expect(registration?.payload).toMatchObject({
		attribute_id: "sim",
		metadata: { suggested_type: "structured" },
	});
	expect(events({ count: "8900" })).toHaveLength(1);
});

it("a known position keeps its longitude under the name `long`", () => {
	const type = findAttributeType("geolocation")!;
	expect(valueReader(type, { stated: null }).sample({ lat: 1, long: 2 })).toContain(2);
});

describe("records that name their subject", () => {
	it("are one sensor per meter, although they name the same receiver", () => {
		const rows = ["1", "2"].map((id) => ({ device: "radio", meter: "m", id, total: 5 }));
		expect(read(rows).sensors.map(({ id }) => id)).toEqual(["s/m/1", "s/m/2"]);
	});

	it("may use any field for the name, if it is the only one that distinguishes them", () => {
		const list = (key: string) => ({ io: ["a", "b"].map((text, value) => ({ [key]: text, value })) });
		expect(values(list("point"))).toBe("s io_a=0; s io_b=1");
		expect(values(list("status"))).toBe("s io_1=0; s io_2=1");
	});

	it.each(["imei", "DevEUI", "serial_number", "station_id"])("are one sensor per %s", (key) => {
		expect(values(["101", "102"].map((id) => ({ [key]: id, co2: 5 })))).toBe("s/101 co2=5; s/102 co2=5");
	});

	it("are one signal per name", () => {
		expect(values({ name: "soil", value: 3, unit: "V" })).toBe("s soil=3 V");
		expect(values({ readings: [{ type: "co2", v: 612, battery: 80, unit: "ppm" }] })).toBe(
			"s co2=612 ppm; s co2_battery=80",
		);
		expect(values('[{"name":"in","temp":20},{"name":"out","temp":5}]')).toBe("s in_temp=20; s out_temp=5");
		expect(values('{"probes":[{"id":7,"temp":20},{"id":3,"temp":5}]}')).toBe(
			"s probes_7_temp=20; s probes_3_temp=5",
		);
		expect(values("time,name,value\n1,a,2\n1,b,3")).toBe("s a=2 @uptime 1; s b=3 @uptime 1");
		const telegraf = {
			metrics: [{ name: "cpu", tags: { host: "h", core: "0" }, fields: { idle: 9 }, timestamp: S }],
		};
		expect(values(telegraf)).toBe("s cpu_0_h_idle=9 @0");
	});

	it("are one series if the id only counts them", () => {
		expect(values([..."ab"].map((letter) => ({ _id: letter.repeat(24), sgv: 5 })))).toContain("; s sgv=5");
		expect(values(`[{"id":1,"ts":${S - 1},"a":5},{"id":2,"ts":${S},"a":6}]`)).toBe(
			"s id=1 @-1; s a=5 @-1; s id=2 @0; s a=6 @0",
		);
	});

	it("are one sensor per device, except for the first device that sends alone", () => {
		expect(values('[{"device":"a","temp":1},{"device":"b","temp":2}]')).toBe("s/a temp=1; s/b temp=2");
		expect(values({ device: "a", temp: 1 })).toBe('s device="a"; s temp=1');
		const known = { "s device": ["structured", "a"] } as const;
		expect(values({ device: "a", temp: 1 }, known)).toBe('s device="a"; s temp=1');
		expect(values({ node_id: "007", a: 1 }, { "s node_id": ["numeric", 7] })).toContain("s a=1");
		expect(values({ device: "b", temp: 2 }, known)).toBe("s/b temp=2");
		expect(values({ device: "b", temp: 2 }, { "s/b temp": ["temperature"] })).toBe("s/b temp=2");
	});

	it("may be SenML, with base values and relative times", () => {
		const pack = [
			{ bn: "urn:dev:1:", bt: S - 10, bu: "A", bv: 1, n: "current", v: 0.5 },
			{ n: "current", t: 5, v: 1 },
			{ n: "open", vb: true },
		];
		expect(values(pack)).toBe("s current=1.5 A @-10; s current=2 A @-5; s open=true @-10");
		expect(values('[{"bn":"a/","n":"t","u":"Cel","v":1,"t":-3},{"bn":"b/","n":"t","v":2}]')).toBe(
			"s a_t=1 °C @-3; s b_t=2 @0",
		);
	});
});

describe("the device's time", () => {
	it.each([
		{ tst: S - 60 },
		{ measuredAt: iso(-60) },
		{ "@timestamp": (S - 60) * 1e6 },
		{ t: S - 60 },
		{ date: iso(-60).slice(0, 10), time: iso(-60).slice(11, 19) },
	])("is found under any usual name: %j", (time) => {
		expect(values({ ...time, a: 1 })).toBe("s a=1 @-60");
	});

	it("may be given per record, in pairs, or as a parallel array", () => {
		expect(values(`{"hr":[{"ts":${S - 1},"value":60},{"ts":${S},"value":61}]}`)).toBe(
			"s hr=60 @-1; s hr=61 @0",
		);
		expect(values(`{"a":[[${S - 1},5],[${S},6]]}`)).toBe("s a=5 @-1; s a=6 @0");
		expect(values({ a: [iso(-1), 5] })).toBe("s a=5 @-1");
		expect(values({ time: [iso(-1), iso(0)], a: [5, 6] })).toBe("s a=5 @-1; s a=6 @0");
		expect(values({ t: [0, 0.5], a: [5, 6] })).toBe("s a=5 @uptime 0; s a=6 @uptime 500");
		expect([...read({ t: [1_000, 1_020], a: [5, 6] }).notes].join()).toContain("milliseconds");
		const phone = { payload: [{ name: "gravity", time: NOW * 1e6, values: { x: 1, y: 2, z: 3 } }] };
		expect(values(phone)).toBe('s gravity={"x":1,"y":2,"z":3} @0');
	});

	it("does not cost the reading if it is no instant", () => {
		const message = read({ time: "16:35", a: 1 });
		expect(listValues(message)).toEqual(["s a=1"]);
		expect([...message.notes].join()).toContain("16:35");
		expect(message.unread).toMatchObject([{ path: { key: "time" }, value: "16:35" }]);
	});

	it("orders a batch", () => {
		const backlog = (seconds: number) =>
			read([0, seconds].map((age) => ({ ts: S - age, a: age }))).sensor("s");
		expect(backlog(60).events()).toEqual(batch(of("a", 60, S - 60), of("a", 0, S)));
	});
});

describe("presets", () => {
	it("read LoRaWAN uplinks as one sensor per device", () => {
		const uplink = {
			f_cnt: 7,
			decoded_payload: { soil: 14 },
			rx_metadata: [{ location: { latitude: 1, longitude: 2 } }],
		};
		const ids = { end_device_ids: { device_id: "bed" }, received_at: iso(-5) };
		expect(values({ ...ids, uplink_message: uplink })).toBe("s/bed soil=14 @-5");
		expect(read({ ...ids, uplink_message: { frm_payload: "AQ==" } }).unread).not.toEqual([]);
		const chirp = read({
			time: iso(-5),
			deviceInfo: { devEui: "a1", deviceName: "Bed" },
			object: { soil: 14 },
		});
		expect([listValues(chirp), chirp.sensors[0]?.name]).toEqual([["s/a1 soil=14 @-5"], "Bed"]);
	});

	it("read a Helium uplink without its hotspots and its downlink URL", () => {
		const envelope = {
			dev_eui: "A1",
			hotspots: [{ lat: 1, long: 2 }],
			downlink_url: "https://example.org/k",
		};
		expect(values({ ...envelope, reported_at: NOW - 5_000, decoded: { payload: { co2: 5 } } })).toBe(
			"s/A1 co2=5 @-5",
		);
	});

	it("read a phone's position, but not that of a waypoint", () => {
		const place = { lat: 1, lon: 2, tst: S - 3 * 86_400 };
		const message = read({ _type: "location", tid: "ab", vel: 36, ...place });
		expect(listValues(message)).toEqual([
			's position={"latitude":1,"longitude":2} @-259200',
			"s vel=36 km/h @-259200",
		]);
		expect(values({ _type: "waypoint", ...place })).toBe("");
	});

	it("read health exports and weather stations with their units", () => {
		const date = "2027-01-15 08:59:00 +0100";
		const metrics = [
			{ name: "heart_rate", units: "count/min", data: [{ date, Min: 50, Avg: 60, source: "Watch" }] },
			{ name: "step_count", units: "count", data: [{ date, qty: 12 }] },
		];
		expect(values({ data: { metrics } })).toBe(
			"s heart_rate_Min=50 count/min @-60; s heart_rate=60 count/min @-60; s step_count=12 count @-60",
		);
		expect(values("PASSKEY=A1&stationtype=X&dateutc=now&tempf=50&baromrelin=29.9")).toBe(
			's stationtype="X"; s tempf=50 °F; s baromrelin=29.9 inHg',
		);
	});
});

describe("line protocol", () => {
	const lines = String.raw`# comment
my\ room,b=2,a=x\,y temp=1.5,n=4i,on=T,note="a \"b\", c" ${NOW - 1_000}000000
power value=-2e3`;

	it("is one signal per series and field", () => {
		expect(values(lines)).toBe(
			String.raw`s my_room_x_y_2_temp=1.5 @-1; s my_room_x_y_2_n=4 @-1; s my_room_x_y_2_on=true @-1; s my_room_x_y_2_note="a \"b\", c" @-1; s power=-2000`,
		);
	});

	it("is one sensor per series if none is addressed, and an invalid line costs only itself", () => {
		const message = emptyMessage();
		readLineProtocol(`air,room=lab t=1 ${S / 60 - 1}\nair t=\nair,room=hall t=2`, message, "", "m");
		expect(listValues(message)).toEqual(["air/lab t=1 @-60", "air/hall t=2"]);
		expect(message.problem?.message).toContain("line 2");
	});
});

describe("encodings and limits", () => {
	it("allow gzip, deflate, UTF-16 and a trailing NUL", () => {
		const text = '{"a":1}';
		for (const bytes of [
			gzipSync(text),
			deflateSync(text),
			Buffer.from(`\uFEFF${text}`, "utf16le"),
			Buffer.from(`${text}\0`),
		])
			expect(values(bytes)).toBe("s a=1");
	});

	const many = (count: number, item: (n: number) => string) =>
		Array.from({ length: count }, (_, n) => item(n)).join();

	it.each([
		["nothing", ""],
		["a single number", "23.5"],
		["a table without", "1,2\n3,4"],
		["no value", "[]"],
		["multipart", '--x\r\nContent-Disposition: form-data; name="temp"\r\n\r\n1\r\n--x--'],
		["invalid JSON", '{"temp": }'],
		["line 2", '{"a":1}\n{"a":}'],
		["XML", '<?xml version="1.0"?>\n<a>1</a>'],
		["NMEA", "$GPGLL,4700.0,N\n$GPGLL,4700.1,N"],
		["Prometheus", "# TYPE up gauge\nup 1\ndown 0"],
		["Graphite", "a.b 1 1800000000\na.b 2 1800000001"],
		["name: value", "Temp: 21, Hum: 40\nTemp: 22, Hum: 41"],
		["plain text", "Booting, please wait\nConnected, all good"],
		["binary data", Buffer.from([0xa1, 0x61, 0x61, 0x01])],
		["damaged gzip", gzipSync("temp=1").subarray(0, 14)],
		["unpacks to more", gzipSync(Buffer.alloc(PAYLOAD_LIMITS.unpackedBytes + 1, " "))],
		["levels", `${"[".repeat(100_000)}${"]".repeat(100_000)}`],
		["lines", `a${"\n1".repeat(PAYLOAD_LIMITS.records + 1)}`],
		["objects and arrays", `[${"{},".repeat(PAYLOAD_LIMITS.records)}{}]`],
		["different fields", `{${many(PAYLOAD_LIMITS.fields, (n) => `"a${n}":1`)}}`],
		["sensors", `[${many(PAYLOAD_LIMITS.sensors + 1, (n) => `{"device":"d${n}","a":1}`)}]`],
	])("reject with %s", (description, payload) => {
		expect(() => read(payload)).toThrow(new RegExp(`It was .*${description}`));
	});
});

it("parseValue parses JSON, and returns any other text unchanged", () => {
	const parsed = ["23.5", " -1 ", '{"value":1}', "true", "ON", "21,5", "nan", "12:30", ""].map(parseValue);
	expect(parsed).toEqual([23.5, -1, { value: 1 }, true, "ON", "21,5", "nan", "12:30", ""]);
});
