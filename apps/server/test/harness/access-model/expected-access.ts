/** Checks that people get what the model allows. The probes check that they get nothing else. */

import { LOBBY_ROOM_ID, type PresenceUpdate, roomTopic } from "@sensocto/protocol";
import type {
	HostedPerson,
	MessageMapping,
	StoredPlan,
	UnrecognisedMessage,
} from "@sensocto/protocol/schemas";
import { expect } from "vitest";
import { SampleStream } from "../live-clients.ts";
import { readMailbox } from "../mailbox.ts";
import type { Listener } from "./listener.ts";
import type { ModelRoom } from "./model.ts";
import { participantsOf } from "./operations.ts";
import { ALARM_SIGNAL, GUEST, NAMES, SIGNAL, USERS, WITHIN, type World } from "./world.ts";

const idsOf = (sensors: { sensor_id: string }[]): string[] => sensors.map(({ sensor_id }) => sensor_id);

/** Returns the values that a person may read from a sensor's history, oldest first. */
function readable({ markers, model }: World, name: string, sensor: string, from = 0): number[] {
	return markers
		.samples(sensor, SIGNAL)
		.filter(({ step }) => step >= from && model.reads(name, sensor, step))
		.map(({ value }) => value);
}

export async function checkSensors(world: World, name: string): Promise<void> {
	const [{ markers, model }, caller] = [world, world.as(name)];
	const visible = NAMES.filter((sensor) => model.sees(name, sensor)).sort();
	// An admin's request is plain. The parameter gives the others nothing.
	const limit = model.isAdmin(name) ? "" : "shared_only=false";
	const { sensors } = await caller.ok("GET", `/api/sensors?${limit}`);
	expect(world.sensorsOf(idsOf(sensors)), "list").toEqual(visible);
	for (const sensor of NAMES) {
		const [id, values] = [world.idOf(sensor), readable(world, name, sensor)];
		const path = `/api/sensors/${id}`;
		expect(await caller.status(`${path}?${limit}`), `sensor ${sensor}`).toBe(
			visible.includes(sensor) ? 200 : 404,
		);
		const history = await caller.send(
			"GET",
			`${path}/attributes/${SIGNAL}/history?from=0&since=true&${limit}`,
		);
		expect(history.body.v ?? history.status, `history of ${sensor}`).toEqual(
			model.knows(name, sensor) ? values : 404,
		);
		const { body, status } = await caller.send("GET", `${path}/extent?${limit}`);
		expect(status, `extent of ${sensor}`).toBe(history.status);
		expect(await caller.status(`${path}/past?${limit}`), `past of ${sensor}`).toBe(history.status);
		if (!model.readsAny(name, sensor)) expect(body.extent ?? null, `extent of ${sensor}`).toBeNull();
		if (values.length > 0) {
			const { dt, from_memory, since, t0 } = history.body;
			expect(body.extent.from, `start of ${sensor}`).toBeLessThanOrEqual(t0);
			// A new signal is served from memory, without a search.
			if (!from_memory) expect(since.at, `start of the first state of ${sensor}`).toBeCloseTo(t0 + dt[0], 2);
		}
		const file = await caller.send("GET", `/api/export?sensors=${id}&attributes=${SIGNAL}&${limit}`);
		const exported = markers
			.find(String(file.body))
			.flatMap(([, each]) => ("value" in each ? each.value : []));
		expect(exported, `export of ${sensor}`).toEqual(values);
		// 422 reports that the signal is no ECG, which only a caller who may read it learns.
		const refusal = model.knows(name, sensor) ? 403 : 404;
		const isRead = model.readsAny(name, sensor);
		expect(
			await caller.status(`${path}/analysis/hrv?attribute=${SIGNAL}&${limit}`),
			`analysis of ${sensor}`,
		).toBe(isRead ? 422 : refusal);
		const other = NAMES.find((each) => each !== sensor && model.readsAny(name, each));
		if (other !== undefined)
			expect(
				await caller.status(`/api/analysis/synchrony?sensors=${world.idOf(other)},${id}&from=0&to=1`),
				`synchrony with ${sensor}`,
			).toBe(isRead ? 200 : refusal);
		const found = JSON.stringify(await caller.ok("GET", `/api/search?q=${id}`));
		expect(found.includes(`/sensors/${id}"`), `search for ${sensor}`).toBe(visible.includes(sensor));
	}
}

