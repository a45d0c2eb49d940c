/** The operations and checks of the practice that a person's phone streams and uploads. */

import { roomSensorId } from "@sensocto/protocol";
import { expect } from "vitest";
import { uuidV7 } from "../../../src/infrastructure/database/uuid-v7.ts";
import { Caller } from "../access-fixture.ts";
import { finishedPractice } from "../finished-practice.ts";
import type { ModelPhone, Upload } from "./model.ts";
import type { Choice, Plan } from "./operations.ts";
import { GUEST, WITHIN, type World } from "./world.ts";

/** No operation takes effect in this many ms at the end of a step. Practices start there, each at its own time. */
export const QUIET_MS = 30;

const stepsBetween = (first: number, last: number): number[] => [...Array(last + 1).keys()].slice(first);

/** Returns the operations of a person's phone. `index` also selects which of its two sensors a request names. */
export function phoneOperations(world: World, { index, name }: Choice) {
	const { model } = world;
	const [by, phone, room] = [world.as(name), model.phones.get(name)!, model.rooms[index]!];
	const device = { id: `phone-of-${name}`, name: world.deviceNameOf(name) };
	const sensorId = [...phone.sensors].at(-index);
	const path = `/api/sensors/${sensorId}`;
	const earlier = phone.uploads.at(-1 - 2 * index);
	const practises = name !== GUEST || world.isBrief;

	/** Sends a practice that may have been measured in any of `steps`. */
	const send = (steps: number[], from: number, lengthMs: number, more: object): Plan | false => {
		if (!practises || steps[0]! < 1) return false;
		const id = uuidV7(Date.now());
		const body = { ...finishedPractice(by.id, from, lengthMs), device, ...more };
		return {
			request: [by, "PUT", `/api/practice/${id}`, body],
			isUnlogged: true,
			apply: async () => {
				const { participants, room_id } = (await by.ok("GET", `/api/sessions/${id}`)).session;
				const [stored] = participants[0].sensors;
				const isGranted = !steps.some((step) => phone.stoppedSteps.has(step));
				const feeling = { ...body.feeling };
				phone.uploads.push({ id, roomId: room_id, sensorId: stored, body, feeling, steps, isGranted });
				if (lengthMs > 2)
					for (const stream of phone.streams) stream.isInDoubt ||= steps.includes(stream.steps[0]!);
				phone.sensors.add(stored);
				phone.roomId = room_id;
			},
		};
	};
	const endOf = (stepsAgo: number): number => world.stepTimes[model.step - stepsAgo + 1] ?? 0;
	const feeling = { before: 2 };
	const change = (
		method: string,
		suffix: string,
		body: object | undefined,
		apply: () => unknown,
	): Plan | false => sensorId !== undefined && { request: [by, method, path + suffix, body], apply };

	return {
		"send an earlier practice": () => send([model.step - 2], endOf(2) - 6, 2, { feeling }),
		"send a practice without a sensor": () => send([model.step - 1], endOf(1) - 10, 2, {}),
		"send a practice with a guessed start": () =>
			model.step > 5 &&
			send(stepsBetween(model.step - 5, model.step), endOf(3) - 14, 2, {
				feeling,
				earliest_from: new Date(endOf(5) - 14).toISOString(),
			}),
		"send a practice that spans an operation": () =>
			send([model.step - 2, model.step - 1], endOf(2) - 2, endOf(1) - endOf(2) - 16, { feeling }),
		"repeat a practice with a feeling": () =>
			earlier && {
				request: [
					by,
					"PUT",
					`/api/practice/${earlier.id}`,
					{ ...earlier.body, earliest_from: undefined, person_id: by.id, feeling: { after: 4 } },
				],
				isUnlogged: true,
				apply: () => {
					if (!earlier.isRemoved && phone.sensors.has(earlier.sensorId)) earlier.feeling.after = 4;
				},
			},
		"stream a practice": () =>
			practises && {
				request: [by, "POST", "/api/practice", { name: "Practice", plan: [{ name: "Phase" }] }],
				isUnlogged: true,
				apply: async ({ session: { id, room_id } }) => {
					const streamedId = roomSensorId(device.id, room_id);
					await by.ok("PATCH", `/api/rooms/${room_id}/sessions/${id}`, { ended: true });
					await by.feed(streamedId, { battery: 90 });
					await by.ok("POST", `/api/rooms/${room_id}/sensors/${streamedId}`);
					await by.feed(streamedId, { step: model.step });
					const isGranted = !phone.isPaused && !phone.isPrivate;
					phone.streams.push({ id, sensorId: streamedId, steps: [model.step], isGranted });
					phone.sensors.add(streamedId);
					phone.roomId = room_id;
				},
			},
		"remove a practice": () =>
			earlier !== undefined &&
			!earlier.isRemoved && {
				request: [by, "DELETE", `/api/rooms/${earlier.roomId}/sessions/${earlier.id}`],
				apply: () => {
					Object.assign(earlier, { isGranted: false, isRemoved: true });
					for (const stream of phone.streams) stream.isInDoubt = true;
				},
			},
		"set the phone to Only me": () =>
			change("PATCH", "", { visibility: "private" }, () => (phone.isPrivate = true)),
		"show the phone again": () =>
			change("PATCH", "", { visibility: "room" }, () => (phone.isPrivate = false)),
		"pause the phone": () => change("POST", "/pause", undefined, () => model.setPracticeStopped(name, true)),
		"resume the phone": () =>
			change("PATCH", `/rooms/${phone.roomId}`, { paused: false }, () =>
				model.setPracticeStopped(name, false),
			),
		"withdraw the phone": () =>
			change("DELETE", `/rooms/${phone.roomId}`, undefined, () => {
				model.setPracticeStopped(name, true);
				for (const step of stepsBetween(0, model.step)) phone.stoppedSteps.add(step);
				for (const each of [...phone.uploads, ...phone.streams]) each.isGranted = false;
			}),
		"delete the phone": () =>
			world.isBrief &&
			change("DELETE", "", undefined, () => {
				const isStream = phone.streams.some((each) => each.sensorId === sensorId);
				const deleted = isStream ? [sensorId!] : [...phone.sensors];
				if (!isStream) for (const each of phone.uploads) each.feeling = {};
				for (const each of phone.streams) each.isDeleted ||= deleted.includes(each.sensorId);
				for (const id of deleted) phone.sensors.delete(id);
			}),
		"resume practice": () => ({
			request: [by, "PATCH", `${world.rooms[index]!.path}/practice`, { paused: false }],
			allowed: model.seesRoom(name, room) && room.roles.has(name),
			apply: () => {
				room.setPracticeOpen(name, true);
				model.setPracticeStopped(name, false, [room]);
			},
		}),
		// A deleted room does not follow a guest to their account.
		"move to an account": () =>
			practises &&
			by.token.startsWith("guest:") &&
			model.rooms.every(({ isDeleted }) => !isDeleted) && { apply: () => moveToAccount(world) },
	} satisfies Record<string, () => Plan | false | undefined>;
}

