import { spawnSync } from "node:child_process";
import { cpSync, existsSync, readFileSync, writeFileSync } from "node:fs";
import path from "node:path";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import type { View } from "@sensocto/protocol";
import { loadAutomerge } from "@sensocto/room-doc";
import { CLI_PROGRAM, findExternalData, freePort, launchProcess, waitUntil } from "@sensocto/testkit";
import mqtt from "mqtt";
import pg from "pg";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import {
	startTemporaryDatabase,
	type TemporaryDatabase,
} from "../../src/infrastructure/database/temporary-database.ts";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import { BackupFile } from "../../src/storage/backup/backup-file.ts";
import { AUTH_REQUIRED, Caller } from "../harness/access-fixture.ts";
import { type Answer, BrowserSession, register } from "../harness/browser-session.ts";
import { connect } from "../harness/cluster-clients.ts";
import { DocumentPage } from "../harness/document-page.ts";
import { finishedPractice } from "../harness/finished-practice.ts";
import { startMailServer } from "../harness/mail-server.ts";
import { packHistory } from "../harness/pack-history.ts";
import { embeddedConnection } from "../harness/query-database.ts";
import { recordedResponse } from "../harness/released-responses.ts";
import { answersOf } from "../harness/stable-responses.ts";
import { totpCode } from "../harness/totp-code.ts";
import { TestServer, temporaryDirectory } from "../launch-server.ts";

const FIXTURES = path.join(import.meta.dirname, "../released");
/** Complete data directories, if available. */
const DIRECTORIES = findExternalData("released");

const read = (...file: string[]) => readFileSync(path.join(...file), "utf8");
/** Returns the path of a release's archived data directory, if it is available. */
const archiveOf = (release: string): string | undefined =>
	DIRECTORIES &&
	["data.tar.xz", "data-folder.tar.xz"].map((name) => path.join(DIRECTORIES, release, name)).find(existsSync);

type Settings = Readonly<Record<string, string>>;

let temporary: TemporaryDatabase;
/** Without one, the start would mark the stored alarms' email as failed. */
let mailServer: Awaited<ReturnType<typeof startMailServer>>;
beforeAll(async () => {
	[temporary, mailServer] = await Promise.all([startTemporaryDatabase(), startMailServer()]);
});
afterAll(() => Promise.all([temporary?.stop(), mailServer?.stop()]));

function dumpUrlOf(release: string): string {
	const { password, port, user } = temporary.database.pool.options;
	return `postgres://${user}:${password}@127.0.0.1:${port}/released_${release}`;
}

/** Starts a server on the SQL dump of a release and on a copy of its `data` directory, if it has one. */
async function launchOnDump(release: string, settings: Settings): Promise<TestServer> {
	await temporary.database.pool.query(`create database released_${release}`);
	const databaseUrl = dumpUrlOf(release);
	const client = new pg.Client(databaseUrl);
	await client.connect();
	await client.query(read(FIXTURES, release, "database.sql"));
	await client.end();
	const dataDir = temporaryDirectory();
	const files = path.join(FIXTURES, release, "data");
	if (existsSync(files)) cpSync(files, dataDir, { recursive: true });
	return TestServer.launch({
		DATABASE_URL: databaseUrl,
		DATA_DIR: dataDir,
		SIMULATOR_ENABLED: "true",
		...settings,
	});
}

/** Starts a server on the complete data directory of a release. */
function launchOnArchive(release: string, settings: Settings): Promise<TestServer> {
	const dataDir = temporaryDirectory();
	expect(spawnSync("tar", ["-xJf", archiveOf(release)!, "-C", dataDir, "--strip-components=1"]).status).toBe(
		0,
	);
	return TestServer.launch({ DATA_DIR: dataDir, SIMULATOR_ENABLED: "true", ...settings });
}

/** Restores the backup file of a release into an empty directory, and starts a server on it. */
async function launchOnBackup(
	release: string,
	settings: Settings,
	name = "backup",
	flags: readonly string[] = [],
): Promise<TestServer> {
	const env = { DATA_DIR: temporaryDirectory() };
	const file = path.join(FIXTURES, release, name);
	const restore = await launchProcess(process.execPath, [CLI_PROGRAM, "restore", file, ...flags], { env });
	expect((await restore.exited).code, restore.output).toBe(0);
	return TestServer.launch({ ...env, SIMULATOR_ENABLED: "true", ...settings });
}

function launchOnEncryptedBackup(release: string, settings: Settings): Promise<TestServer> {
	const file = path.join(temporary.dataDir, "passphrase");
	writeFileSync(file, JSON.parse(read(FIXTURES, release, "keys.json")).passphrase);
	return launchOnBackup(release, settings, "backup.age", ["--passphrase-file", file]);
}

/** The stages at which the data is checked, in this order. */
const STAGES = ["as upgraded", "after its history has been packed"] as const;

/** Returns the connection settings of the database on which a release's data is being checked. */
function connectionOf(server: TestServer, release: string): pg.ClientConfig {
	const isEmbedded = existsSync(path.join(server.dataDir, "pg18"));
	return isEmbedded ? embeddedConnection(server.dataDir) : { connectionString: dumpUrlOf(release) };
}