/** On request, an admin exports all samples, and the owner learns if that included any that are not shared. */
export async function checkFullAccess(world: World, name: string): Promise<void> {
	const [{ markers, model }, caller] = [world, world.as(name)];
	for (const sensor of world.fed) {
		const id = world.idOf(sensor);
		const all = markers.samples(sensor, SIGNAL).map(({ value }) => value);
		const file = await caller.ok("GET", `/api/export?sensors=${id}&attributes=${SIGNAL}&shared_only=false`);
		const exported = markers.find(file).flatMap(([, each]) => ("value" in each ? each.value : []));
		expect(exported, `full export of ${sensor}`).toEqual(all);
		if (markers.samples(sensor, SIGNAL).every(({ step }) => model.reads(name, sensor, step))) continue;
		const reads = async () => (await world.ownerOf(sensor).ok("GET", "/api/me/data")).reads;
		await expect
			.poll(reads, { ...WITHIN, message: `My data after the full export of ${sensor}` })
			.toContainEqual(
				expect.objectContaining({
					reader: world.nameOf(name),
					action: "export",
					sensor_id: id,
					as_admin: true,
				}),
			);
	}
}

export async function checkRooms(world: World, name: string, listener: Listener): Promise<void> {
	const { markers, model } = world;
	for (const [index, room] of model.rooms.entries()) {
		const { id, path } = world.rooms[index]!;
		const sees = model.seesRoom(name, room);
		const joined = ["doc", "room", "call"].map((kind) => listener.hasJoined(`${kind}:${id}`));
		// An admin may join a room that does not exist, and gets an empty channel.
		const joinsRoom = sees || model.isAdmin(name);
		expect(joined, "document, room and call").toEqual([sees, joinsRoom, model.takesPart(name, room)]);
		const { body, status } = await world.as(name).send("GET", `${path}/annotations`);
		expect(status, "annotations").toBe(sees ? 200 : 404);
		if (!sees) continue;
		const notes = markers.notes().filter(([, note]) => note.room === room && model.readsNote(name, note));
		const texts = (annotations: object[]) =>
			markers
				.find(JSON.stringify(annotations))
				.flatMap(([text, { kind }]) => (kind === "note" ? text : []))
				.sort();
		expect(texts(body.annotations), "annotations").toEqual(notes.map(([text]) => text).sort());
		const inDocument = async () => {
			const doc = await listener.document(id);
			return doc.isCurrent && texts(Object.values(doc.state.annotations));
		};
		const shared = notes.filter(([, { audience, sensor }]) => audience === "room" && sensor === undefined);
		await expect.poll(inDocument, WITHIN).toEqual(expect.arrayContaining(shared.map(([text]) => text)));
	}
	const sharesRoom = (other: string): boolean =>
		model.rooms.some(({ isDeleted, roles }) => !isDeleted && roles.has(name) && roles.has(other));
	const strangers = NAMES.filter((other) => other !== name && !model.isAdmin(name) && !sharesRoom(other));
	const inLobby = listener.socket.received.all
		.filter(({ event, topic }) => event === "people" && topic === roomTopic(LOBBY_ROOM_ID))
		.flatMap(({ payload }) => (payload as PresenceUpdate).people.map(({ id }) => id));
	for (const other of strangers) expect(inLobby, `${other} in the lobby`).not.toContain(world.as(other).id);
	// A group has no offline members, and the earlier checks can take minutes on a busy machine.
	await world.feedRespiration();
	const members = () => world.sensorsOf(idsOf(listener.payloads("synchrony").at(-1)?.members ?? []));
	await expect
		.poll(members, { ...WITHIN, message: "synchrony" })
		.toEqual(expect.arrayContaining(world.fed.filter((sensor) => model.sees(name, sensor))));
}

/** A session lists the readable sensors. Its report has all of them for a host, and only their own for others. */
export async function checkSession(world: World, name: string): Promise<void> {
	const [{ model }, caller, session] = [world, world.as(name), world.sessions.at(-1)];
	if (session === undefined) return;
	const room = model.rooms[0]!;
	const isOwn = (sensor: string) => model.sensors.get(sensor)!.owner === name;
	const sees = model.seesRoom(name, room) || session.sensors.some(isOwn);
	const listed = await caller.send("GET", `/api/sessions/${session.id}`);
	const { body, status } = await caller.send("GET", `/api/reports/${session.id}`);
	expect([listed.status, status], "session and report").toEqual(sees ? [200, 200] : [404, 404]);
	if (!sees) return;
	if (model.seesRoom(name, room)) {
		const { sessions } = await caller.ok("GET", `${world.rooms[0]!.path}/sessions`);
		const mayKnow = room.has(session.starter) && (room.isHost(name) || name === session.starter);
		const { attendees } = sessions.find(({ id }: { id: string }) => id === session.id);
		if (!mayKnow) expect(attendees, "attendees").toBeUndefined();
	}
	const sensors = session.sensors.filter((sensor) => model.reads(name, sensor, session.step));
	expect(participantsOf(world, listed.body), "participants").toEqual(sensors);
	const shown = sensors.filter((sensor) => model.manages(name, room) || isOwn(sensor));
	expect(world.sensorsOf(body.report.sensors), "sensors in the report").toEqual(shown);
	// A person's results are computed from the samples, so they contain no marker.
	for (const other of NAMES.filter(
		(each) => !shown.some((sensor) => model.sensors.get(sensor)!.owner === each),
	))
		for (const part of ["csv", "comparison"]) {
			const path = `/api/reports/${session.id}/${part}?person=${world.as(other).id}`;
			if (other !== name) expect(await caller.status(path), `${part} of ${other}`).toBe(404);
		}
}

