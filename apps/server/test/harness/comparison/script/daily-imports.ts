import { HOUR_MS } from "@sensocto/protocol";
import type { ComparedServer } from "../compared-server.ts";
import type { RecordingClient } from "../recording-client.ts";
import { dayStart, iso, localTime, times } from "../script-times.ts";

/** A program that writes one file per day. */
interface Source {
	readonly file: string;
	readonly options?: (day: number) => Record<string, string>;
	readonly content: (day: number) => string;
	/** Set if the previous release refuses some days. */
	readonly mayFail?: true;
}

/** Returns a line for every third hour. A day's file includes the first hours of the next day, with the same values. */
function rows(day: number, lineAt: (ms: number, step: number) => string): string {
	const steps = times(10, (index) => 8 * day + index);
	return steps.map((step) => `${lineAt(dayStart(0) + step * 3 * HOUR_MS, step)}\n`).join("");
}

/** Returns a CSV file whose first column has ISO times. */
function table(header: string, cellsAt: (step: number, day: number) => string | number): Source {
	const content = (day: number): string =>
		`time,${header}\n${rows(day, (ms, step) => `${iso(ms)},${cellsAt(step, day)}`)}`;
	return { file: "data.csv", content };
}

function dateParts(ms: number): { year: string; month: string; day: string; clock: string } {
	const [year, month, day, clock] = localTime(ms).split(/[- ]/) as [string, string, string, string];
	return { year, month, day, clock };
}

const startOfDay = (day: number): Record<string, string> => ({ start: iso(dayStart(day)) });

const beatsOf = (day: number): number[] => times(80, (index) => 800 + 10 * ((index + day) % 7));

