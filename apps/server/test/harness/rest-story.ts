import { FEEDBACK_PRESETS } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { uuidV7 } from "../../src/infrastructure/database/uuid-v7.ts";
import type { TestServer } from "../launch-server.ts";
import { lastPart, mailedLink } from "./browser-session.ts";
import { finishedPractice } from "./finished-practice.ts";

/** Sends a request that must succeed, or fail with `error`, and returns its body. A string `body` is sent as it is, any other as JSON. */
export type Ask = (
	method: string,
	url: string,
	more?: { readonly body?: unknown; readonly token?: string; readonly error?: string },
	// biome-ignore lint/suspicious/noExplicitAny: tests access arbitrary response fields
) => Promise<any>;

const ANN = { email: "ann@example.org", password: "correct horse", name: "Ann" };

/** Calls every route once with valid input, in open mode. */
export async function restStory(server: TestServer, ask: Ask): Promise<void> {
	const ann = await accountStory(server, ask);
	await sensorStory(ask, ann);
	await roomStory(ask, ann);
	await fileStory(ask);
	await simulatorStory(ask);
	await adminStory(ask);
	await ask("DELETE", "/api/me", ann);
}

/** Registers a user and returns their token. */
async function accountStory(server: TestServer, ask: Ask): Promise<{ token: string; id: string }> {
	const mailed = async () => lastPart(await mailedLink(server, ANN.email));
	await ask("GET", "/api/auth/providers");
	await ask("POST", "/api/auth/sign-up/email", { body: ANN });
	await ask("POST", "/api/auth/send-verification-email", { body: { email: ANN.email } });
	await ask("POST", "/api/auth/confirm-email", { body: { token: await mailed() } });
	const invite = (email: string) => ask("POST", "/api/admin/invitations", { body: { email } });
	await ask("DELETE", `/api/admin/invitations/${(await invite("revoked@example.org")).id}`);
	await ask("GET", "/api/admin/invitations");
	const invitation = /sns_[\w-]+/.exec((await invite("invited@example.org")).url)![0];
	await ask("POST", "/api/auth/accept-invitation", {
		body: { token: invitation, name: "Ivy", password: "good password" },
	});
	await ask("POST", "/api/auth/sign-in/magic-link", { body: { email: ANN.email, callbackURL: "/rooms" } });
	await ask("POST", "/api/auth/magic-link/confirm", { body: { token: await mailed() } });
	await ask("POST", "/api/auth/request-password-reset", { body: { email: ANN.email } });
	const newPassword = "another horse";
	await ask("POST", "/api/auth/reset-password", { body: { token: await mailed(), newPassword } });
	const signIn = { body: { email: ANN.email, password: newPassword } };
	const { token, user } = await ask("POST", "/api/auth/sign-in/email", signIn);
	await ask("GET", "/api/auth/get-session", { token });
	for (const method of ["GET", "POST"]) await ask(method, "/api/auth/verify", { token });
	await ask("GET", "/api/me", { token });
	await ask("PATCH", "/api/me", { token, body: { is_public: true } });
	await ask("GET", "/api/me/profile", { token });
	await ask("PATCH", "/api/me/preferences", { token, body: { ui_state: { theme: "dark" } } });
	await ask("GET", "/api/me/preferences", { token });
	const { code } = await ask("POST", "/api/auth/code", { token, body: {} });
	const phone = await ask("POST", "/api/auth/exchange", { body: { token: code } });
	await ask("POST", "/api/auth/refresh", phone);
	await ask("POST", "/api/auth/sign-out", await ask("POST", "/api/auth/sign-in/email", signIn));
	await ask("GET", "/api/me/providers", { token });
	const { sessions } = await ask("GET", "/api/me/sessions", { token });
	const other = sessions.find(({ current }: { current: boolean }) => !current);
	await ask("DELETE", `/api/me/sessions/${other.id}`, { token });
	await ask("DELETE", "/api/me/sessions", { token });
	const made = await ask("POST", "/api/me/tokens", { token, body: { name: "belt" } });
	await ask("GET", "/api/me/tokens", { token });
	await ask("DELETE", `/api/me/tokens/${made.id}/expiry`, { token });
	await ask("DELETE", `/api/me/tokens/${made.id}`, { token });
	await ask("POST", "/api/viewer-tokens", { token, body: {} });
	const guest = await ask("POST", "/api/auth/guest", { body: {} });
	await ask("POST", "/api/auth/leave", guest);
	await returningStory(ask);
	await ask("GET", `/api/people/${user.id}`);
	await ask("GET", `/api/people?ids=${user.id}`);
	return { token, id: user.id };
}