/** Hosts with whom a person shares their practice get its report. Only the person sees the practice room. */
export async function checkPractice(world: World, name: string): Promise<void> {
	const [{ model }, caller, practice] = [world, world.as(name), world.practices.at(-1)];
	if (practice === undefined) return;
	const isOwn = name === practice.person;
	expect(await caller.status(`/api/rooms/${practice.roomId}`), "practice room").toBe(isOwn ? 200 : 404);
	const isRead = isOwn || model.readsPracticeOf(name, practice.person, practice.step);
	expect(await caller.status(`/api/reports/${practice.id}`), "report of practice").toBe(isRead ? 200 : 404);
	const { id } = world.as(practice.person);
	const [summary] = (await caller.ok("GET", `/api/progress/summaries?people=${id}`)).summaries;
	const { sessions } = await caller.ok("GET", `/api/progress?person=${id}&limit=30`);
	expect(summary.sessions.slice(0, 30), "summary of progress").toEqual(sessions);
	if (!isRead) expect(JSON.stringify(summary), "summary of progress").not.toContain(practice.id);
}

/** Returns the minutes of the plan that each room gives a person. */
function plansOf(rooms: readonly ModelRoom[], name: string): number[] {
	return rooms
		.filter(({ isDeleted, roles }) => !isDeleted && roles.has(name))
		.flatMap((room) => room.plans.get(name) ?? (room.isHost(name) ? undefined : room.plans.get(null)) ?? []);
}

/** Only a person and the room's hosts see a personal plan, and no one else sees a person's own. The newest one applies. */
export async function checkPlans(world: World, name: string): Promise<void> {
	const [{ model }, caller] = [world, world.as(name)];
	for (const [index, room] of model.rooms.entries()) {
		if (!model.seesRoom(name, room)) continue;
		const { plans } = await caller.ok("GET", `${world.rooms[index]!.path}/practice-plans`);
		const visible = [...room.plans].filter(
			([person]) => room.isHost(name) || (room.has(name) && (person ?? name) === name),
		);
		expect(new Set(plans.map(({ minutes }: StoredPlan) => minutes)), "plans").toEqual(
			new Set(visible.map(([, minutes]) => minutes)),
		);
	}
	const { plan } = await caller.ok("GET", "/api/me/practice-plan");
	const newest = Math.max(model.ownPlans.get(name) ?? 0, ...plansOf(model.rooms, name));
	expect(plan?.minutes ?? 0, "the plan that applies").toBe(newest);
}

/** A host's people are the other members of their rooms. Each has the sessions whose samples the host may read. */
export async function checkPeople(world: World, name: string): Promise<void> {
	const { model } = world;
	const hosted = model.rooms.filter(
		(room) => model.seesRoom(name, room) && room.isHost(name) && room.roles.has(name),
	);
	const others = NAMES.filter((other) => other !== name && hosted.some(({ roles }) => roles.has(other)));
	const people: HostedPerson[] = (await world.as(name).ok("GET", "/api/me/people")).people;
	expect(people.map(({ id }) => id).sort(), "people").toEqual(
		others.map((other) => world.as(other).id).sort(),
	);
	for (const other of others) {
		const person = people.find(({ id }) => id === world.as(other).id)!;
		const listed = person.recent_sessions.map(({ id }) => id);
		const isRead = (sensor: string, step: number): boolean =>
			model.sensors.get(sensor)!.owner === other && model.reads(name, sensor, step);
		// Every sensor measures breathing, so an owner's sensors count as one person only if there is just one.
		const isOnePerson = ({ sensors }: World["sessions"][number]): boolean =>
			sensors.filter((sensor) => model.sensors.get(sensor)!.owner === other).length < 2;
		const inGroup = (hosted.includes(model.rooms[0]!) ? world.sessions : [])
			.filter(isOnePerson)
			.filter(({ sensors, step }) => sensors.some((sensor) => isRead(sensor, step)))
			.map(({ id }) => id);
		const practice = world.practices
			.filter((each) => each.person === other)
			.filter(({ step }) => model.readsPracticeOf(name, other, step))
			.map(({ id }) => id);
		const { streams, uploads } = model.phones.get(other)!;
		const uploaded = uploads.filter((each) => model.readsPhone(name, other, each)).map(({ id }) => id);
		const streamed = streams
			.filter(({ steps }) => model.readsPracticeOf(name, other, ...steps))
			.map(({ id }) => id);
		expect(listed, `sessions of ${other}`).toEqual(expect.arrayContaining([...inGroup, ...uploaded]));
		expect([...inGroup, ...practice, ...uploaded, ...streamed], `allowed sessions of ${other}`).toEqual(
			expect.arrayContaining(listed),
		);
		expect(person.last_session?.id, `last session of ${other}`).toBe(listed[0]);
		expect(person.plan?.minutes ?? 0, `plan of ${other}`).toBe(Math.max(0, ...plansOf(hosted, other)));
		expect(person.shares_practice, `practice of ${other}`).toBe(
			hosted.some(({ sharedPractice }) => sharedPractice.has(other)),
		);
	}
}

