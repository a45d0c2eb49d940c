import { execFile } from "node:child_process";
import { freePort } from "@sensocto/testkit";
import { serverSettings, TestServer } from "../../launch-server.ts";
import { RecordingClient } from "./recording-client.ts";
import { Transcript } from "./transcript.ts";

/** The programs of a release. */
export interface Release {
	readonly server: string;
	readonly cli: string;
}

/** What the script has set up on a server, and needs again after a restart: IDs and tokens, by name. */
export type SetUp = ReadonlyMap<string, string>;

/** The result of a command. */
export interface CommandResult {
	readonly code: number;
	readonly stdout: string;
	readonly stderr: string;
}

/** The server runs in its default mode: local programs need no token, and visitors come through a proxy. */
const SETTINGS = { TRUSTED_PROXIES: "127.0.0.1", SENSOR_GRACE_MS: "10000" };

/** A running release, and the transcript of its responses. */
export class ComparedServer {
	readonly process: TestServer;
	readonly mqttPort: number;
	readonly transcript = new Transcript();
	/** 0 on a new installation, and 1 on the data of that first run. */
	readonly run: number;
	readonly setUp: Map<string, string>;
	readonly #release: Release;

	private constructor(release: Release, server: TestServer, mqttPort: number, setUp: SetUp | undefined) {
		this.#release = release;
		this.process = server;
		this.mqttPort = mqttPort;
		this.run = setUp === undefined ? 0 : 1;
		this.setUp = new Map(setUp);
		this.transcript.name(server.dataDir, "data");
		for (const [name, value] of this.setUp) this.transcript.name(value, name);
	}

	/** @param setUp What an earlier run has left in `dataDir`. */
	static async launch(release: Release, dataDir: string, setUp?: SetUp): Promise<ComparedServer> {
		const mqttPort = await freePort();
		const settings = { ...SETTINGS, DATA_DIR: dataDir, MQTT_PORT: String(mqttPort) };
		const server = await TestServer.launch(settings, [process.execPath, [release.server]]);
		return new ComparedServer(release, server, mqttPort, setUp);
	}

	/** Returns a local program without a token, which records its responses under a subject. */
	client(subject: string): RecordingClient {
		return new RecordingClient(this, subject, {});
	}

	/** Creates something in the first run only, and returns its ID or token. */
	async once(name: string, create: () => Promise<string>): Promise<string> {
		const value = this.setUp.get(name) ?? (await create());
		this.setUp.set(name, value);
		this.transcript.name(value, name);
		return value;
	}

	/** Runs the release's command line tool on the server's data. */
	command(...args: string[]): Promise<CommandResult> {
		const own = { ...SETTINGS, DATA_DIR: this.process.dataDir, PORT: String(this.process.port) };
		const env = { ...process.env, ...serverSettings(own) };
		return new Promise((resolve) => {
			execFile(process.execPath, [this.#release.cli, ...args], { env }, (error, stdout, stderr) =>
				resolve({ code: Number(error?.code ?? 0), stdout, stderr }),
			);
		});
	}
}