async function returningStory(ask: Ask): Promise<void> {
	const { room } = await ask("POST", "/api/rooms", { body: { name: "Weekly" } });
	const { token, user } = await ask("POST", "/api/auth/guest", { body: {} });
	await ask("POST", "/api/rooms/join", { token, body: { code: room.join_code } });
	await ask("PUT", "/api/me/name", { token, body: { name: "Gil" } });
	await ask("POST", "/api/me/remember", { token });
	const { short_code } = await ask("POST", "/api/auth/code", { token, body: {} });
	await ask("POST", "/api/auth/continue", { body: { code: short_code } });
	const { devices } = await ask("GET", "/api/me/devices", { token });
	await ask("DELETE", `/api/me/devices/${devices[1].id}`, { token });
	const phone = await ask("POST", `/api/rooms/${room.id}/phone`, { token });
	const { key, sensor_id } = await ask("POST", "/api/auth/phone", {
		body: { code: phone.path.split("/").at(-1) },
	});
	await ask("POST", `/api/sensors/${sensor_id}/data`, { token: key, body: { heartrate: 60 } });
	await ask("POST", "/api/auth/phone/share", { body: { key } });
	await ask("POST", "/api/auth/phone/state", { body: { key } });
	await ask("DELETE", `/api/rooms/${room.id}/phone`, { token });
	const { path } = await ask("POST", `/api/rooms/${room.id}/members/${user.id}/device-link`);
	await ask("POST", "/api/auth/device-link", { body: { token: path.split("/").at(-1) } });
	await ask("GET", "/api/auth/guest");
	await ask("POST", "/api/me/forget", await ask("POST", "/api/auth/guest", { body: {} }));
}