/** Unrecognised messages and mappings are visible to their owner. Those of the server are visible to admins. */
export async function checkMessages(world: World, name: string): Promise<void> {
	const [{ operator }, caller, isAdmin] = [world, world.as(name), world.model.isAdmin(name)];
	const { mappings } = await caller.ok("GET", "/api/message-mappings");
	expect(
		mappings.map(({ sensor_id }: MessageMapping) => sensor_id),
		"mappings",
	).toEqual([...(isAdmin ? ["mapped-"] : []), ...(name === GUEST ? [] : [`mapped-${caller.id}`])]);
	for (const sender of [operator, caller])
		await sender.send("POST", "/api/sensors/stray/data", `from ${sender.id}.`);
	const { messages } = await caller.ok("GET", "/api/unrecognised-messages");
	expect(new Set(messages.map(({ fields }: UnrecognisedMessage) => fields[0]!.sample)), "messages").toEqual(
		new Set([`from ${caller.id}.`, ...(isAdmin ? ["from ."] : [])]),
	);
	if (isAdmin) return;
	const [foreign] = (await operator.ok("GET", "/api/message-mappings")).mappings;
	expect((await caller.send("DELETE", `/api/message-mappings/${foreign.id}`)).status).toBe(
		name === GUEST ? 403 : 404,
	);
	expect(
		(await caller.send("POST", "/api/message-mappings", { ...foreign, attribute_id: "other" })).status,
	).toBe(403);
}

/** Replays the last steps of a sensor. The replay plays the readable samples and no others. */
export async function checkReplay(world: World, name: string, sensor: string): Promise<void> {
	const [{ markers, model }, caller] = [world, world.as(name)];
	const first = Math.max(0, model.step - 2);
	const values = readable(world, name, sensor, first);
	const from = new Date(world.stepTimes[first]!).toISOString();
	const request = { sensors: [world.idOf(sensor)], from, speed: 16, loop: true };
	if (values.length === 0) return;
	const { replay } = await caller.ok("POST", "/api/replays", request);
	const stream = await SampleStream.open(
		caller.server,
		`sensors=${replay.sensors[0].sensor_id}`,
		caller.token,
	);
	await expect
		.poll(() => stream.values, { ...WITHIN, message: "replay" })
		.toEqual(expect.arrayContaining(values));
	stream.close();
	await caller.ok("DELETE", `/api/replays/${replay.id}`);
	expect(markers.leaks(`the replay of ${name}`, stream.text, markers.allowedFor(name))).toEqual([]);
}

/** The latest alarm of a sensor is sent to exactly those users with a threshold who see the sensor. */
export async function checkMail(world: World): Promise<void> {
	const { fed, markers, model, rig, thresholds } = world;
	const delivered = async () => {
		const mails = await readMailbox(rig.server);
		const has = (name: string, sensor: string): boolean => {
			const value = markers.samples(sensor, ALARM_SIGNAL).at(-1)!.value.toLocaleString("en-GB");
			return mails.some(({ text, to }) => to === world.as(name).email && text.includes(value));
		};
		return USERS.flatMap((name) =>
			fed.filter((sensor) => has(name, sensor)).map((sensor) => `${name},${sensor}`),
		).sort();
	};
	const expected = thresholds.filter(([name, sensor]) => fed.includes(sensor) && model.sees(name, sensor));
	await expect
		.poll(delivered, { ...WITHIN, interval: 250, message: "alarms" })
		.toEqual(expected.map(String).sort());
}

export async function checkTickets({ model, operator }: World): Promise<void> {
	for (const { isValid, text } of model.rooms.flatMap(({ tickets }) => tickets))
		expect((await operator.ok("POST", "/api/rooms/verify-ticket", { ticket: text })).valid, "ticket").toBe(
			isValid,
		);
}