const SOURCES: Readonly<Record<string, Source>> = {
	"units-in-names": table(
		"power_kw,temp_f,humidity,Distance [km]",
		(step) => `${step / 10},${60 + step},45,3`,
	),
	"implied-types": table("hr,spo2,battery,weight,speed", (step) => `${60 + step},0.97,0.8,70.5,3`),
	vectors: table("acc_x,acc_y,acc_z,lat,lon", (step) => `${step},0,9.8,46.${step + 10},7.4`),
	"missing-values": table(
		"temperature,rain",
		(step, day) => `${step % 5 ? 20 : -999},${day === 1 ? "" : step}`,
	),
	"texts-among-numbers": table("level", (step, day) => (day === 1 && step % 4 === 3 ? "ERR" : step)),
	"mostly-text-on-a-bad-day": {
		...table("level", (step, day) => (day > 0 && step % 8 > 1 ? "offline" : step)),
		mayFail: true,
	},
	states: table("state,running", (step) => `${step % 2 ? "heating" : "idle"},${step % 2 === 1}`),
	"corrected-values": table("total_kwh", (step, day) => step + day / 10),
	quotient: table("VO2/kg,Weight/kg", (step) => `${40 + step / 10},70`),
	"new-column": {
		file: "data.csv",
		content: (day) =>
			(day === 0 ? table("co2", Number) : table("co2,pressure_hPa", (n) => `${n},1003`)).content(day),
	},
	"changed-unit": {
		mayFail: true,
		file: "data.csv",
		content: (day) => (day < 2 ? table("temp [°C]", () => 20) : table("temp [°F]", () => 68)).content(day),
	},
	german: {
		file: "Messwerte.csv",
		options: () => ({ zone: "Europe/Berlin", date_order: "day" }),
		content: (day) =>
			`Datum;Uhrzeit;Temperatur [°C]\n${rows(day, (ms, step) => {
				const date = dateParts(ms);
				return `${date.day}.${date.month}.${date.year};${date.clock};${step},5`;
			})}`,
	},
	american: {
		file: "logger.csv",
		options: () => ({ date_order: "month" }),
		content: (day) =>
			`Plot Title: Cellar\n#,"Date Time, GMT-05:00","Temp, °F"\n${rows(day, (ms, step) => {
				const date = dateParts(ms);
				return `${step + 1},${date.month}/${date.day}/${date.year} ${date.clock},${50 + step}.5`;
			})}`,
	},
	"zone-above-the-table": {
		file: "station.csv",
		options: () => ({ zone: "Asia/Kolkata" }),
		content: (day) =>
			`Time zone,Asia/Kolkata\n\ntime,rain_mm,wind\n${rows(day, (ms, step) => `${localTime(ms)},${step},4`)}`,
	},
	"two-dates": {
		file: "data.csv",
		content: (day) =>
			`startDate,endDate,steps\n${rows(day, (ms, step) => `${iso(ms)},${iso(ms + HOUR_MS)},${step}`)}`,
	},
	"fractional-seconds": {
		file: "data.csv",
		content: (day) => `timestamp,level\n${rows(day, (ms, step) => `${ms / 1_000}.123756,${step}`)}`,
	},
	"no-header": { file: "pond.csv", content: (day) => rows(day, (ms, step) => `${iso(ms)},${step},7.5`) },
	"no-header-and-a-restart": {
		file: "shed.csv",
		content: (day) => {
			const cellsAt = (step: number): string => (step % 8 === 0 ? ",," : `${step},55,1003`);
			return rows(day, (ms, step) => `${iso(ms)},${step % 8 === 3 ? "boot,wifi,ready" : cellsAt(step)}`);
		},
	},
	"serial-number-above-the-header": {
		file: "meter.csv",
		content: (day) => `4711\n${table("voltage,current,power", (step) => `230,${step},5`).content(day)}`,
	},
	"long-format": {
		file: "history.csv",
		content: (day) =>
			`entity_id,state,last_changed\n${rows(day, (ms, step) => `sensor.${step % 2 ? "hall" : "attic"}_temperature,${step},${iso(ms)}`)}`,
	},
	participants: table("participant,score", (step) => `P${step % 2},${step}`),
	log: {
		file: "serial.log",
		content: (day) => rows(day, (ms, step) => `${localTime(ms)} Temp: ${step}.5 C, Humidity: 40 %`),
	},
	json: {
		file: "readings.json",
		content: (day) =>
			`[${rows(day, (ms, step) => `{"time": ${ms}, "air": {"co2": ${600 + step}}},`).slice(0, -2)}]`,
	},
	"json-lines": {
		file: "readings.ndjson",
		content: (day) =>
			rows(
				day,
				(ms, step) =>
					`{"attribute_id": "heartrate", "payload": ${60 + step}, "timestamp": ${ms / 1_000}.12375}`,
			),
	},
	"line-protocol": {
		file: "export.lp",
		content: (day) => rows(day, (ms, step) => `climate,room=lab co2=${600 + step}i,temp=21.5 ${ms}750000`),
	},
	senml: {
		file: "pack.json",
		content: (day) => {
			const records = rows(
				day,
				(ms, step) => `{"bn": "tank:", "n": "level", "u": "m", "v": ${step}, "t": ${ms / 1_000}.12375},`,
			);
			return `[${records.slice(0, -2)}]`;
		},
	},
	track: {
		file: "walk.gpx",
		content: (day) => {
			const points = rows(
				day,
				(ms, step) => `<trkpt lat="46.${step + 10}" lon="7.4"><ele>540</ele><time>${iso(ms)}</time></trkpt>`,
			);
			return `<?xml version="1.0"?>\n<gpx version="1.1" creator="Watch"><trk><trkseg>\n${points}</trkseg></trk></gpx>`;
		},
	},
	"beats-in-ms": { file: "rr.txt", options: startOfDay, content: (day) => beatsOf(day).join("\n") },
	"beats-in-seconds": {
		file: "morning.csv",
		options: startOfDay,
		content: (day) =>
			`IBI\n${beatsOf(day)
				.map((ms) => ms / 1_000)
				.join("\n")}`,
	},
	"beats-named-by-the-file": {
		file: "ibi.csv",
		content: (day) => {
			let time = dayStart(day);
			const lines = beatsOf(day).map((ms) => {
				time += ms;
				return `${iso(time)},${ms / 1_000}`;
			});
			return `time,value\n${lines.join("\n")}`;
		},
	},
	"stated-rate": {
		file: "belt.txt",
		content: (day) =>
			`Sample rate: 10 Hz\nStart time,${localTime(dayStart(day))}\nresp\n${times(100, (n) => Math.sin(n / 6).toFixed(3)).join("\n")}`,
	},
	"chosen-types": {
		...table("CH1,Marker", (step) => `${step},x`),
		options: () => ({
			signals: '{"CH1": {"name": "Skin", "type": "temperature", "unit": "°F"}, "Marker": {"skip": true}}',
		}),
	},
	recipe: {
		...table("raw", (step) => (step === 9 ? 8888 : 10 * step)),
		options: () => ({
			recipe: '{"version": 1, "columns": {"raw": {"factor": 0.1, "unit": "cm", "missing": [8888]}}}',
		}),
	},
};

/** Imports a file, records the result, and returns it. */
export async function importFile(
	client: RecordingClient,
	name: string,
	content: string | Uint8Array,
	options: Record<string, string> = {},
): Promise<{ id: string; sensors: string[] } | undefined> {
	const query = new URLSearchParams({ name, wait: "60", ...options });
	const upload = client.with({ "content-type": "application/octet-stream" });
	const { body, status } = await upload.unrecorded("POST", `/api/imports?${query}`, content);
	client.check(`import of ${name}`, body.import?.state === "done", body);
	const { problems = [], ...result } = body.import ?? body;
	const messages = problems.map(({ message, ...rest }: { message: string }) => ({ name: message, ...rest }));
	client.record(`import of ${name}`, { status, ...result, problems: messages });
	return body.import;
}

/** Imports each source's files into one sensor, day by day. The second run starts with a day that is already imported. */
export async function dailyImports(server: ComparedServer): Promise<void> {
	for (const [name, { content, file, mayFail, options }] of Object.entries(SOURCES)) {
		const client = server.client(`daily import, ${name}`);
		const sensor = `daily-${name}`;
		for (const day of [server.run, server.run + 1])
			await importFile(mayFail ? client.mayFail : client, file, content(day), { sensor, ...options?.(day) });
		await client.sensor(sensor);
	}
}
