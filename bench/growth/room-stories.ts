import { FEEDBACK_PRESETS, LIVE_LINK_TOPIC } from "@sensocto/protocol";
import { waitUntil } from "@sensocto/testkit";
import { uuidV7 } from "../../apps/server/src/infrastructure/database/uuid-v7.ts";
import { finishedPractice, pacedBeats } from "../../apps/server/test/harness/finished-practice.ts";
import { PUBLIC_GROUP, seededId } from "./population.ts";
import type { Scene, Story } from "./side.ts";
import { Socket } from "./socket.ts";

const PLAN = [{ name: "Breathing", paced: true }];

/** Runs a story in a new room of the maker, and deletes the room. */
function inNewRoom(
	story: (scene: Scene, at: string, room: { id: string; join_code: string }) => Promise<void>,
) {
	return async (scene: Scene): Promise<void> => {
		const { unmeasured } = scene.maker.caller;
		const { room } = await unmeasured.post("/api/rooms", { name: "Scratch" });
		await story(scene, `/api/rooms/${room.id}`, room);
		await unmeasured.delete(`/api/rooms/${room.id}`);
	};
}

const roomSettings: Story = async ({ maker: { caller } }) => {
	const { room } = await caller.post("/api/rooms", { name: "New" });
	const at = `/api/rooms/${room.id}`;
	await caller.patch(at, { description: "Where we measure" });
	await caller.post(`${at}/code`);
	await caller.put(`${at}/sensor-types/generic`, { high: 30 });
	await caller.delete(`${at}/sensor-types/generic`);
	await caller.delete(at);
	await caller.post(`${at}/restore`);
	await caller.delete(at);
};

/** The joiner is the admin, because a former member of the seeded group would lose the grants of practice. */
const joining = inNewRoom(async ({ admin, maker, member, roomId }, at, { join_code: code }) => {
	const { room: group } = await maker.caller.unmeasured.get(`/api/rooms/${roomId}`);
	await admin.variant("a group that shares its practice").post("/api/rooms/join", { code: group.join_code });
	await admin.variant("a group that shares its practice").post(`/api/rooms/${roomId}/leave`);
	const open = `/api/rooms/${seededId("room", PUBLIC_GROUP)}`;
	await member.caller.post(`${open}/join`);
	await member.caller.post(`${open}/leave`);
	await maker.caller.unmeasured.patch(at, { waiting_room: true });
	const knock = () =>
		member.caller.with({ status: 403, variant: "waiting" }).post("/api/rooms/join", { code });
	await knock();
	await member.caller.delete("/api/me/waiting");
	await knock();
	await maker.caller.put(`${at}/waiting/${member.id}`);
	await maker.caller.put(`${at}/members/${member.id}`, { role: "admin" });
	await member.caller.post(`${at}/leave`);
	await knock();
	await maker.caller.delete(`${at}/waiting/${member.id}`);
	await maker.caller.unmeasured.patch(at, { waiting_room: false });
	await member.caller.post("/api/rooms/join", { code });
	await maker.caller.delete(`${at}/members/${member.id}`);
});

const sharing = inNewRoom(async ({ maker: { caller, thermometer } }, at, { id }) => {
	await caller.post(`${at}/sensors/${thermometer}`);
	await caller.patch(`/api/sensors/${thermometer}/rooms/${id}`, { agree: true, history: "all" });
	await caller.post(`/api/sensors/${thermometer}/pause`);
	await caller.patch(`/api/me/rooms/${id}/sensors`, { paused: false });
	await caller.put(`${at}/practice`);
	await caller.patch(`${at}/practice`, { paused: false });
	await caller.delete(`${at}/practice`);
	await caller.delete(`/api/sensors/${thermometer}/rooms/${id}`);
	await caller.delete(`/api/me/rooms/${id}/sensors`);
	await caller.post(`${at}/sensors/${thermometer}`);
	await caller.delete(`${at}/sensors/${thermometer}`);
});

const planning: Story = async ({ host, member, roomId }) => {
	const plan = { rhythm: null, minutes: 10, days_per_week: 5 };
	const byHost = ["", `/members/${member.id}`].map((part) => `/api/rooms/${roomId}${part}/practice-plan`);
	for (const path of byHost) await host.caller.put(path, plan);
	await host.caller.get(`/api/rooms/${roomId}/practice-plans`);
	await member.caller.put("/api/me/practice-plan", plan);
	await member.caller.get("/api/me/practice-plan");
	await member.caller.get("/api/me/recent-sessions");
	await member.caller.delete("/api/me/practice-plan");
	for (const path of byHost) await host.caller.delete(path);
};

