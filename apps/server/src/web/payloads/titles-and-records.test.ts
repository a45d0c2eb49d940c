import { describe, expect, it } from "vitest";
import { TestDevice } from "./testing/test-device.ts";

const OLD = { recipe: { version: 1 } } as const;

async function posted(bodies: (string | object)[], device = new TestDevice()): Promise<string[]> {
	for (const body of bodies) await device.send("/a", body);
	return device.signals.map(([, id, , , values]) => `${id} ${values}`);
}

describe("a posted table", () => {
	const TABLE = "timestamp,level,flow\n2027-01-15T07:00:00Z,1.5,3\n2027-01-15T07:10:00Z,2.5,4\n";
	const SIGNALS = ["level 1.5,2.5", "flow 3,4"];
	const TITLES = [
		"Pump,,\n",
		"Pump\n",
		"sep=,\n",
		'"sep=,"\r\n',
		"sep=,\nPump,,\n,,\n",
		"Pump,,\nSite,North,\n",
	];

	it.each(TITLES)("is read below %j, also for a sensor of an earlier release", async (title) => {
		expect(await posted([title + TABLE])).toEqual(SIGNALS);
		expect(await posted([title + TABLE], new TestDevice(OLD))).toEqual(SIGNALS);
	});

	it.each(["Pump,North,Well\n", "Date,2027-01-15,\n", "Pump,,\nExported,2027-01-15,\n", "site=north\n"])(
		"is read below %j",
		async (title) => expect(await posted([title + TABLE])).toEqual(SIGNALS),
	);

	it.each(["Pump;\nlevel;flow\n1,5;3\n", "sep=|\nlevel|flow\n1.5|3\n"])(
		"needs no dates in %j",
		async (text) => expect(await posted([text])).toEqual(["level 1.5", "flow 3"]),
	);

	it("keeps every element of a vector, without a unit", async () => {
		const device = new TestDevice();
		expect(await posted(["q[0],q[1]\n5,6\n"], device)).toEqual(["q 5", "q_2 6"]);
		expect(device.signals.map(([, , , unit]) => unit)).toEqual([null, null]);
	});

	async function steps(header: string, row: (at: number) => string, device = new TestDevice()) {
		await device.send("/a", [header, ...[0, 1, 2, 3].map(row)].join("\n"));
		const times = device.signals.find(([, id]) => id === "temp")[5];
		return times.map((time) => time - times[0]);
	}

	it("does not take a constant column as its time", async () => {
		const logged = (at) => `2027-01-01 00:00:00,2027-01-03 10:0${at}:00,20`;
		expect(await steps("timestamp,logged,temp", logged)).toEqual([0, 60_000, 120_000, 180_000]);
		const elapsed = (at) => `2027-01-03 10:00:00,${(at / 2).toFixed(1)},20`;
		expect(await steps("start_time,t,temp", elapsed)).toEqual([0, 500, 1_000, 1_500]);
	});

	it("keeps the common time of rows that describe different things", async () => {
		const row = (at) => `2027-01-03 12:00:00,2027-01-03 10:0${at}:00,shelf ${at},20`;
		const device = new TestDevice();
		await device.send("/a", ["timestamp,logged,place,temp", ...[0, 1, 2].map(row)].join("\n"));
		const temps = device.signals.filter(([, id]) => id.endsWith("temp"));
		expect(temps.map(([, id]) => id)).toEqual(["shelf_0_temp", "shelf_1_temp", "shelf_2_temp"]);
		expect(new Set(temps.flatMap((signal) => signal[5])).size).toBe(1);
	});

	it.each(["time,lat,lon,altitude\n,deg,deg,ft", "time,lat [°],lon [°],altitude [ft]"])(
		"has a position below %j",
		async (header) => {
			const device = new TestDevice();
			await device.send("/a", `${header}\n2027-01-03T10:00:00Z,47,8,1000\n2027-01-03T10:01:00Z,47,8,1000`);
			expect(device.signals.map(([, id, , , [first]]) => [id, first])).toEqual([
				["position", expect.objectContaining({ latitude: 47, longitude: 8 })],
				["altitude", 1_000],
			]);
		},
	);

	it("is not confused with a form whose value has several lines", async () => {
		expect(await posted(["note=a\nb\nc"])).toEqual(["note a\nb\nc"]);
	});
});

describe("records that name their quantity", () => {
	it.each([
		(type, value) => ({ measurementId: "4097", measurementValue: value, type }),
		(type, value) => ({ type, value }),
		(type, value) => ({ quantity: type, note: `${type} probe`, value }),
		(type, value) => ({ sensorType: type, data: value }),
		(type, value) => ({ type, max: value, count: 0 }),
	])("keep their signals in any order and any group: %#", async (record) => {
		const [wind, rain] = [record("wind", 1), record("rain", 2)];
		const lists = [[wind, rain], [rain, wind], [rain], [[rain], [wind]], [[], [wind, rain]]];
		const signals = await posted(lists.map((m) => ({ m })));
		expect(signals.filter((each) => / [12]/.test(each))).toEqual([
			expect.stringMatching(/^m_wind\w* 1,1,1,1$/),
			expect.stringMatching(/^m_rain\w* 2,2,2,2,2$/),
		]);
	});

	it.each([
		(name, value) => ({ parameter: { name }, value }),
		(name, value) => ({ parameter: { name, units: "ppb" }, value }),
		(pollutant, concentration) => ({ pollutant, concentration }),
		(type, concentration) => ({ type, concentration }),
	])("keep the signals of pollutants, also at the top level: %#", async (record) => {
		const [dust, gas] = [record("pm10", 20), record("no2", 50)];
		const lists = [[dust, gas], [gas, dust], [gas]];
		expect(await posted(lists)).toEqual(["pm10 20,20", "no2 50,50,50"]);
		expect(await posted(lists.map((m) => ({ m })))).toEqual(["m_pm10 20,20", "m_no2 50,50,50"]);
	});

	const reading = (type, measurementValue, rest = {}) => ({ type, measurementValue, ...rest });

	it("are numbered if a name repeats", async () => {
		const m = [[reading("soil", 1)], [reading("soil", 2)]];
		expect(await posted([{ m }])).toEqual(["m_soil 1", "m_soil_2 2"]);
	});

	it("are told apart by their ids if their type is the same", async () => {
		const m = [7, 8].map((measurementId) => reading("report", measurementId, { measurementId }));
		expect(await posted([{ m }, { m: m.slice(1) }])).toEqual(["m_report_7 7", "m_report_8 8,8"]);
	});

	it("are told apart if they share the name of a room", async () => {
		const m = ["wind", "rain"].map((type, value) => ({ name: "roof", type, value }));
		expect(await posted([{ m }])).toEqual(["m_roof_wind 0", "m_roof_rain 1"]);
	});

	it("are told apart if they have times, also at the top level", async () => {
		const m = ["wind", "rain", "wind"].map((type, at) => reading(type, at, { time: 1_799_999_000 + at }));
		expect(await posted([{ m }])).toEqual(["m_wind 0,2", "m_rain 1"]);
		expect(await posted([m])).toEqual(["wind 0,2", "rain 1"]);
	});

	it("stay one series if only a remark changes", async () => {
		const m = ["rain ahead", "calm"].map((description, at) => ({
			description,
			time: 1_799_999_000 + at,
			value: at,
		}));
		expect(await posted([{ m }])).toEqual(["m 0,1"]);
	});
});