async function moveToAccount(world: World): Promise<void> {
	const guest = world.as(GUEST);
	const { url } = guest.server;
	const user = await Caller.user(guest.server, world.newName(GUEST));
	const cookie = `sensocto_guest=${guest.token.slice("guest:".length).replace(":", ".")}`;
	const headers = { authorization: `Bearer ${user.token}`, cookie, origin: url };
	expect((await fetch(`${url}/api/me/merge-guest`, { method: "POST", headers })).status).toBe(200);
	world.signIn(GUEST, user);
}

/** A reader gets exactly those uploads of a person that the model allows: their samples, sessions and days. */
export async function checkPhonePractice(world: World, name: string, person: string): Promise<void> {
	const [{ model }, caller] = [world, world.as(name)];
	const phone: ModelPhone = model.phones.get(person)!;
	const exported = async (
		sensorId: string,
		attribute: string,
	): Promise<{ time: number; value: number }[]> => {
		const query = `sensors=${sensorId}&format=ndjson&from=0`;
		const response = await fetch(`${caller.server.url}/api/export?${query}`, {
			headers: caller.token === "" ? {} : { authorization: `Bearer ${caller.token}` },
		});
		const lines = (await response.text()).split("\n").filter((line) => line.includes('"payload"'));
		const samples = lines
			.map((line) => JSON.parse(line))
			.filter((each) => each.attribute_id.startsWith(attribute));
		return samples.map(({ payload, timestamp }) => ({ time: new Date(timestamp).getTime(), value: payload }));
	};
	const readable = phone.uploads.filter((upload) => model.readsPhone(name, person, upload));
	const listed = readable.filter(({ isRemoved }) => !isRemoved).map(({ id }) => id);
	const sessions: { id: string; from: string }[] = [];
	for (let hasMore = true; hasMore;) {
		const before = sessions.length === 0 ? "" : `&before=${sessions.at(-1)!.from}`;
		const page = await caller.ok("GET", `/api/progress?person=${world.as(person).id}&limit=30${before}`);
		sessions.push(...page.sessions);
		hasMore = page.has_more;
	}
	const uploaded = sessions.filter(({ id }) => phone.uploads.some((upload) => upload.id === id));
	expect(uploaded.map(({ id }) => id).sort(), "practice in progress").toEqual(listed.sort());
	for (const { id, steps } of phone.uploads.slice(-3))
		expect(await caller.status(`/api/sessions/${id}`), `session of steps ${steps}`).toBe(
			listed.includes(id) ? 200 : 404,
		);
	if (phone.uploads.length > 0) {
		const samples = await exported(phone.uploads[0]!.sensorId, "feeling");
		expect(samples.map(({ time }) => time).sort(), "feelings").toEqual(
			readable.flatMap(timesOfFeelings).sort(),
		);
	}
	for (const [sensorId, streams] of Map.groupBy(phone.streams, ({ sensorId }) => sensorId)) {
		const steps = (await exported(sensorId, "step")).map(({ value }) => value);
		const allowed = streams.filter((each) => !each.isDeleted && model.readsPhone(name, person, each));
		const certain = allowed.filter(({ isInDoubt }) => !isInDoubt);
		expect(
			allowed.flatMap((each) => each.steps),
			"allowed streamed steps",
		).toEqual(expect.arrayContaining(steps));
		expect(steps, "streamed steps").toEqual(expect.arrayContaining(certain.flatMap((each) => each.steps)));
	}
	const uploadedId = phone.uploads[0]?.sensorId;
	if (name !== person || uploadedId === undefined || !phone.sensors.has(uploadedId) || person === GUEST)
		return;
	const shownName = async () => (await caller.ok("GET", `/api/sensors/${uploadedId}`)).sensor.sensor_name;
	await expect.poll(shownName, WITHIN).toContain(world.nameOf(person));
}