const starting: Story = async ({ host, member, roomId }) => {
	const at = `/api/rooms/${roomId}`;
	const { session } = await host.caller.post(`${at}/sessions`, { name: "Week", plan: PLAN });
	const guided = `${at}/sessions/${session.id}`;
	await host.caller.post(`${guided}/next`, {
		current: 0,
		phase: { name: "Talk", feedback: FEEDBACK_PRESETS.alpha },
	});
	await host.caller.put(`${guided}/targets/${member.id}`, { current: 1, target: 8 });
	await member.caller.put(`${guided}/attendance`);
	await member.caller.put(`${guided}/pause`);
	await member.caller.delete(`${guided}/pause`);
	const { annotation } = await host.caller.post(`${at}/annotations`, {
		at: Date.now(),
		data: { text: "Here" },
	});
	await host.caller.delete(`${at}/annotations/${annotation.id}`);
	const note = await member.caller.unmeasured.post(`${at}/annotations`, {
		at: Date.now(),
		sensor_id: member.belt,
	});
	await member.caller.patch(`${at}/annotations/${note.annotation.id}`, { text: "There" });
	await member.caller.unmeasured.delete(`${at}/annotations/${note.annotation.id}`);
	await member.caller.delete(`/api/sensors/${member.belt}/notes`);
	const assignment = `/api/sensors/${member.belt}/wearers/${session.id}`;
	await member.caller.put(assignment, { user_id: host.id });
	await host.caller.patch(`/api/me/worn/${session.id}`, { audience: "members" });
	await member.caller.delete(assignment);
	await host.caller.patch(guided, { ended: true });
	await host.caller.delete(guided);
	const { session: practice } = await member.caller.post("/api/practice", { name: "Practice", plan: PLAN });
	await member.caller.unmeasured.delete(`/api/rooms/${practice.room_id}/sessions/${practice.id}`);
	const { server_time_ms: now } = await member.caller.get("/api/time");
	const id = uuidV7(now);
	await member.caller.put(
		`/api/practice/${id}`,
		finishedPractice(member.id, now - 61_000, 60_000, [pacedBeats(60_000)]),
	);
	await member.caller.unmeasured.delete(`/api/rooms/${practice.room_id}/sessions/${id}`);
};

const tickets = inNewRoom(async ({ maker: { caller }, member, visitor }, at, { join_code }) => {
	const { encoded: ticket } = await caller.get(`${at}/ticket?include_secret=true&expires_in=3600`);
	await caller.post("/api/rooms/verify-ticket", { ticket });
	await member.caller.post("/api/rooms/join-ticket", { ticket });
	await visitor.get(`/api/rooms/by-code/${join_code}/ticket`);
	await caller.delete(`${at}/ticket`);
});

const files = inNewRoom(async ({ maker: { caller }, unique }, at) => {
	const { hash, url } = await caller.post(`${at}/files?name=note.mp3`, `the sound ${unique}`);
	await caller.get(url);
	await caller.get(`/api/blobs/${hash}`);
	await caller.get(`/api/blobs/${hash}/ticket`);
});

const attachments = inNewRoom(async ({ maker: { caller }, unique }, at) => {
	const { unmeasured } = caller;
	const from = new Date(Date.now() - 60_000).toISOString();
	await unmeasured.post(`/api/sensors/${unique}/data`, { temperature: 21 });
	await unmeasured.post(`${at}/sensors/${unique}`, { history: "all" });
	const { recording } = await caller.post("/api/recordings", { name: "Walk", sensors: [unique], from });
	await caller.patch(`/api/recordings/${recording.id}`, { ended: true });
	const attached = await caller.post(`${at}/recordings`, { recording_id: recording.id });
	const file = `${at}/recordings/${attached.recording.id}`;
	await caller.get(`${file}/file`);
	const started = await caller.post(`${file}/import`);
	const progress = () => unmeasured.get(`/api/imports/${started.import.id}`);
	await waitUntil(async () => (await progress()).import.state === "done", { timeoutMs: 30_000 });
	await caller.delete(file);
	await caller.delete(`/api/recordings/${recording.id}`);
});

const simulations = inNewRoom(async ({ admin, maker }, at) => {
	await maker.caller.post(`${at}/simulations`, { scenario: "one-person" });
	await maker.caller.delete(`${at}/simulations/one-person`);
	const { yaml } = await admin.get("/api/simulator/scenarios/one-person");
	await admin.post("/api/simulator/validate", { yaml });
	const own = "/api/simulator/scenarios/own";
	await admin.put(own, { yaml });
	const { scenario } = await admin.post(`${own}/start`);
	await admin.post(`${own}/connectors/${scenario.connectors[0].connector_id}/pause`);
	for (const action of ["pause", "resume"]) await admin.post(`${own}/${action}`);
	await admin.post(`${own}/speed`, { speed: 2 });
	await admin.get("/api/simulator");
	await admin.post(`${own}/stop`);
	await admin.delete(own);
});

const views = inNewRoom(async ({ maker: { caller, thermometer } }, at) => {
	const lanes = [{ sensor_id: thermometer, attribute_id: "temperature" }];
	const body = { name: "Tank", window_ms: 60_000, lanes };
	const { view } = await caller.post("/api/views", body);
	const path = `/api/views/${view.id}`;
	await caller.put(`${at}/view`, { view_id: view.id });
	await caller.put(path, { ...body, name: "Level" });
	for (const each of ["/api/views", path, `${at}/view`]) await caller.get(each);
	const { link } = await caller.post(`${path}/links`, {});
	await Socket.use(caller, (socket) =>
		socket.join(LIVE_LINK_TOPIC, { key: new URL(link.url).hash.slice(1) }),
	);
	for (const each of ["/api/live-links", `${path}/links`]) await caller.get(each);
	await caller.post(`${path}/links/${link.id}/resume`, {});
	await caller.delete(`${path}/links/${link.id}`);
	await caller.delete(`${at}/view`);
	await caller.delete(path);
});

/** The stories that change rooms, by name. */
export const ROOM_STORIES: Readonly<Record<string, Story>> = {
	roomSettings,
	joining,
	sharing,
	planning,
	starting,
	tickets,
	files,
	attachments,
	simulations,
	views,
};
