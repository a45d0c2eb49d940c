import { setTimeout as sleep } from "node:timers/promises";
import { gzipSync } from "node:zlib";
import { DAY_MS, HOUR_MS, MINUTE_MS } from "@sensocto/protocol";
import type { ComparedServer } from "../compared-server.ts";
import type { Body } from "../recording-client.ts";
import { BACKLOG_MS, dayStart, iso, localTime, times } from "../script-times.ts";

/** The times that a device's messages refer to, in ms. */
interface Moment {
	/** A whole second that has just passed. */
	readonly now: number;
	/** The start of this run's backlog. It overlaps that of the previous run. */
	readonly past: number;
	readonly run: number;
}

type Devices = Readonly<Record<string, (moment: Moment) => Body[]>>;

/** The forms in which devices write a time. `us` is the fraction of its millisecond in µs. */
export const TIME_FORMS: Readonly<Record<string, (ms: number, us: number) => number | string>> = {
	milliseconds: (ms) => ms,
	seconds: (ms) => Math.floor(ms / 1_000),
	"fractional-seconds": (ms, us) => (ms * 1_000 + us) / 1e6,
	"fractional-milliseconds": (ms, us) => ms + us / 1_000,
	microseconds: (ms, us) => ms * 1_000 + us,
	nanoseconds: (ms, us) => `${ms * 1_000 + us}000`,
	iso: (ms, us) => iso(ms).replace("Z", `${us}Z`),
	"iso-with-offset": (ms) => iso(ms + 2 * HOUR_MS).replace("Z", "+02:00"),
};

/** Returns a fraction of a millisecond in µs, alternately below and above one half. */
export const fractionAt = (index: number): number => (index % 2 === 0 ? 250 : 750);

/** Returns readings that are ten minutes apart. A reading has the same value in every run. */
function backlog(past: number): { ms: number; us: number; level: number }[] {
	return times(6, (index) => {
		const step = (past - BACKLOG_MS) / (10 * MINUTE_MS) + index;
		return { ms: BACKLOG_MS + step * 10 * MINUTE_MS + 123, us: fractionAt(step), level: 100 + step };
	});
}

const AT_ARRIVAL: Devices = {
	greenhouse: () => [{ temp: 23.5, humidity: 65 }, { temp: 23.5, humidity: 65 }, { temp: 23.6 }],
	form: () => ["temp=21.5&humidity=40&door=open", "temp=21,7&humidity=nan&door=closed"],
	"units-in-values": () => [{ temp: "74.3 °F" }, { temp: { value: 21, unit: "C" }, battery: 3.67 }],
	"units-in-names": () => [{ power_kw: 1.5, pressure_hPa: 1003, "speed km/h": 12, "Weight/kg": 70 }],
	nested: () => [{ air: { co2: 612, temperature: 21 }, Power: [23.6, 67.2], state: "idle" }],
	vectors: () => [{ accelerometer: { x: 0, y: 0.1, z: 9.8 }, lat: 46.9, lon: 7.4, acc: 12 }],
	compressed: () => [gzipSync('{"temp": 19, "co2": 700}')],
	"named-records": () => [
		[
			{ name: "soil", value: 3, unit: "V" },
			{ name: "rain", value: 0.2, unit: "mm" },
		],
	],
	"one-record-in-a-list": () => [
		{ readings: [{ place: "kitchen", value: 21 }] },
		{ readings: [{ place: "cellar", value: 9 }] },
	],
	quotient: () => [{ "VO2/kg": 41.5 }],
	"one-time-twice": ({ now }) => times(2, (index) => ({ timestamp: now, total: 5 + index })),
	"beat-intervals": () => [{ heartrate: 72, rr: [810, 845] }],
	uptime: () => [
		[
			{ timestamp: 5_000, level: 1 },
			{ timestamp: 6_000, level: 2 },
		],
	],
	ecowitt: () => ["PASSKEY=1&stationtype=GW1100&tempf=68.5&humidity=45&baromrelin=29.92&windspeedmph=3.4"],
	"sensor-community": () => [
		{
			esp8266id: "4711",
			sensordatavalues: [
				{ value_type: "SDS_P1", value: "12.5" },
				{ value_type: "BME280_pressure", value: "100325" },
			],
		},
	],
};