/** A person and the hosts of their rooms learn alike whether the hosts get new practice. */
export async function checkPracticePauses(world: World, person: string): Promise<void> {
	const { model } = world;
	const phone = model.phones.get(person)!;
	const paused: boolean[] = [];
	for (const [index, room] of model.rooms.entries()) {
		const shared = room.sharedPractice.get(person);
		if (shared === undefined || room.isDeleted) continue;
		const isClosed = !shared.isOpen || shared.isStopped === true;
		paused.push(isClosed || phone.isPaused || phone.isPrivate);
		const view = (await world.as(person).ok("GET", world.rooms[index]!.path)).room;
		expect(view.practice_paused === true, "pause in the person's room").toBe(isClosed);
		expect("stopped_phones" in view, "stop of the phone").toBe(phone.isPaused || phone.isPrivate);
	}
	if (paused.length === 0) return;
	const { people } = await world.as("host").ok("GET", "/api/me/people");
	const { practice_pauses } = people.find(({ id }) => id === world.as(person).id);
	expect(practice_pauses.at(-1)?.until === null, "pause in the host's list").toBe(paused.every(Boolean));
}

function timesOfFeelings({ body, feeling }: Upload): number[] {
	const from = Date.parse(body.from);
	return Object.keys(feeling).map((moment) => (moment === "before" ? from : from + body.duration_ms - 1));
}
