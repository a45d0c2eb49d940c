import { mkdtempSync, readdirSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, relative } from "node:path";
import { SensoctoServer } from "../sensocto-server.ts";
import { freePort, respondsOk, SubjectProcess } from "../subject-process.ts";
import { versionOf } from "./peer.ts";

/** Timeout for a database to become ready, in ms. */
const READY_MS = 30_000;

/** A time range in ms of the field `lead` of the series `chest,person=PERSON`. `to` is exclusive. */
export interface LeadRange {
	readonly person: string;
	readonly from: number;
	readonly to: number;
}

/** A server that stores line protocol. */
export interface Store {
	readonly name: string;
	readonly version: string;
	readonly pid: number;
	readonly url: string;
	/** Returns the size of its data files, without write-ahead logs. */
	bytes(): number;
	/** Returns the path that reads the minimum and maximum of each of `intervals` parts of a range. */
	overview(range: LeadRange, intervals: number): string;
	/** Returns the path that reads all samples of a range as CSV. */
	samples(range: LeadRange): string;
	/** Makes written samples visible to queries. */
	flush?(): Promise<unknown>;
	stop(): Promise<void>;
}

/** Starts Sensocto with its embedded database. */
export async function startSensoctoStore(root: string, name = "Sensocto"): Promise<Store> {
	const server = await SensoctoServer.start(root, { RATE_LIMIT: "0", HOST_SENSOR: "false" });
	const id = (person: string): string => encodeURIComponent(`chest/${person}`);
	return {
		name,
		version: "",
		pid: server.pid,
		url: `http://127.0.0.1:${server.port}`,
		bytes: () => sizeOf(server.dataDir, /^pg[^/]*\/base\//),
		overview: ({ from, person, to }, intervals) =>
			`/api/sensors/${id(person)}/attributes/lead/history?from=${from}&to=${to - 1}&max_points=${2 * intervals}`,
		samples: ({ from, person, to }) =>
			`/api/export?sensors=${id(person)}&from=${from}&to=${to - 1}&format=csv`,
		stop: () => server.stop(),
	};
}

/** Starts Debian's InfluxDB on loopback, without usage reports. It writes its cache to disk after 2 s without writes. */
export async function startInfluxDb(root: string): Promise<Store> {
	const version = versionOf("influxd", "version", /InfluxDB v(\S+)/);
	const backupPort = await freePort();
	const server = await launch(root, "influxd", "/ping", /\.tsm$/, (folder, port) => ({
		args: [],
		env: {
			INFLUXDB_REPORTING_ENABLED: "false",
			INFLUXDB_MONITOR_STORE_ENABLED: "false",
			INFLUXDB_BIND_ADDRESS: `127.0.0.1:${backupPort}`,
			INFLUXDB_HTTP_BIND_ADDRESS: `127.0.0.1:${port}`,
			INFLUXDB_META_DIR: join(folder, "meta"),
			INFLUXDB_DATA_DIR: join(folder, "data"),
			INFLUXDB_DATA_WAL_DIR: join(folder, "wal"),
			INFLUXDB_DATA_CACHE_SNAPSHOT_WRITE_COLD_DURATION: "2s",
		},
	}));
	await fetch(`${server.url}/query?q=create+database+test`, { method: "POST" });
	const query = (columns: string, { from, person, to }: LeadRange, rest = ""): string => {
		const text = `select ${columns} from chest where person = '${person}' and time >= ${from}ms and time < ${to}ms ${rest}`;
		return `/query?db=test&epoch=ms&chunked=true&q=${encodeURIComponent(text)}`;
	};
	return {
		...server,
		name: "InfluxDB",
		version,
		overview: (range, intervals) =>
			query("min(lead), max(lead)", range, `group by time(${(range.to - range.from) / intervals}ms)`),
		samples: (range) => query("lead", range),
	};
}

/** Starts Debian's VictoriaMetrics on loopback, without its response cache. */
export async function startVictoriaMetrics(root: string): Promise<Store> {
	const version = versionOf("victoria-metrics", "-version", /tags-(v[\d.]+)/);
	const server = await launch(root, "victoria-metrics", "/health", /^(data|indexdb)\//, (folder, port) => ({
		args: [`-httpListenAddr=127.0.0.1:${port}`, `-storageDataPath=${folder}`, "-search.disableCache"],
		env: {},
	}));
	const selector = (person: string): string => encodeURIComponent(`chest_lead{person="${person}"}`);
	const seconds = ({ from, to }: LeadRange): string => `start=${from / 1_000}&end=${(to - 1) / 1_000}`;
	return {
		...server,
		name: "VictoriaMetrics",
		version,
		overview: (range, intervals) =>
			`/api/v1/query_range?query=rollup(${selector(range.person)})&${seconds(range)}&step=${(range.to - range.from) / intervals}ms`,
		samples: (range) =>
			`/api/v1/export/csv?format=__timestamp__:unix_ms,__value__&match[]=${selector(range.person)}&${seconds(range)}`,
		flush: () => fetch(`${server.url}/internal/force_flush`),
	};
}

async function launch(
	root: string,
	command: string,
	healthPath: string,
	dataFiles: RegExp,
	configure: (folder: string, port: number) => { args: string[]; env: Record<string, string> },
): Promise<Pick<Store, "bytes" | "pid" | "stop" | "url">> {
	const folder = mkdtempSync(join(tmpdir(), `sensocto-${command}-`));
	const port = await freePort();
	const url = `http://127.0.0.1:${port}`;
	const subject = new SubjectProcess({ command, cwd: root, ...configure(folder, port) });
	const stop = async (): Promise<void> => {
		await subject.stop();
		rmSync(folder, { recursive: true, force: true });
	};
	try {
		await subject.until(() => respondsOk(url + healthPath), READY_MS);
	} catch (error) {
		await stop();
		throw error;
	}
	return { pid: subject.pid, url, bytes: () => sizeOf(folder, dataFiles), stop };
}

/** Returns the total size of the files in a folder whose relative paths match. */
export function sizeOf(folder: string, pattern: RegExp): number {
	return readdirSync(folder, { recursive: true, withFileTypes: true })
		.filter((entry) => entry.isFile())
		.map((entry) => join(entry.parentPath, entry.name))
		.filter((file) => pattern.test(relative(folder, file)))
		.reduce((sum, file) => sum + (statSync(file, { throwIfNoEntry: false })?.size ?? 0), 0);
}