const LIVE: Devices = {
	"local-time": ({ now }) => [{ time: localTime(now + HOUR_MS), temp: 20 }],
	"batch-with-one-time": ({ now }) => [times(4, (index) => ({ timestamp: now, level: index }))],
	"waveform-packets": ({ now }) =>
		times(3, (packet) => ({
			attribute_id: "ecg",
			timestamp: now - 300 + 100 * packet,
			payload: { values: times(25, (index) => index / 100), sample_rate: 250 },
		})),
	columns: ({ now }) => [{ t0: now - 1_000, columns: { ppg: { dt: 7.8125, v: times(32, Number) } } }],
	owntracks: ({ now }) => [{ _type: "location", lat: 47.05, lon: 8.31, tst: now / 1_000, batt: 58, vel: 4 }],
	"sensor-logger": ({ now }) => [
		{
			messageId: 1,
			sessionId: "walk",
			payload: times(10, (index) => ({
				name: "accelerometer",
				time: (now - 500 + 10 * index) * 1e6 + fractionAt(index) * 1e3,
				values: { x: index, y: 0, z: 9.8 },
			})),
		},
	],
	"signal-k": ({ now }) => [
		{
			updates: [
				{
					timestamp: iso(now),
					values: [
						{ path: "navigation.speedOverGround", value: 3.2 },
						{ path: "environment.depth.belowKeel", value: 8 },
					],
				},
			],
		},
	],
};

const UPLOADS: Devices = {
	"one-per-request": ({ past }) => backlog(past).map(({ level, ms }) => ({ timestamp: ms, level })),
	"newest-first": ({ past }) => [
		backlog(past)
			.reverse()
			.map(({ level, ms }) => ({ timestamp: ms, level })),
	],
	"corrected-later": ({ past }) => [
		backlog(past).map(({ level, ms }) => ({ timestamp: ms, level })),
		{ timestamp: backlog(past)[2]!.ms, level: 7 },
	],
	"last-week": ({ run }) => [
		times(3, (index) => ({ time: iso(dayStart(run) + index * MINUTE_MS), temp: 9 })),
	],
	"whole-days": ({ run }) => [
		times(4, (index) => ({ date: iso(dayStart(run) + index * DAY_MS), rain_mm: 2 })),
	],
	csv: ({ past }) => [
		`time,temp [°F],state\n${backlog(past)
			.map(({ ms }) => `${iso(ms)},74.3,ok\n`)
			.join("")}`,
	],
	"csv-with-semicolons": ({ past }) => [
		`Zeit;Temperatur\n${backlog(past)
			.map(({ level, ms }) => `${localTime(ms)};${level / 10}\n`.replace(".", ","))
			.join("")}`,
	],
	"csv-in-fractional-seconds": ({ past }) => [
		`time,level\n${backlog(past)
			.map(({ level, ms, us }) => `${(ms * 1_000 + us) / 1e6},${level}\n`)
			.join("")}`,
	],
	senml: ({ past }) => [
		backlog(past).map(({ level, ms, us }) => ({
			n: "voltage",
			u: "V",
			v: level,
			t: (ms * 1_000 + us) / 1e6,
		})),
	],
	"time-axis": ({ past }) => [
		{ time: backlog(past).map(({ ms }) => ms), level: backlog(past).map(({ level }) => level) },
	],
	"health-auto-export": ({ past }) => [
		{
			data: {
				metrics: [
					{
						name: "step_count",
						units: "count",
						data: backlog(past).map(({ level, ms }) => ({ date: `${localTime(ms)} +0000`, qty: level })),
					},
				],
			},
		},
	],
};

/** Gateways, with the sensors that their messages feed. */
const GATEWAYS: Readonly<Record<string, (now: number) => object>> = {
	"things-stack": (now) => ({
		end_device_ids: { device_id: "meadow", dev_eui: "0004A30B001C0530" },
		received_at: iso(now).replace("Z", "789123Z"),
		uplink_message: { f_port: 2, decoded_payload: { TempC_SHT: 18.4, Hum_SHT: 61, BatV: 3.05 } },
	}),
	chirpstack: (now) => ({
		time: iso(now),
		deviceInfo: { deviceName: "well", devEui: "a84041000181c61a" },
		fCnt: 7,
		object: { distance: 1234, battery: 88 },
	}),
	hub: () => [
		{ device: "a", temp: 5 },
		{ device: "b", temp: 6 },
	],
};

/** Sends the messages of devices that use HTTP, and reads what the server has stored. */
export async function httpDevices(server: ComparedServer): Promise<void> {
	await runDevices(server, "HTTP", AT_ARRIVAL, false);
	await runDevices(server, "HTTP live", LIVE, true);
	await runDevices(server, "HTTP upload", UPLOADS, false);
	for (const [form, write] of Object.entries(TIME_FORMS)) {
		const live = ({ now }: Moment): Body[] =>
			times(2, (index) => ({ timestamp: write(now - 1_000 * (1 - index), fractionAt(index)), level: index }));
		const batch = ({ past }: Moment): Body[] => [
			backlog(past).map(({ level, ms, us }) => ({ timestamp: write(ms, us), level })),
		];
		await runDevices(server, "HTTP live", { [`live-in-${form}`]: live }, true);
		await runDevices(server, "HTTP upload", { [`backlog-in-${form}`]: batch }, false);
	}
	const retried = ({ past }: Moment): Body[] =>
		times(2, () => backlog(past).map(({ level, ms }) => ({ timestamp: ms, level })));
	await runDevices(server, "HTTP upload", { retried }, false);
	await slowUpload(server);
	await gateways(server);
	await lineProtocol(server);

	const tracker = server.client("HTTP, tracker");
	await tracker.get("/api/sensors/bike/data?lat=47.05&lon=8.31&batt=58&sensor_name=Bike&provenance=replayed");
	await tracker.sensor("bike");
}