/** Brings the history of a release to a stage. */
async function advance(server: TestServer, release: string, stage: (typeof STAGES)[number]): Promise<void> {
	if (stage !== "as upgraded") await packHistory(connectionOf(server, release));
}

/** Moves the expiry of the stored access tokens from 2036 to 3036, so that the tests do not expire with them. */
async function extendTokens(server: TestServer, release: string): Promise<void> {
	const client = new pg.Client(connectionOf(server, release));
	await client.connect();
	await client.query(`update tokens set expires_at = expires_at + interval '1000 years'
		where purpose = 'api' and extract(year from expires_at) = 2036`);
	await client.end();
}

/** Returns the recorded answers of a release, with the expiry dates that {@link extendTokens} sets. */
function recordedAnswers(release: string) {
	return JSON.parse(
		read(FIXTURES, release, "answers.json").replaceAll('"expires_at": "2036', '"expires_at": "3036'),
		(key, value) => {
			// A recipe no longer names the release whose rules it follows.
			if (key === "rules") return undefined;
			// The neighbour shares no room with the author of a public sensor's notes.
			if (key === "neighbour")
				for (const { author } of value["/api/sensors/bench/notes"]?.annotations ?? [])
					if (author.name === "Resident") author.name = "User";
			return key === "trends" && release === "bd038824" ? mainTrendOf(value) : value;
		},
	);
}

/** Version 1.5 has another rule for trends. The main kind keeps its end, and the verdict on coherence. */
function mainTrendOf([{ measures, to }]: Answer["body"]) {
	const { verdict, weeks } = measures.coherence;
	const coherence = expect.objectContaining({ verdict, weeks });
	return expect.arrayContaining([
		expect.objectContaining({ to, measures: expect.objectContaining({ coherence }) }),
	]);
}

/** Rounds all numbers of a response to a number of decimals. */
function rounded(response: object, decimals: number): object {
	const round = (_: string, value: unknown) =>
		typeof value === "number" ? Number(value.toFixed(decimals)) : value;
	return JSON.parse(JSON.stringify(response, round));
}

// A release without some kind of data has no test of it, which is not the same as a skipped test.
const itIf = (applies: boolean) => (applies ? it : () => {});
const describeIf = (applies: boolean) => (applies ? describe : () => {});

describe("release 9d9743a", () => {
	let server: TestServer;

	beforeAll(async () => {
		server = await launchOnDump("9d9743a", {});
	});
	afterAll(() => server?.stop());

	it.each(STAGES)("returns the stored data as that release did, %s", async (stage) => {
		await advance(server, "9d9743a", stage);
		const { answers, baseMs } = JSON.parse(read(FIXTURES, "9d9743a", "answers.json"));
		expect(await answersOf(server, baseMs)).toEqual(answers);
	});
});

const WITHIN = { timeout: 20_000 };
/** The reasons for "Cannot check" that do not depend on the age of the stored values. */
const STORED_REASONS = ["unknown_value", "no_value", "not_shared"];

const WITH_ACCOUNTS = [
	{ release: "3c44080", source: "an SQL dump", launch: launchOnDump },
	{ release: "3c44080", source: "a data directory", launch: launchOnArchive },
	{ release: "bf823ff5", source: "an SQL dump", launch: launchOnDump },
	{ release: "bf823ff5", source: "a data directory", launch: launchOnArchive },
	{ release: "bf823ff5", source: "a backup", launch: launchOnBackup },
	{ release: "6d3b48de", source: "a data directory", launch: launchOnArchive },
	{ release: "6d3b48de", source: "an encrypted backup", launch: launchOnEncryptedBackup },
	{ release: "9881cf1c", source: "a data directory", launch: launchOnArchive },
	{ release: "9881cf1c", source: "an encrypted backup", launch: launchOnEncryptedBackup },
	{ release: "f7b439a4", source: "a data directory", launch: launchOnArchive },
	{ release: "f7b439a4", source: "an encrypted backup", launch: launchOnEncryptedBackup },
	// Only the directory has stored results, so the same reports are read from them and computed again.
	{ release: "bd038824", source: "a data directory", launch: launchOnArchive },
	{ release: "bd038824", source: "an encrypted backup", launch: launchOnEncryptedBackup },
	{ release: "9ada8f91", source: "a data directory", launch: launchOnArchive },
	{ release: "9ada8f91", source: "an encrypted backup", launch: launchOnEncryptedBackup },
	{ release: "f60cb778", source: "a data directory", launch: launchOnArchive },
	{ release: "f60cb778", source: "an encrypted backup", launch: launchOnEncryptedBackup },
	{ release: "043d9ec7", source: "a data directory", launch: launchOnArchive },
	{ release: "043d9ec7", source: "an encrypted backup", launch: launchOnEncryptedBackup },
].filter(({ launch, release }) => launch !== launchOnArchive || archiveOf(release) !== undefined);

/** Tables that record when the server ran, which it did between a release's two backups. */
const RUN_TIMES = ["housekeeping", "server_runs"];