async function sensorStory(ask: Ask, ann: { token: string }): Promise<void> {
	const at = "/api/sensors/gift";
	await ask("POST", `${at}/data`, { body: [{ temp: 20 }, { temp: 21 }] });
	await ask("GET", "/api/sensors");
	await ask("GET", "/api/older-sensors");
	await ask("GET", at);
	await ask("PATCH", at, { body: { sensor_name: "Gift", visibility: "public" } });
	await ask("PATCH", `${at}/attributes/temp`, { body: { display_name: "Warmth" } });
	await ask("GET", `${at}/access`);
	await ask("GET", `${at}/hardware`);
	await ask("GET", `${at}/attributes/temp/history?from=0`);
	await ask("GET", `${at}/extent`);
	await ask("GET", `${at}/past`);
	await ask("POST", "/api/sensors/strap/data", {
		body: { rr: Array.from({ length: 200 }, (_, n) => 900 + (n % 7)) },
	});
	const level = "/api/sensors/valve/attributes/level";
	await ask("POST", "/api/sensors/valve/data", { body: { level: 1 } });
	await ask("PUT", `${level}/control`, { body: { kind: "number", min: 0, max: 9 } });
	await ask("GET", `${level}/control`);
	const { command } = await ask("POST", `${level}/commands`, { body: { value: 2 } });
	await ask("POST", "/api/sensors/valve/data", { body: { level: 1 } });
	await ask("DELETE", `${level}/control`);
	await ask("GET", `${level}/commands/${command.id}`);
	const corrections = "/api/sensors/strap/attributes/rr/corrections";
	const { correction } = await ask("POST", corrections, { body: { kind: "exclude", from: Date.now() } });
	await ask("GET", corrections);
	await ask("GET", "/api/sensors/strap/analysis/hrv?beats=true");
	await ask(
		"GET",
		"/api/sensors/strap/attributes/rr/statistics?from=2026-01-01&to=2026-01-02&meter=lifetime",
	);
	for (const route of ["summary", "spectrum", "spectrogram"])
		await ask("GET", `/api/sensors/strap/attributes/rr/${route}?from=0&to=${Date.now()}`);
	await ask("DELETE", `${corrections}/${correction.id}`);
	for (const part of ["", "/csv"]) await ask("GET", `/api/reports/conditions${part}?sensors=strap`);
	await ask("GET", "/api/analysis/synchrony?sensors=strap,gift&from=0&to=60000");
	const { removal } = await ask("DELETE", `${at}/samples?attribute=temp`);
	await ask("GET", `${at}/removals`);
	await ask("POST", `${at}/edits/${removal.id}/undo`);
	await ask("POST", `${at}/samples/shift`, { body: { by_ms: -1 } });
	const { edit } = await ask("POST", `${at}/samples/rescale`, { body: { attribute: "temp", factor: 0.1 } });
	await ask("GET", `${at}/edits`);
	await ask("POST", `${at}/edits/${edit.id}/undo`);
	await ask("POST", `${at}/samples/missing`, { body: { attribute: "temp", min: 0 } });
	const ahead = { attribute_id: "temp", payload: 20, timestamp: Date.now() + 60_000 };
	await ask("POST", "/api/sensors/ahead/data", { body: [ahead] });
	await ask("PATCH", "/api/sensors/ahead/clock", { body: { confirmed: true } });
	await ask("GET", "/api/sensors/ahead/clock");
	await ask("DELETE", `${at}/data`);
	await ask("POST", `${at}/restore`);
	await ask("PUT", `${at}/links/there`, { body: { relation: "pair" } });
	await ask("GET", `${at}/links`);
	await ask("DELETE", `${at}/links/there`);
	await ask("PUT", "/api/me/favorites/gift");
	await ask("GET", "/api/me/favorites");
	await ask("DELETE", "/api/me/favorites/gift");
	await ask("GET", "/api/search?q=gift");
	await ask("GET", "/api/alerts");
	const { recording } = await ask("POST", "/api/recordings", { body: { name: "Walk", sensors: ["gift"] } });
	await ask("PATCH", `/api/recordings/${recording.id}`, { body: { ended: true } });
	await ask("GET", "/api/recordings");
	await ask("DELETE", `/api/recordings/${recording.id}`);
	for (const path of ["/write", "/api/v2/write"]) await ask("POST", path, { body: "climate co2=612" });
	await ask("POST", "/api/sensors/climate/data", { body: { air: { co2: 612, mode: "eco" } } });
	await ask("GET", "/api/sensors/climate/data?co2=615");
	const { recipe } = await ask("GET", "/api/sensors/climate/recipe");
	await ask("POST", "/api/sensors/climate/recipe/preview", { body: { recipe } });
	await ask("PUT", "/api/sensors/climate/recipe", { body: { recipe } });
	await ask("GET", "/api/unrecognised-messages");
	const field = { topic: "shed", path: "$.air.mode", sensor_id: "climate", attribute_id: "mode" };
	const { mapping } = await ask("POST", "/api/message-mappings", { body: field });
	await ask("GET", "/api/message-mappings");
	await ask("DELETE", `/api/message-mappings/${mapping.id}`);
	const doubled = { expression: "2 * x", inputs: { x: { sensor_id: "gift", attribute_id: "temp" } } };
	await ask("POST", "/api/formulas/preview", { body: doubled });
	const { formula } = await ask("POST", "/api/formulas", { body: { ...doubled, name: "Doubled" } });
	await ask("PATCH", `/api/formulas/${formula.id}`, { body: { name: "Twice" } });
	await ask("GET", "/api/formulas");
	for (const method of ["GET", "DELETE"]) await ask(method, `/api/formulas/${formula.id}`);
	const saved = { name: "Level", window_ms: 60_000, lanes: [{ sensor_id: "gift", attribute_id: "temp" }] };
	const { view } = await ask("POST", "/api/views", { body: saved });
	await ask("PUT", `/api/views/${view.id}`, { body: { ...saved, name: "Tank" } });
	await ask("GET", "/api/views");
	const links = `/api/views/${view.id}/links`;
	const { link } = await ask("POST", links, { body: { expires_in_s: 60 } });
	for (const path of [links, "/api/live-links"]) await ask("GET", path);
	await ask("POST", `${links}/${link.id}/resume`);
	await ask("DELETE", `${links}/${link.id}`);
	for (const method of ["GET", "DELETE"]) await ask(method, `/api/views/${view.id}`);
	const bound = { sensor_id: "gift", attribute_id: "temp", above: 30 };
	const { threshold } = await ask("POST", "/api/me/thresholds", { body: bound });
	await ask("PATCH", `/api/me/thresholds/${threshold.id}`, { body: { muted_for_min: 60 } });
	await ask("POST", `/api/me/thresholds/${threshold.id}/test`);
	await ask("GET", "/api/me/thresholds");
	await ask("DELETE", `/api/me/thresholds/${threshold.id}`);
	for (const take of [false, true]) {
		await ask("PUT", `${at}/offer`, { body: { email: ANN.email } });
		await ask("GET", `${at}/offer`);
		if (!take) await ask("DELETE", `${at}/offer`);
	}
	await ask("GET", "/api/me/offers", ann);
	await ask("POST", "/api/me/offers/gift", { ...ann, body: { take: true } });
	const { connectors } = await ask("GET", "/api/connectors", ann);
	await ask("PUT", `/api/connectors/${connectors[0].id}`, { ...ann, body: { name: "Belt" } });
	await ask("GET", `/api/connectors/${connectors[0].id}`, ann);
	await ask("GET", "/api/me/export", ann);
	await ask("GET", "/api/me/archive", ann);
	await ask("GET", "/api/me/deletion", ann);
	await ask("DELETE", at, ann);
}