function momentOf({ run }: ComparedServer): Moment {
	return { now: Math.floor(Date.now() / 1_000) * 1_000, past: BACKLOG_MS + run * 30 * MINUTE_MS, run };
}

async function runDevices(
	server: ComparedServer,
	kind: string,
	devices: Devices,
	isLive: boolean,
): Promise<void> {
	for (const [id, messagesAt] of Object.entries(devices)) {
		const device = server.client(`${kind}, ${id}`);
		const moment = momentOf(server);
		for (const message of messagesAt(moment)) {
			await device.post(`/api/sensors/${id}/data`, message);
			// Version 1.2 takes seconds for an uptime in ms if they advance at that pace.
			await sleep(10);
		}
		await device.sensor(id, isLive ? moment.now : undefined);
		device.record("recipe", (await device.read(`/api/sensors/${id}/recipe`)).recipe);
	}
}

/** Uploads a backlog in Unix seconds, which advance by about one per millisecond. */
async function slowUpload(server: ComparedServer): Promise<void> {
	const device = server.client("HTTP upload, slow-backlog");
	for (const { level, ms } of backlog(momentOf(server).past)) {
		await device.post("/api/sensors/slow-backlog/data", { timestamp: Math.floor(ms / 1_000), level });
		await sleep(400);
	}
	await device.samples("slow-backlog");
}

async function gateways(server: ComparedServer): Promise<void> {
	for (const [id, messageAt] of Object.entries(GATEWAYS)) {
		const gateway = server.client(`HTTP, ${id}`);
		const { sensors } = await gateway.post(`/api/sensors/${id}/data`, messageAt(Date.now()));
		for (const sensorId of sensors) await gateway.sensor(sensorId);
	}
}

async function lineProtocol(server: ComparedServer): Promise<void> {
	const { now, past, run } = momentOf(server);
	const stamps: Record<string, (ms: number, us: number) => number | string> = {
		"/write?db=home": TIME_FORMS.nanoseconds!,
		"/write?db=home&precision=s": TIME_FORMS.seconds!,
		"/write?db=home&precision=ms": TIME_FORMS.milliseconds!,
		"/write?db=home&precision=u": TIME_FORMS.microseconds!,
		"/api/v2/write?org=home&bucket=climate&precision=ns": TIME_FORMS.nanoseconds!,
	};
	for (const [route, write] of Object.entries(stamps)) {
		const precision = /precision=(\w+)/.exec(route)?.[1] ?? "default";
		const client = server.client(`line protocol, precision ${precision}`);
		const lines = backlog(past).map(
			({ level, ms, us }) => `climate,room=${precision} co2=${level}i,open=true,note="ok" ${write(ms, us)}`,
		);
		await client.post(route, lines.join("\n"));
		await client.sensor(`climate/${precision}`);
	}

	const cases: Record<string, string[]> = {
		untimed: ["untimed load=0.5", "untimed load=0.5"],
		retried: times(2, () => `retried level=${run} ${past}000000`),
		// Lines with a timestamp of the last 2 s are separate samples, so `now` would make the result depend on speed.
		rewritten: times(3, (index) => `rewritten total=${index} ${now - MINUTE_MS}000000`),
		fast: [times(12, (index) => `fast level=${index} ${past * 1_000 + 250 * index}000`).join("\n")],
	};
	for (const [name, requests] of Object.entries(cases)) {
		const client = server.client(`line protocol, ${name}`);
		for (const request of requests) await client.post("/write", request);
		await client.samples(name);
	}

	for (const [sensorId, line] of Object.entries(HOUSE)) {
		const client = server.client(`house, ${sensorId.split("/").at(-1)}`);
		await client.post("/write", `${line} ${past}000000`);
		await client.sensor(sensorId);
	}
}

/** Lines of Home Assistant and Telegraf, by the ID of their sensor. */
const HOUSE = {
	"kWh/sensor/dryer": 'kWh,domain=sensor,entity_id=dryer friendly_name_str="Dryer",value=431.25',
	"climate.den/climate/den":
		'climate.den,domain=climate,entity_id=den temperature=21.5,temperature_unit_str="°C"',
	"climate.hall/climate/hall":
		'climate.hall,domain=climate,entity_id=hall temperature=68,temperature_unit_str="°F"',
	"switch.pump/switch/pump": 'switch.pump,domain=switch,entity_id=pump state="on",value=1',
	"system/pi": 'system,host=pi load1=0.5,uptime=86400i,uptime_format="1 day,  0:00",quoted="21.5"',
};