/** Returns a backup's entries, without what differs between two backups of the same data. */
async function entriesOf(release: string, name: string): Promise<object[]> {
	const { passphrase } = JSON.parse(read(FIXTURES, release, "keys.json"));
	const backup = await BackupFile.verify(path.join(FIXTURES, release, name), undefined, passphrase);
	const entries: object[] = [];
	for await (const { content, header } of backup.entries()) {
		if (header.kind === "manifest") entries.push({ ...header, createdAt: null, secret: null });
		else if (header.kind === "table" && RUN_TIMES.includes(header.name)) entries.push(header);
		else entries.push({ ...header, content: (await buffer(Readable.from(content))).toString("latin1") });
	}
	return entries;
}

// A restore treats both kinds alike once it has opened the file, so only the encrypted one is restored below.
it.each(WITH_ACCOUNTS.filter(({ launch }) => launch === launchOnEncryptedBackup))(
	"reads the same data from the plain and the encrypted backup of release $release",
	async ({ release }) => {
		expect(await entriesOf(release, "backup")).toEqual(await entriesOf(release, "backup.age"));
	},
);

describe.each(WITH_ACCOUNTS)("release $release from $source", ({ launch, release }) => {
	/** The password, the passphrase, the tokens and the TOTP key are valid for this sample data only. */
	const keys = JSON.parse(read(FIXTURES, release, "keys.json"));
	const answers = recordedAnswers(release);
	const room = `/api/rooms/${keys.room}`;
	const callers: Record<string, Record<string, string>> = {
		anonymous: {},
		token: { authorization: `Bearer ${keys.access_token}` },
	};
	const people = ["owner", "member", "maker", "learner"].filter((name) => name in answers);
	const personalTokens: Record<string, string> = {
		...keys.studio_tokens,
		...keys.course_tokens,
		...keys.circle_tokens,
		...keys.house_tokens,
		...keys.team_tokens,
	};
	let server: TestServer;
	let mqttPort: number;

	/** Reports a test as skipped once the data that it needs has expired. */
	const itUntilExpiry = (data: string) => it.skipIf(Date.now() >= keys.until?.[data] * 1_000);
	const as = (name: string) => new Caller(server, personalTokens[name]!);
	const headersOf = (name: string) => callers[name] ?? { authorization: `Bearer ${personalTokens[name]}` };
	const exported = (name: string, query: string) =>
		recordedResponse(server, `/api/export?sensors=${query}&format=ndjson`, headersOf(name));

	beforeAll(async () => {
		mqttPort = await freePort();
		server = await launch(release, {
			...AUTH_REQUIRED,
			MQTT_PORT: String(mqttPort),
			SMTP_URL: mailServer.url,
		});
		await extendTokens(server, release);
		for (const name of people) {
			const browser = new BrowserSession(server);
			const credentials = { email: `${name}@example.org`, password: keys.password };
			expect((await browser.post("/api/auth/sign-in/email", credentials)).status).toBe(200);
			callers[name] = { cookie: browser.cookie };
		}
		const [stranger, earlier] = ["stranger@example.org", mailServer.mails.length];
		const mailed = () => mailServer.mails.slice(earlier).find(({ to }) => to === stranger);
		const readLink = async () => /http\S+/.exec((await waitUntil(mailed)).text)![0];
		callers.stranger = { cookie: (await register(server, stranger, undefined, undefined, readLink)).cookie };
	});
	afterAll(() => server?.stop());

	it.each(STAGES)("returns the accounts, samples, room and files, %s", async (stage) => {
		await advance(server, release, stage);
		for (const name of [...people, ...Object.keys(personalTokens).filter((each) => each in answers)]) {
			const headers = headersOf(name);
			for (const [route, expected] of Object.entries<object>(answers[name]))
				expect
					.soft(await recordedResponse(server, route, headers), `${name}: ${route}`)
					.toMatchObject(expected);
		}
	});

	it("accepts the stored access token", async () => {
		expect(await recordedResponse(server, "/api/sensors/belt", callers.token!)).toMatchObject(answers.token);
	});

	itIf("totp" in keys)("requires and accepts the stored second factor", async () => {
		const browser = new BrowserSession(server);
		const tokens = () => recordedResponse(server, "/api/me/tokens", { cookie: browser.cookie });
		await browser.post("/api/auth/sign-in/email", { email: "careful@example.org", password: keys.password });
		const before = await tokens();
		await browser.post("/api/auth/two-factor/verify-totp", { code: totpCode(keys.totp) });
		expect({ "before the code": before, "after the code": await tokens() }).toEqual(answers["two-factor"]);
	});

	itIf("session" in keys)("still shows the member who has read her history", async () => {
		const { reads } = await recordedResponse(server, "/api/me/data", callers.member!);
		const read = {
			at: "2026-12-27T08:51:04.159Z",
			reader: "Owner",
			action: "read history",
			sensor_id: "strap",
		};
		expect(reads).toContainEqual(expect.objectContaining(read));
	});

	it("loads the stored room document", async () => {
		await loadAutomerge();
		const page = new DocumentPage(`${server.url}?token=${keys.access_token}`, keys.room);
		try {
			await page.join();
			const { annotations } = answers.member[`${room}/annotations`];
			const notes = annotations.map(({ data }: { data: { text: string } }) => data.text).sort();
			await expect.poll(() => page.notes, { timeout: 20_000 }).toEqual(notes);
			expect(JSON.stringify(page.doc.state)).toContain(keys.media);
		} finally {
			await page.close();
		}
	});

	/** Returns the responses to those callers who may read a route, by name. All others must be refused. */
	async function responsesTo(route: string, names: readonly string[]) {
		const responses: Record<string, Record<string, unknown>> = {};
		for (const name of names) {
			const response = await recordedResponse(server, route, headersOf(name));
			if (response.http_status === undefined) responses[name] = response;
			else expect([401, 403, 404], `${name}: ${route}`).toContain(response.http_status);
		}
		return responses;
	}

	const sensorRoutes = (id: string, attribute: string): string[] => [
		`/api/sensors/${id}`,
		`/api/sensors/${id}/attributes/${attribute}/history?from=0&to=4102444800000`,
		`/api/export?sensors=${id}&format=ndjson`,
	];
	const inRoom = ["member", "owner", "token"];
	const sessionRoutes: [string, string[], string[]][] = [
		["the member's sensor in a session", sensorRoutes("strap", "rr"), inRoom],
		["the session's report", [`/api/reports/${keys.session}?only=people`], inRoom],
	];

	it.each<[string, string[], string[]]>([
		["the owner's sensor in the room", sensorRoutes("belt", "heartrate"), inRoom],
		["the member's sensor in the room", sensorRoutes("phone", "geolocation"), inRoom],
		["the owner's imported sensor", sensorRoutes(keys.imported, "temperature"), ["owner", "token"]],
		["the private room", [room, `${room}/members`, `${room}/annotations`, keys.media], inRoom],
		...("session" in keys ? sessionRoutes : []),
	])("grants read access to %s to exactly the same callers", async (_, routes, allowed) => {
		for (const route of routes) {
			const readers = Object.keys(await responsesTo(route, Object.keys(callers)));
			expect.soft(readers.sort(), route).toEqual(allowed);
		}
	});

	async function expectRecipe(owner: Caller, sensor: string, key = sensor): Promise<void> {
		const { recipe } = await owner.ok("GET", `/api/sensors/${sensor}/recipe`);
		expect(recipe, sensor).toMatchObject(answers.recipes[key]);
	}

	async function expectNamesAndUnits(owner: Caller, id: string, key = id): Promise<void> {
		const { sensor } = await owner.ok("GET", `/api/sensors/${id}`);
		const attributes: Record<string, object> = {};
		for (const attribute of sensor.attributes) attributes[attribute.attribute_id] = attribute;
		expect({ ...sensor, attributes }, id).toMatchObject(answers["names and units"][key]);
	}

	describeIf("workshop" in keys)("the workshop", () => {
		const maker = () => new Caller(server, keys.workshop_token);

		it("returns the stored recipes", async () => {
			for (const sensor of ["tank", "boiler", "porch"]) await expectRecipe(maker(), sensor);
		});

		it("returns the stored alarm states", async () => {
			const { thresholds } = await maker().ok("GET", "/api/me/thresholds");
			const states: Record<string, object> = {};
			for (const { attribute_id, id, status } of thresholds) {
				// The stored values are old by now, so an alarm that was OK may be reported as one that cannot be checked.
				const isStale = status.state === "cannot_check" && !STORED_REASONS.includes(status.reason);
				states[`${id} ${attribute_id}`] = isStale ? { cause: null, reason: null, state: "ok" } : status;
			}
			expect(states).toMatchObject(answers["alarm states"]);
		});

		it("opens with the stored playback and camera", async () => {
			const socket = connect(`${server.url}?token=${keys.workshop_token}`);
			onTestFinished(() => socket.close());
			const channel = socket.channel(`room:${keys.workshop}`, { live: true });
			const players: Record<string, unknown> = {};
			for (const event of Object.keys(answers.players))
				channel.on(event, (state) => {
					players[event] ??= state;
				});
			await channel.join();
			await expect.poll(() => players, WITHIN).toMatchObject(answers.players);
		});

		it("reads a new message with the stored recipe", async () => {
			const start = Math.floor(Date.now() / 1_000) * 1_000;
			const started = new Date(start - 1_000).toISOString();
			await maker().feed("tank", { started, samples: [{ offset: 1, raw: 1234 }] });
			const newest = async () =>
				(await maker().ok("GET", "/api/sensors/tank")).sensor.attributes[0].last_value;
			await expect
				.poll(newest, WITHIN)
				.toMatchObject({ payload: answers["a new message"].value, timestamp: start });
		});

		it("undoes a shift with the object that the release returned", async () => {
			const { samples } = await maker().ok("POST", "/api/sensors/drifted/samples/shift", keys.undo);
			expect({ samples, export: await exported("maker", "drifted") }).toEqual(answers.undo);
		});
	});

	describeIf("studio" in keys)("the studio", () => {
		it("returns the stored grants, with their pauses and audiences", async () => {
			for (const [name, expected] of Object.entries<object>(answers.grants)) {
				const { sensors } = await as(name).ok("GET", "/api/me/data");
				const grants: Record<string, object> = {};
				for (const { rooms, sensor_id } of sensors) grants[sensor_id] = rooms;
				expect(grants, name).toMatchObject(expected);
			}
		});

		it("returns the stored recipes", async () => {
			for (const sensor of ["kiln", "cistern"]) await expectRecipe(as("teacher"), sensor);
		});

		it("still cannot check the overdue signal, nor the limits that await conversion", async () => {
			const { thresholds } = await as("teacher").ok("GET", "/api/me/thresholds");
			const states: Record<string, object> = {};
			for (const { sensor_id, status } of thresholds) states[sensor_id] = status;
			expect(states).toMatchObject(answers["unchecked alarms"]);
		});

		it("lists the stored edits", async () => {
			const { edits } = await as("teacher").ok("GET", "/api/sensors/scale/edits");
			// Whether an edit can still be undone depends on its age.
			expect(edits.map((edit: object) => ({ ...edit, undo_problem: null }))).toMatchObject(answers.edits);
		});

		it("shows the projection of another server's room for as long as its ticket lasts", async () => {
			const { leader } = await as("teacher").ok("GET", `/api/rooms/${keys.remote_room}/leader`);
			const hasExpired = Date.now() > keys.remote_until * 1_000;
			expect(leader).toMatchObject({ room: hasExpired ? null : answers.projection });
		});

		it("gives a new sensor the attributes of its stored type", async () => {
			const keeper = as("keeper");
			await keeper.feed("new-gauge", { depth: 80 }, "?sensor_type=gauge");
			const attributes = async () => (await keeper.ok("GET", "/api/sensors/new-gauge")).sensor.attributes;
			// The stored type has no attribute type, so that of a new signal follows from its name.
			const expected = answers["a new gauge"].map((each) => ({ ...each, attribute_type: "depth" }));
			await expect.poll(attributes, WITHIN).toMatchObject(expected);
		});

		it("undoes a stored shift, and leaves the samples that arrived after it", async () => {
			await as("teacher").ok("POST", `/api/sensors/slow/edits/${keys.shift_edit}/undo`, {});
			expect(await exported("teacher", "slow")).toEqual(answers["undo of an edit"]);
		});
	});

	// The client shares their practice with the coach, and has paused that once. The friend shares none. The keeper is an admin.
	describeIf("course" in keys)("the course", () => {
		const sessions: Record<string, string> = {
			...keys.sent_practice,
			meeting: keys.course_session,
			deleted: keys.deleted_practice,
		};

		/** Returns a part of the response to each caller who may read a route. */
		async function readByAll(route: string, part: (response: Answer["body"]) => unknown) {
			const responses = await responsesTo(route, Object.keys({ ...callers, ...personalTokens }));
			return Object.fromEntries(Object.entries(responses).map(([name, response]) => [name, part(response)]));
		}

		it.each<[string, string[], object?]>([
			["first", ["client", "coach"], { before: 2, after: 3 }],
			["with a pause", ["client", "coach"], { before: 1, after: 5 }],
			["resting", ["client", "coach"]],
			["resonance", ["client", "coach"]],
			["guessed", ["client", "coach"]],
			// These two may lie in the pause of sharing.
			["guessed before a pause", ["client"]],
			["guessed across a pause", ["client"]],
			["not shared", ["friend"], { after: 4 }],
			["meeting", ["client", "coach", "friend", "keeper"]],
			["deleted", []],
		])("shows the session '%s' and its feelings to exactly %j", async (name, readers, feeling) => {
			const toEach = (value: unknown) => Object.fromEntries(readers.map((reader) => [reader, value]));
			const id = sessions[name];
			expect(await readByAll(`/api/sessions/${id}`, ({ session }) => session.id)).toStrictEqual(toEach(id));
			const feelings = await readByAll(
				`/api/reports/${id}?only=people`,
				({ report }) => report.people[0].feeling,
			);
			expect(feelings).toStrictEqual(toEach(feeling));
		});

		it("lists the same sessions in a person's progress for each reader", async () => {
			const nameOf = ({ from, id }: { from: string; id: string }) =>
				Object.keys(sessions).find((name) => sessions[name] === id) ?? from.slice(0, 10);
			async function progressOf(person: string) {
				const route = `/api/progress?person=${keys.course_people[person]}`;
				const lists = await readByAll(route, (progress) => progress.sessions.map(nameOf).join(", "));
				return Object.fromEntries(Object.entries(lists).filter(([, list]) => list !== ""));
			}
			const earlier = "2026-12-25, 2026-12-18, 2026-12-11, 2026-12-04, first";
			expect(await progressOf("client")).toEqual({
				client: `guessed, guessed across a pause, meeting, with a pause, resonance, guessed before a pause, ${earlier}`,
				coach: `guessed, meeting, with a pause, resonance, ${earlier}`,
				keeper: "meeting",
			});
			expect(await progressOf("friend")).toEqual({
				coach: "meeting",
				friend: "meeting, not shared",
				keeper: "meeting",
			});
		});

		it("exports the same number of practice samples to each reader", async () => {
			const counts = (query: string) =>
				readByAll(`/api/export?sensors=${query}&format=ndjson`, ({ samples }) => samples);
			const [ofClient, ofFriend] = [keys.practice_sensor, "phone-practice~1a5eb24ff0"];
			expect(await counts(`${ofClient}&shared_only=true`)).toEqual({ client: 2_244, coach: 2_030 });
			expect(await counts(ofClient)).toEqual({ client: 2_244, coach: 2_030, keeper: 2_244 });
			expect(await counts(`${ofFriend}&shared_only=true`)).toEqual({ friend: 100 });
			expect(await counts(ofFriend)).toEqual({ friend: 100, keeper: 100 });
		});

		it("shows a personal plan only to its person and the coach", async () => {
			const counts = await readByAll(`/api/rooms/${keys.course}/practice-plans`, ({ plans }) => plans.length);
			expect(counts).toEqual({ client: 2, coach: 2, friend: 1, keeper: 0 });
		});

		it("keeps a practice deleted when its phone sends it again", async () => {
			const sent = await as("client").ok("PUT", `/api/practice/${sessions.deleted}`, {
				person_id: keys.course_people.client,
				name: "Practice",
				device: { id: "phone", name: "Phone" },
				from: new Date(Date.now() - 60_000).toISOString(),
				duration_ms: 1_000,
				plan: [{ name: "Rest", duration_s: 1 }],
				signals: [],
			});
			const stored = await recordedResponse(server, `/api/sessions/${sessions.deleted}`, headersOf("client"));
			expect([sent, stored]).toMatchObject(answers["a deleted practice"]);
		});

		it("replaces its owner's former name in the name of a new device", async () => {
			await as("client").feed("clip", { steps: 1 }, `?sensor_name=${encodeURIComponent("Marra’s clip")}`);
			const { sensor } = await as("client").ok("GET", "/api/sensors/clip");
			expect(sensor.sensor_name).toBe(answers["a former name"]);
		});

		it("returns the stored recipes", async () => {
			for (const sensor of ["meter%2Fa", "tray", "vat"]) await expectRecipe(as("grower"), sensor);
		});

		it("returns the number of replaced points", async () => {
			const { replaced } = await as("grower").ok("GET", "/api/sensors/meter%2Fa/edits");
			expect(replaced).toBe(answers["replaced points"]);
		});

		it("returns the alarms of silent signals, with their acknowledgements", async () => {
			const { thresholds } = await as("grower").ok("GET", "/api/me/thresholds");
			const alarms: Record<string, object> = {};
			for (const threshold of thresholds) alarms[threshold.sensor_id] = threshold;
			// This signal reports only changes, so its state depends on how long the server has run.
			alarms.leak = { ...alarms.leak, alarm: null, status: null };
			expect(alarms).toMatchObject(answers["silent signals"]);
		});

		it("offers the awaited conversion only for the factor that the stored samples lack", async () => {
			const { vat } = answers.recipes;
			const offers: object[] = [];
			for (const recipe of [{ ...vat, columns: { raw: { factor: 1 } } }, vat])
				offers.push((await as("grower").ok("PUT", "/api/sensors/vat/recipe", { recipe })).conversions);
			expect(offers).toMatchObject(answers["an awaited conversion"]);
		});
	});

	// The walker shares their practice with the guide. Their phone `tablet` is withdrawn, and `spare` is private.
	describeIf("circle" in keys)("the circle", () => {
		it("returns the stored recipes, accepted conversions and custom webhook", async () => {
			for (const sensor of ["tariff", "barrel", "churn"]) await expectRecipe(as("tinker"), sensor);
			for (const [sensor, expected] of Object.entries<object>(answers["accepted offers"])) {
				const { edits } = await as("tinker").ok("GET", `/api/sensors/${sensor}/edits`);
				expect(edits.map((edit: object) => ({ ...edit, undo_problem: null }))).toMatchObject(expected);
			}
			const { thresholds } = await as("keeper").ok("GET", "/api/me/thresholds");
			expect(thresholds).toContainEqual(expect.objectContaining(answers["a custom webhook"]));
		});

		it("computes the same statistics", async () => {
			for (const [query, recorded] of Object.entries<Answer["body"]>(answers.statistics)) {
				// The signals are evenly sampled, so the last sample before an outage now counts like any other.
				const periods = recorded.periods.map((period: { count: number; sum: number }) => ({
					...period,
					mean: expect.closeTo(period.sum / period.count, 3),
				}));
				const expected = { ...recorded, periods };
				const route = `/api/sensors/mains/attributes/${query}&from=2026-10-24&to=2026-10-26&zone=Europe/Berlin`;
				expect(rounded(await as("tinker").ok("GET", route), 6), query).toMatchObject(expected);
			}
		});

		it("replaces the sample at an exact timestamp", async () => {
			await as("tinker").ok("POST", "/api/sensors/tariff/data", { time: "2027-01-05T11:00:00", price: 25 });
			await expect
				.poll(() => exported("tinker", "tariff&from=2027-01-01T00:00:00Z&to=2027-01-06T00:00:00Z"), WITHIN)
				.toEqual(answers["an exact timestamp"][0]);
		});

		itUntilExpiry("guests' devices")("keeps the guests' devices", async () => {
			for (const [name, token] of Object.entries<string>(keys.guest_tokens)) {
				const get = (route: string) => recordedResponse(server, route, { authorization: `Bearer ${token}` });
				expect([await get("/api/me/devices"), await get("/api/sessions")], name).toMatchObject(
					answers["guests' devices"][name],
				);
			}
		});

		itUntilExpiry("late uploads")("applies a stored stop to a practice that has waited", async () => {
			for (const { body, id } of Object.values<Answer["body"]>(keys.late_uploads))
				await as("rambler").ok("PUT", `/api/practice/${id}`, body);
			for (const [name, expected] of Object.entries(answers["late uploads"]))
				expect(await exported(name, keys.phones.drawer), name).toEqual(expected);
		});

		it("keeps a stored withdrawal when the person shares with another room", async () => {
			const walker = as("walker");
			const room = await as("tinker").room(walker);
			await walker.ok("PUT", `${room.path}/practice`);
			const id = uuidV7(Date.now());
			const practice = finishedPractice(keys.walker, Date.now(), 1);
			await walker.ok("PUT", `/api/practice/${id}`, {
				...practice,
				device: { id: "tablet", name: "Tablet" },
			});
			expect(Object.keys(await responsesTo(`/api/sessions/${id}`, ["guide", "tinker"]))).toEqual(["tinker"]);
		});
	});

	// The resident has Home Assistant, an ESPHome board and Telegraf.
	describeIf("house_sensors" in keys)("the house", () => {
		const sensors: string[] = keys.house_sensors?.map(encodeURIComponent);

		it("returns the stored recipes, names and units", async () => {
			for (const id of sensors) {
				await expectRecipe(as("resident"), id);
				await expectNamesAndUnits(as("resident"), id);
			}
		});

		it("returns the grouped webhooks, and the download with a room's ticket", async () => {
			const { thresholds } = await as("keeper").ok("GET", "/api/me/thresholds");
			const alarms: Record<string, object> = {};
			for (const threshold of thresholds) alarms[threshold.sensor_id] = threshold;
			expect(alarms).toMatchObject(answers["grouped webhooks"]);
			const { reads } = await as("neighbour").ok("GET", "/api/me/data");
			expect(reads.filter((read: object) => "ticket" in read)).toMatchObject(
				answers["downloads with a ticket"],
			);
		});

		it("shifts the stored notes with their samples", async () => {
			await as("resident").ok("POST", "/api/sensors/bench/samples/shift", { by_ms: 60_000 });
			const { annotations } = await as("resident").ok("GET", "/api/sensors/bench/notes");
			const times: Record<string, unknown> = {};
			for (const { at, data } of annotations) times[data.text] = [at, data.until ?? null];
			expect(times).toEqual(answers["shifted notes"]);
		});

		itIf("new lines" in answers)(
			"continues a signal in °F, one under an ID with a hash, and a text beside a number",
			async () => {
				const from = keys.house_to + 1_000;
				const lines = [
					'°F,domain=sensor,entity_id=patio_temperature friendly_name_str="Patio temperature",value=80.5',
					"probe,url=http://example.org/status?token\\=0123abcd ms=30",
					"pump,site=well pressure=2.6",
					'pump,site=well pressure="dry"',
				].map((line, index) => `${line} ${from + 1_000 * index}`);
				await as("resident").ok("POST", "/write?precision=ms", lines.join("\n"));
				const added = () =>
					Promise.all(sensors.slice(0, 3).map((id) => exported("resident", `${id}&from=${from}`)));
				await expect.poll(added, WITHIN).toEqual(answers["new lines"]);
			},
		);

		itIf("a reserved signal" in answers)("keeps a signal for the topic of its first entity", async () => {
			const credentials = { username: "board", password: personalTokens.resident!, reconnectPeriod: 0 };
			const board = await mqtt.connectAsync(`mqtt://127.0.0.1:${mqttPort}`, credentials);
			onTestFinished(() => board.endAsync());
			await board.publishAsync("garage/number/power/state", "7.5", { qos: 1 });
			const lastValue = async (id: string) =>
				(await as("resident").ok("GET", `/api/sensors/${id}`)).sensor.attributes[0].last_value.payload;
			await expect
				.poll(() => Promise.all(["garage", "garage%2Fnumber%2Fpower"].map(lastValue)), WITHIN)
				.toEqual(answers["a reserved signal"]);
		});
	});

	// The runner has paused a phone, and has resumed sharing for the leader's group, but not for the deputy's.
	describeIf("morning" in keys)("the two groups", () => {
		/** Uploads a practice from a phone that the server has never seen, and returns who may read its report. */
		async function readersOfUpload(id: string, from: string) {
			await as("runner").ok("PUT", `/api/practice/${id}`, { ...keys.stop_late_upload.body, from });
			const names = ["runner", "leader", "deputy"];
			const responses = await responsesTo(`/api/reports/${id}?only=people`, names);
			return Object.fromEntries(names.map((name) => [name, name in responses]));
		}

		it("returns the goals, the attendance and the past plans", async () => {
			const { people } = await as("leader").ok("GET", "/api/me/people");
			const byName: Record<string, object> = {};
			for (const person of people) byName[person.name] = { last_attended_at: null, ...person };
			expect(byName).toMatchObject(answers["goals and attendance"]);
			for (const [name, expected] of Object.entries<object>(answers["past plans"]))
				expect(await as(name).ok("GET", "/api/me/export"), name).toMatchObject(expected);
		});

		itUntilExpiry("an upload from a stop")(
			"applies an ended stop to a practice that has waited",
			async () => {
				const { body, id } = keys.stop_late_upload;
				expect(await readersOfUpload(id, body.from)).toEqual(answers["an upload from a stop"]);
			},
		);

		it("applies an open stop to a new practice", async () => {
			const fromMs = Date.now() - 3_000;
			const readers = await readersOfUpload(uuidV7(fromMs), new Date(fromMs).toISOString());
			expect(readers).toEqual(answers["an upload during an open stop"]);
		});
	});

	// The colleague has paused one input of the analyst's formulas, and withdrawn another. A third has changed its unit.
	describeIf("formulas" in keys)("the team", () => {
		/** Returns a signal's samples in the range of a formula, rounded as they were recorded. */
		async function samplesOf(name: string, signal: string, { from, to }: Answer["body"], query = "") {
			const route = `/api/sensors/${signal}/history?from=${from}&to=${to}&max_points=5000${query}`;
			return rounded(await recordedResponse(server, route, headersOf(name)), 4);
		}
		const resultOf = ({ sensor_id }: Answer["body"]) => `${encodeURIComponent(sensor_id)}/attributes/value`;

		it("returns the stored formulas and their results, only to their owner", async () => {
			for (const [name, stored] of Object.entries<Answer["body"]>(keys.formulas)) {
				const { formula } = await as("analyst").ok("GET", `/api/formulas/${stored.id}`);
				expect(formula, name).toMatchObject(answers.formulas[name]);
				expect(await samplesOf("analyst", resultOf(stored), stored), name).toMatchObject(
					answers["results of formulas"][name],
				);
				expect(await samplesOf("colleague", resultOf(stored), stored), name).toEqual(
					answers["another person's formula"],
				);
			}
		});

		it("returns the alarm on a formula, and a filtered signal", async () => {
			const { thresholds } = await as("analyst").ok("GET", "/api/me/thresholds");
			expect(thresholds).toMatchObject(answers["an alarm on a formula"]);
			const filter = "&filter=bandpass(x,8,13)";
			expect(
				await samplesOf("analyst", "headband/attributes/eeg", keys.formulas.waveform, filter),
			).toMatchObject(answers["a lane's filter"]);
		});

		it("returns the stored recipes, names and units", async () => {
			const withRecipes = ["planter", "tractor", "press/a", "press/b"];
			for (const id of withRecipes) await expectRecipe(as("analyst"), encodeURIComponent(id), id);
			for (const id of [...withRecipes, "headband", "parlour", "hygrometer", "gutter", keys.ecg_import])
				await expectNamesAndUnits(as("analyst"), encodeURIComponent(id), id);
		});

		it("returns the saved views", async () => {
			for (const [name, views] of Object.entries<string[]>(answers["saved views"])) {
				const saved: View[] = (await as(name).ok("GET", "/api/views")).views;
				expect(saved.map((view) => view.name).sort(), name).toEqual(views);
				for (const view of saved) expect(view.lanes, view.name).not.toEqual([]);
			}
			const { views } = await as("resident").ok("GET", "/api/views");
			expect(views.toSorted((a: View, b: View) => a.name.localeCompare(b.name))).toMatchObject([
				{
					window_ms: 3_600_000,
					at: 1_798_983_600_000,
					time: "elapsed",
					lanes: [{ sensor_id: "bench", attribute_id: "force", tall: true, min: 0, max: 10 }],
				},
				// Neither signal has a unit, so `axis=one` has overlaid them.
				{ wall: true, lanes: [{ attribute_id: "power", overlays: [{ attribute_id: "force" }] }] },
			]);
		});
	});
});

describe.skipIf(archiveOf("9d9743a") === undefined)("release 9d9743a from a data directory", () => {
	it("opens with all of its data, also after its history has been packed", async () => {
		const server = await launchOnArchive("9d9743a", {});
		const baseMs = Number(read(DIRECTORIES!, "9d9743a", "base-time"));
		const expected = JSON.parse(read(DIRECTORIES!, "9d9743a", "expected.json"));
		try {
			for (const stage of STAGES) {
				await advance(server, "9d9743a", stage);
				// The server loads names from the database after it has started to accept requests.
				expect(await waitUntil(() => answersOf(server, baseMs)), stage).toEqual(expected);
			}
		} finally {
			await server.stop();
		}
	});
});