async function roomStory(ask: Ask, ann: { token: string; id: string }): Promise<void> {
	const { room } = await ask("POST", "/api/rooms", { body: { name: "Lab", is_public: true } });
	const at = `/api/rooms/${room.id}`;
	await ask("GET", "/api/rooms");
	await ask("GET", "/api/rooms/public");
	await ask("GET", at);
	await ask("PATCH", at, { body: { description: "Where we measure" } });
	await ask("GET", `/api/rooms/by-code/${room.join_code}`);
	await ask("POST", "/api/rooms/join", { ...ann, body: { code: room.join_code } });
	await ask("PUT", `${at}/members/${ann.id}`, { body: { role: "admin" } });
	await ask("GET", `${at}/members`);
	await ask("POST", `${at}/leave`, ann);
	await ask("PATCH", at, { body: { waiting_room: true } });
	const knock = () =>
		ask("POST", "/api/rooms/join", { ...ann, body: { code: room.join_code }, error: "waiting_for_host" });
	await knock();
	await ask("DELETE", "/api/me/waiting", ann);
	await knock();
	await ask("PUT", `${at}/waiting/${ann.id}`);
	await ask("POST", `${at}/leave`, ann);
	await knock();
	await ask("DELETE", `${at}/waiting/${ann.id}`);
	await ask("PATCH", at, { body: { waiting_room: false } });
	await ask("POST", `${at}/join`, ann);

	await ask("POST", `${at}/sensors/there`);
	await ask("PATCH", `/api/sensors/there/rooms/${room.id}`, { body: { agree: true, history: "all" } });
	await ask("GET", "/api/me/data", ann);
	await ask("PUT", `${at}/sensor-types/generic`, { body: { high: 30, unit: "°C" } });
	await ask("GET", `${at}/sensor-types`);
	await ask("DELETE", `${at}/sensor-types/generic`);
	const shown = await ask("POST", "/api/views", {
		body: { name: "Gift", window_ms: null, lanes: [{ sensor_id: "gift", attribute_id: "temp" }] },
	});
	await ask("PUT", `${at}/view`, { body: { view_id: shown.view.id } });
	for (const method of ["GET", "DELETE"]) await ask(method, `${at}/view`);
	const { annotation } = await ask("POST", `${at}/annotations`, {
		body: { at: 1_000, data: { text: "Here" } },
	});
	const note = await ask("POST", `${at}/annotations`, { body: { at: 1_000, sensor_id: "there" } });
	await ask("PATCH", `${at}/annotations/${note.annotation.id}`, { body: { text: "There" } });
	await ask("GET", "/api/sensors/there/notes");
	await ask("DELETE", `/api/sensors/there/notes/${note.annotation.id}`);
	await ask("DELETE", "/api/sensors/there/notes");
	await ask("GET", `${at}/annotations`);
	await ask("GET", `${at}/annotated-sensors?at=${annotation.at}`);
	await ask("GET", "/api/sensors/there/annotations");
	await ask("DELETE", `${at}/annotations/${annotation.id}`);
	// A session records only sensors that are online.
	await ask("POST", "/api/sensors/there/data", { body: { temp: 21 } });
	const { session } = await ask("POST", `${at}/sessions`, {
		body: { name: "Week 1", plan: [{ name: "Rest" }] },
	});
	const guided = `${at}/sessions/${session.id}`;
	await ask("POST", `${guided}/next`, {
		body: { current: 0, phase: { name: "Talk", feedback: FEEDBACK_PRESETS.alpha } },
	});
	await ask("PUT", `${guided}/targets/${room.owner_id}`, { body: { current: 1, target: 8 } });
	await ask("PUT", `${guided}/attendance`);
	for (const method of ["PUT", "DELETE"]) await ask(method, `${guided}/pause`);
	await ask("PATCH", guided, { body: { ended: true } });
	for (const path of [`${at}/sessions`, "/api/sessions", `/api/sessions/${session.id}`])
		await ask("GET", path);
	const span = { from: new Date(Date.now() - 3_600_000).toISOString(), to: new Date().toISOString() };
	const past = await ask("POST", "/api/recordings", { body: { name: "Past", sensors: ["there"], ...span } });
	const attached = await ask("POST", `${at}/recordings`, { body: { recording_id: past.recording.id } });
	await ask("GET", `${at}/recordings`);
	await ask("GET", `${at}/recordings/${attached.recording.id}/file`);
	await ask("POST", `${at}/recordings/${attached.recording.id}/import`);
	await ask("DELETE", `${at}/recordings/${attached.recording.id}`);
	for (const part of ["", "/csv"]) await ask("GET", `/api/reports/${session.id}${part}`);
	const person = session.participants[0].user_id ?? "sensor:there";
	await ask("GET", `/api/reports/${session.id}/comparison?person=${person}`);
	await ask("PUT", `/api/sensors/there/wearers/${session.id}`, { body: { user_id: ann.id } });
	await ask("PATCH", `/api/me/worn/${session.id}`, { ...ann, body: { audience: "members" } });
	await ask("DELETE", `/api/sensors/there/wearers/${session.id}`);
	await ask("DELETE", guided);
	await ask("POST", "/api/practice", {
		body: { name: "Practice", plan: [{ name: "Breathing", paced: true }] },
	});
	const { user } = await ask("GET", "/api/me");
	const { server_time_ms } = await ask("GET", "/api/time");
	await ask("PUT", `/api/practice/${uuidV7(server_time_ms)}`, {
		body: finishedPractice(user.id, server_time_ms - 60_000, 1_000),
	});
	for (const method of ["PUT", "GET", "DELETE"]) await ask(method, `${at}/practice`);
	await ask("PATCH", `${at}/practice`, { body: { paused: false } });
	const planned = ["/api/me", at, `${at}/members/${room.owner_id}`].map((path) => `${path}/practice-plan`);
	for (const path of planned)
		await ask("PUT", path, { body: { rhythm: null, minutes: 10, days_per_week: 5 } });
	for (const path of ["/api/me/practice-plan", `${at}/practice-plans`, "/api/me/recent-sessions"])
		await ask("GET", path);
	for (const path of planned) await ask("DELETE", path);
	await ask("GET", `/api/progress/summaries?people=${user.id}`);
	for (const path of ["/api/progress", "/api/me/resonance", "/api/me/people", "/api/me/running-sessions"])
		await ask("GET", path);
	await ask("POST", "/api/sensors/there/pause");
	await ask("PATCH", `${at.replace("/api", "/api/me")}/sensors`, { body: { paused: false } });
	await ask("DELETE", `${at}/sensors/there`);
	await ask("DELETE", `/api/sensors/there/rooms/${room.id}`);
	await ask("DELETE", `${at.replace("/api", "/api/me")}/sensors`);
	const { encoded } = await ask("GET", `${at}/ticket?include_secret=true&expires_in=3600`);
	await ask("POST", "/api/rooms/verify-ticket", { body: { ticket: encoded } });
	await ask("POST", "/api/rooms/join-ticket", { ...ann, body: { ticket: encoded } });
	await ask("GET", `/api/rooms/by-code/${room.join_code}/ticket`);
	await ask("GET", `${at}/leader`);
	await ask("DELETE", `${at}/ticket`);
	const { hash, url } = await ask("POST", `${at}/files?name=note.mp3`, { body: "a sound" });
	for (const path of [url, `/api/blobs/${hash}`, `/api/blobs/${hash}/ticket`]) await ask("GET", path);
	await ask("DELETE", `${at}/members/${ann.id}`);
	await ask("POST", `${at}/code`);
	await ask("POST", `${at}/simulations`, { body: { scenario: "one-person" } });
	await ask("DELETE", `${at}/simulations/one-person`);
	await ask("DELETE", at);
	await ask("GET", "/api/rooms/deleted");
	await ask("POST", `${at}/restore`);
}

async function fileStory(ask: Ask): Promise<void> {
	const body = "time,temp [°C]\n2024-05-01T10:00:00Z,21.5\n2024-05-01T10:01:00Z,21.75\n";
	const done = await ask("POST", "/api/imports?wait=60&name=attic.csv", { body });
	const at = `/api/imports/${done.import.id}`;
	await ask("GET", at);
	await ask("GET", "/api/imports");
	await ask("DELETE", at);
	const sensors = [done.import.sensors[0].sensor_id];
	await ask("GET", `/api/export?sensors=${sensors[0]}`);
	await ask("GET", `/api/stream?sensors=${sensors[0]}&duration_s=0.01`);
	const { replay } = await ask("POST", "/api/replays", { body: { sensors } });
	await ask("PATCH", `/api/replays/${replay.id}`, { body: { paused: true } });
	await ask("GET", "/api/replays");
	await ask("DELETE", `/api/replays/${replay.id}`);
}

async function simulatorStory(ask: Ask): Promise<void> {
	const { yaml } = await ask("GET", "/api/simulator/scenarios/one-person");
	await ask("POST", "/api/simulator/validate", { body: { yaml } });
	const at = "/api/simulator/scenarios/mine";
	await ask("PUT", at, { body: { yaml } });
	const { scenario } = await ask("POST", `${at}/start`);
	await ask("POST", `${at}/connectors/${scenario.connectors[0].connector_id}/pause`);
	for (const action of ["pause", "resume"]) await ask("POST", `${at}/${action}`);
	await ask("POST", `${at}/speed`, { body: { speed: 2 } });
	await ask("GET", "/api/simulator");
	await ask("POST", `${at}/stop`);
	await ask("DELETE", at);
	// The disconnect is stored shortly afterwards.
	const gone = await waitUntil<{ id: string; status: string } | undefined>(async () => {
		const { connectors } = await ask("GET", "/api/connectors");
		return connectors.find(
			({ connector_id, status }: Record<string, string>) =>
				connector_id === scenario.connectors[0].connector_id && status === "offline",
		);
	});
	await ask("DELETE", `/api/connectors/${gone.id}`);
}

async function adminStory(ask: Ask): Promise<void> {
	await ask("GET", "/api/share");
	await ask("GET", "/api/admin/overview");
	await ask("GET", "/api/admin/nodes");
	await ask("GET", "/api/admin/gossip");
	await ask("GET", "/api/admin/checks");
	await ask("GET", "/api/admin/upgrade-report");
	await ask("DELETE", "/api/admin/upgrade-report/single_topic");
	await ask("POST", "/api/admin/backups");
	await waitUntil(async () => !(await ask("GET", "/api/admin/backups")).running, { timeoutMs: 60_000 });
	const { backups, error } = await ask("GET", "/api/admin/backups");
	if (error !== null) throw new Error(error);
	await ask("GET", `/api/admin/backups/${backups[0].name}`);
	await ask("PUT", "/api/admin/modules/CircadianScheduler", { body: { mode: "on" } });
	await ask("POST", "/api/admin/workers/CircadianScheduler/crash");
	await ask("GET", "/api/map-tiles");
	await ask("POST", "/api/admin/load", { body: { label: "normal" } });
	await ask("GET", "/api/admin/resources");
	const at = "/api/admin/resources/users";
	const { rows } = await ask("GET", `${at}?column=name&is=Ann`);
	await ask("GET", `${at}/${rows[0].id}`);
	await ask("PATCH", `${at}/${rows[0].id}`, { body: { role: "user" } });
	await ask("POST", "/api/admin/resources/sensor_types", { body: { name: "chest-strap" } });
	const tokens = await ask("GET", "/api/admin/resources/tokens");
	await ask("DELETE", `/api/admin/resources/tokens/${tokens.rows[0].id}`);
}
