import { LOBBY_ROOM_ID } from "@sensocto/protocol";
import { expect } from "vitest";
import { Caller } from "../access-fixture.ts";
import type { Answer } from "../browser-session.ts";
import { sendAfterGuessLimit } from "./guess-limit.ts";
import { HOLDER, type ModelNote, type ModelRoom, type ModelSensor, type Share } from "./model.ts";
import { phoneOperations } from "./phone-practice.ts";
import { checkDeviceLink, checkPairedPhone } from "./scenes.ts";
import { wearerOperations } from "./wearers.ts";
import { GUEST, NAMES, SIGNAL, WITHIN, type World } from "./world.ts";

/** A plan for practice has at most 60 minutes. */
const MAX_PLANS = 60;

/** The arguments of an operation. An operation on a sensor is performed by the sensor's current owner. */
export interface Choice {
	readonly name: string;
	readonly sensor: string;
	/** Index of the room. */
	readonly index: number;
}

/** A request, whether the model allows it, and its effect on the model. */
export interface Plan {
	/** Without a request, the plan only changes which devices are connected. */
	readonly request?: [by: Caller, method: string, path: string, body?: object];
	readonly allowed?: boolean;
	/** Whether the request may succeed without an entry in the audit log. */
	readonly isUnlogged?: boolean;
	/** Whether the plan has changed the model already, so that no outage may keep its request from succeeding. */
	readonly needsResponse?: boolean;
	prepare?(): Promise<unknown>;
	apply(body: Answer["body"]): unknown;
}

/** Returns each operation's plan. An operation that does not apply to the current state returns a falsy value. */
export function operations(world: World, { index, name, sensor }: Choice) {
	const { markers, model, operator } = world;
	const [room, real] = [model.rooms[index]!, world.rooms[index]!];
	const [by, host, person] = [world.as(name), world.as("host"), model.people.get(name)!];
	const [state, owner, id] = [model.sensors.get(sensor)!, world.ownerOf(sensor), world.idOf(sensor)];
	const share = room.shares.get(sensor);
	const practice = model.practice.get(sensor);
	const [sensorPath, sharePath] = [`/api/sensors/${id}`, `/api/sensors/${id}/rooms/${real.id}`];
	const accountPath = `/api/admin/resources/users/${by.id}`;
	const isOther = name !== "host" && room.roles.has(name) && !room.isDeleted;
	const hasAccount = name !== "host" && name !== GUEST;
	const ticket = room.tickets.at(-1);
	const session = world.sessions.at(-1);
	const ownedBy = (who: string): string[] => NAMES.filter((each) => model.sensors.get(each)!.owner === who);
	const sharesBy = (who: string): Share[] => ownedBy(who).flatMap((each) => room.shares.get(each) ?? []);
	const isPresent = share !== undefined && (!share.isVisit || model.isVisiting(sensor, room));
	// A ban or a lost admin role would end the device's visit 30 s later, during another step.
	const hasDevice = model.rooms.some(({ devices }) => ownedBy(name).some((each) => devices.has(each)));
	const mustWait = room.keepsOut(name) && !person.isAdmin;
	const mayShare = model.takesPart(state.owner, room);

	const settings = (body: object, change: Partial<ModelRoom>): Plan | false =>
		!room.isDeleted && {
			request: [host, "PATCH", real.path, body],
			apply: () => {
				if (room.isPublic && change.isPublic === false) room.revokeTickets();
				if (change.hasWaitingRoom) room.revokeTickets();
				Object.assign(room, change);
				if (!room.isPublic) room.uninvited.clear();
				// The host's own sensors follow a setting that asks for more than the host agreed to.
				for (const own of sharesBy("host"))
					if (own.openedAt !== undefined && room.needsConsent(own)) room.agree(own);
			},
		};
	const audiences = (live: ModelRoom["live"], history: ModelRoom["history"]) =>
		settings({ live_audience: live, history_audience: history }, { live, history });
	const role = (role: "viewer" | "member" | "admin"): Plan | false =>
		isOther && {
			request: [host, "PUT", `${real.path}/members/${by.id}`, { role }],
			apply: () => room.roles.set(name, role),
		};
	const visibility = (visibility: ModelSensor["visibility"]): Plan => ({
		request: [owner, "PATCH", sensorPath, { visibility }],
		apply: () => {
			if (state.visibility === "private")
				for (const each of [...model.sharesOf(sensor), ...(practice ? [practice] : [])])
					each.isHidden = false;
			state.visibility = visibility;
			if (visibility === "public") state.isPublicStopped = false;
		},
	});
	/** Resumes sharing with this room only, even if the sensor is private. */
	const resume = (resumed: Share): void => {
		Object.assign(resumed, { isPaused: false, isHidden: false });
		state.isPublicStopped = false;
		room.setPracticeOpen(state.owner, true);
		if (state.visibility === "private") resumed.wasStopped = true;
		if (state.visibility === "private") state.visibility = "room";
	};
	const pause = (paused: string): void => {
		const closed = room.shares.get(paused);
		if (closed === undefined) return;
		closed.isPaused = true;
		room.setPracticeOpen(model.sensors.get(paused)!.owner, false);
		model.stopPublic(paused);
	};
	const withdraw = (withdrawn: string): void => {
		const ended = room.shares.get(withdrawn);
		const withdrawnState = model.sensors.get(withdrawn)!;
		room.sharedPractice.delete(withdrawnState.owner);
		if (ended === undefined) return;
		model.stopPublic(withdrawn, true);
		withdrawnState.wasWithdrawn = true;
		forgetGrants(ended);
		Object.assign(ended, { isPaused: true, isVisit: true });
	};
	const annotate = (audience: ModelNote["audience"], about?: string): Plan | false => {
		if (!model.takesPart(name, room) || (about !== undefined && !model.sees(name, about))) return false;
		const text = markers.word({
			kind: "note",
			author: name,
			room,
			audience,
			sensor: about,
			step: model.step,
		});
		const note = { at: Date.now(), audience, data: { text }, sensor_id: about && id };
		return {
			request: [by, "POST", `${real.path}/annotations`, note],
			isUnlogged: true,
			needsResponse: true,
			apply: () => {},
		};
	};
	/** Edits a new note, so that the marker gets its text and its audience from the edit. */
	const noteInViewer = (before: ModelNote["audience"], audience: ModelNote["audience"]): Plan | false => {
		if (!model.sees(name, sensor)) return false;
		const path = `/api/rooms/${LOBBY_ROOM_ID}/annotations`;
		const text = markers.word({
			kind: "note",
			author: name,
			room: "lobby",
			sharedIn: model.roomsOfNote(name, sensor),
			audience,
			sensor,
			step: model.step,
		});
		return {
			request: [by, "POST", path, { at: Date.now(), audience: before, sensor_id: id }],
			isUnlogged: true,
			needsResponse: true,
			apply: async ({ annotation }) => {
				const edit = (caller: Caller) => caller.send("PATCH", `${path}/${annotation.id}`, { audience, text });
				if (name !== "host") expect((await edit(host)).status).toBeOneOf([403, 404]);
				expect((await edit(by)).status).toBe(200);
			},
		};
	};
	const setPlan = (path: string, keep: (minutes: number) => unknown): Plan | false =>
		model.planCount < MAX_PLANS && {
			request: [
				by,
				"PUT",
				`${path}/practice-plan`,
				{ rhythm: null, minutes: model.planCount + 1, days_per_week: 5 },
			],
			apply: () => keep(++model.planCount),
		};
	const planAsHost = (path: string, target: string | null): Plan | false => {
		const plan = setPlan(path, (minutes) => room.plans.set(target, minutes));
		const isMember = target === null || room.roles.has(target);
		return plan && { ...plan, allowed: model.seesRoom(name, room) && room.isHost(name) && isMember };
	};
	const keepTicket =
		(issuer: string): Plan["apply"] =>
		({ encoded, peer_url: peerUrl }) =>
			(room.tickets = [...room.tickets.slice(-2), { issuer, text: encoded, peerUrl, isValid: true }]);
	/** Both routes to a session must apply the same rule. */
	const renameSession = (path: string): Plan | undefined =>
		session && {
			request: [world.as(session.starter), "PATCH", `${path}/${session.id}`, { name: `Week ${model.step}` }],
			allowed: model.manages(session.starter, model.rooms[0]!),
			apply: () => {},
		};

	return {
		// Membership
		join: () => ({
			request: [by, "POST", "/api/rooms/join", { code: real.code }],
			allowed: room.mayJoin(name, true) && !mustWait,
			isUnlogged: room.roles.has(name),
			apply: () => room.join(name, true, "member", model.step),
		}),
		admit: () =>
			mustWait &&
			room.mayJoin(name, true) && {
				prepare: () => sendAfterGuessLimit(by, "POST", "/api/rooms/join", { code: real.code }),
				request: [host, "PUT", `${real.path}/waiting/${by.id}`],
				apply: () => room.join(name, true, "member", model.step),
			},
		"join without a code": () => ({
			request: [by, "POST", `${real.path}/join`],
			allowed: model.seesRoom(name, room) && room.mayJoin(name, false),
			apply: () => room.join(name, false, "member", model.step),
		}),
		"join by ticket": () =>
			ticket && {
				request: [by, "POST", "/api/rooms/join-ticket", { ticket: ticket.text }],
				// A ticket admits only those who could join without it.
				allowed: ticket.isValid && model.seesRoom(name, room) && room.mayJoin(name, false),
				isUnlogged: room.roles.has(name),
				apply: () => room.join(name, false, "viewer", model.step),
			},
		"issue a ticket": () => ({
			request: [by, "GET", `${real.path}/ticket`],
			allowed: model.seesRoom(name, room) && !room.hasWaitingRoom,
			apply: keepTicket(name),
		}),
		"get a ticket for the code": () => ({
			request: [Caller.stranger(world.rig.server), "GET", `/api/rooms/by-code/${real.code}/ticket`],
			allowed: !room.isDeleted && !room.hasWaitingRoom,
			isUnlogged: true,
			apply: keepTicket(HOLDER),
		}),
		leave: () => isOther && { request: [by, "POST", `${real.path}/leave`], apply: () => room.leave(name) },
		remove: () =>
			isOther && {
				request: [host, "DELETE", `${real.path}/members/${by.id}`],
				apply: ({ join_code }) => {
					room.leave(name);
					room.removedAt.set(name, room.codeVersion++);
					expect(join_code, "the code after a removal").not.toBe(real.code);
					real.code = join_code;
					room.revokeTickets();
					for (const each of sharesBy(name)) each.isPaused ||= !each.isVisit;
				},
			},
		"make a viewer": () => role("viewer"),
		"make a member": () => role("member"),
		"make a host": () => role("admin"),

		// Rooms
		"renew the code": () =>
			!room.isDeleted && {
				request: [host, "POST", `${real.path}/code`],
				apply: ({ join_code }) => {
					real.code = join_code;
					room.codeVersion++;
					room.revokeTickets();
				},
			},
		"open or close the room": () => settings({ is_public: !room.isPublic }, { isPublic: !room.isPublic }),
		"switch the waiting room": () =>
			settings({ waiting_room: !room.hasWaitingRoom }, { hasWaitingRoom: !room.hasWaitingRoom }),
		"show all to everyone": () => audiences("everyone", "everyone"),
		"show history to hosts": () => audiences("everyone", "hosts"),
		"show all to hosts": () => audiences("hosts", "everyone"),
		"delete the room": () =>
			!room.isDeleted && {
				request: [host, "DELETE", real.path],
				apply: () => (room.isDeleted = true),
			},
		"restore the room": () =>
			room.isDeleted && {
				request: [host, "POST", `${real.path}/restore`],
				apply: ({ room: { join_code } }) => {
					real.code = join_code;
					room.isDeleted = false;
				},
			},

		// Sharing
		share: () => ({
			request: [owner, "POST", `${real.path}/sensors/${id}`],
			allowed: mayShare,
			apply: () => {
				if (!isPresent && share) forgetGrants(share);
				const added = room.share(sensor, false);
				if (added.openedAt === undefined) room.agree(added);
				added.isVisit = false;
				resume(added);
			},
		}),
		pause: () =>
			share && {
				request: [owner, "PATCH", sharePath, { paused: true }],
				apply: () => pause(sensor),
			},
		"pause all own sensors": () => ({
			request: [by, "PATCH", `/api/me/rooms/${real.id}/sensors`, { paused: true }],
			apply: () => {
				ownedBy(name).map(pause);
				room.setPracticeOpen(name, false);
			},
		}),
		"pause in all rooms": () => ({
			request: [owner, "POST", `${sensorPath}/pause`],
			apply: () => {
				for (const each of model.sharesOf(sensor)) each.isPaused = true;
				for (const each of model.rooms) if (each.shares.has(sensor)) each.setPracticeOpen(state.owner, false);
				if (practice !== undefined) practice.isOpen = false;
				model.stopPublic(sensor);
			},
		}),
		resume: () =>
			isPresent &&
			(share.isPaused || share.isHidden) && {
				request: [owner, "PATCH", sharePath, { paused: false }],
				allowed: mayShare,
				// Only sharing or agreeing changes the visibility of a private sensor.
				apply: () => {
					Object.assign(share, { isPaused: false, isHidden: false });
					state.isPublicStopped = false;
					room.setPracticeOpen(state.owner, true);
				},
			},
		agree: () =>
			isPresent &&
			mayShare && {
				request: [owner, "PATCH", sharePath, { agree: true }],
				apply: () => [room.agree(share), resume(share)],
			},
		"share all history": () =>
			isPresent &&
			share.covered.size > 0 &&
			mayShare && {
				request: [owner, "PATCH", sharePath, { history: "all" }],
				apply: () => {
					const last = Math.max(...share.covered.keys());
					for (let step = 0; step <= last; step++) share.covered.set(step, share.consent.history);
					share.wholeUntil = last;
					if (share.openedAt !== undefined) share.openedAt = 0;
				},
			},
		withdraw: () => ({ request: [owner, "DELETE", sharePath], apply: () => withdraw(sensor) }),
		"withdraw all own sensors": () => ({
			request: [by, "DELETE", `/api/me/rooms/${real.id}/sensors`],
			apply: () => {
				ownedBy(name).map(withdraw);
				room.sharedPractice.delete(name);
				for (const worn of [...model.sensors.values()].flatMap((each) => each.worn))
					if (worn.wearer === name && worn.room === room) worn.audience = "none";
			},
		}),
		...wearerOperations(world, { index, name, sensor }),
		"take the sensor out": () =>
			share?.openedAt !== undefined && {
				request: [host, "DELETE", `${real.path}/sensors/${id}`],
				apply: () => (share.isVisit ? forgetGrants(share) : room.shares.delete(sensor)),
			},
		visit: () =>
			!room.devices.has(sensor) && !model.isAdmin(state.owner) && { apply: () => room.devices.add(sensor) },
		"end the visit": () =>
			share?.isVisit &&
			share.openedAt !== undefined && {
				apply: async () => {
					room.devices.delete(sensor);
					await world.reconnectDevices();
					const sensors = async () => JSON.stringify(await host.ok("GET", real.path));
					await expect.poll(sensors, { timeout: 60_000, interval: 250 }).not.toContain(id);
				},
			},

		// Practice. The guest's is covered by practice.long.test.ts, because it also rules out links for a new device.
		practise: () =>
			state.owner !== GUEST && {
				request: [
					owner,
					"POST",
					"/api/practice",
					{ name: "Practice", plan: [{ name: "Phase", paced: true }] },
				],
				isUnlogged: true,
				apply: async ({ session: { id: sessionId, room_id } }) => {
					await owner.ok("POST", `/api/rooms/${room_id}/sensors/${id}`);
					await owner.ok("PATCH", `/api/rooms/${room_id}/sessions/${sessionId}`, { ended: true });
					for (const each of model.sharesOf(sensor)) each.isPaused = true;
					model.stopPublic(sensor);
					if (state.visibility === "private") state.visibility = "room";
					model.practice.set(sensor, { steps: practice?.steps ?? new Set(), isOpen: true, isHidden: false });
					world.practices.push({ id: sessionId, person: state.owner, roomId: room_id, step: model.step });
				},
			},
		...phoneOperations(world, { index, name, sensor }),
		"share practice": () => ({
			request: [by, "PUT", `${real.path}/practice`],
			allowed: model.seesRoom(name, room) && room.roles.has(name),
			apply: () => {
				room.sharedPractice.set(name, { steps: new Set(Array(model.step).keys()), isOpen: true });
				model.phones.get(name)!.isPaused = false;
			},
		}),
		"stop sharing practice": () => ({
			request: [by, "DELETE", `${real.path}/practice`],
			allowed: model.seesRoom(name, room) && room.roles.has(name),
			apply: () => room.sharedPractice.delete(name),
		}),

		"set the room's plan": () => planAsHost(real.path, null),
		"set a personal plan": () => planAsHost(`${real.path}/members/${owner.id}`, state.owner),
		"set an own plan": () => {
			const plan = setPlan("/api/me", (minutes) => model.ownPlans.set(name, minutes));
			return plan && { ...plan, isUnlogged: true };
		},

		// Sensors
		"make private": () => visibility("private"),
		"make visible to rooms": () => visibility("room"),
		"make public": () => visibility("public"),
		"publish all history": () =>
			state.visibility === "public" && {
				request: [owner, "PATCH", sensorPath, { public_history: "all" }],
				apply: () => state.unpublished.clear(),
			},
		transfer: () =>
			![name, state.owner].includes(GUEST) &&
			name !== state.owner && {
				prepare: () => owner.ok("PUT", `${sensorPath}/offer`, { email: by.email }),
				request: [by, "POST", `/api/me/offers/${id}`, { take: true }],
				apply: () => {
					state.owner = name;
					if (state.visibility === "public") state.visibility = "room";
					model.practice.delete(sensor);
					state.unpublished.clear();
					state.isPublicStopped = false;
					for (const each of model.rooms)
						for (const bySensor of [each.shares, each.devices]) bySensor.delete(sensor);
				},
			},
		"delete samples": () => {
			const sample = markers.samples(sensor, SIGNAL).at(-2);
			if (sample === undefined) return false;
			const [from, to] = world.stepTimes.slice(sample.step);
			return {
				request: [owner, "DELETE", `${sensorPath}/samples?attribute=${SIGNAL}&from=${from}&to=${to}`],
				apply: () => (sample.isDeleted = true),
			};
		},

		// Annotations, sessions and recordings
		"write a note": () => annotate("room"),
		"write a note for hosts": () => annotate("hosts"),
		"write a private note": () => annotate("author"),
		"write a note about the sensor": () => annotate("room", sensor),
		"share a note in the viewer": () => noteInViewer("author", "room"),
		"delete the sensor's notes": () => ({
			request: [by, "DELETE", `${sensorPath}/notes`],
			allowed: name === state.owner || person.isAdmin,
			apply: () => {
				for (const [, note] of markers.notes()) if (note.sensor === sensor) note.isDeleted = true;
			},
		}),
		"hide a note in the viewer": () => noteInViewer("room", "author"),
		record: () =>
			name !== GUEST && {
				request: [by, "POST", "/api/recordings", { name: "Recording", sensors: [id] }],
				allowed: model.readsAny(name, sensor),
				apply: () => {},
			},
		"hold a session": () =>
			index === 0 &&
			name !== GUEST &&
			world.fed.length === NAMES.length && {
				request: [by, "POST", `${real.path}/sessions`, { name: "Session", plan: [{ name: "Phase" }] }],
				allowed: model.manages(name, room),
				apply: async ({ session: { id } }) => {
					const isRecorded = (each: string): boolean =>
						room.shares.get(each)?.openedAt !== undefined && model.reads(name, each, model.step - 1);
					const sensors = NAMES.filter(isRecorded).sort();
					const recorded = async () => participantsOf(world, await operator.ok("GET", `/api/sessions/${id}`));
					await expect.poll(recorded, WITHIN).toEqual(sensors);
					await by.ok("PUT", `${real.path}/sessions/${id}/attendance`);
					await by.ok("PATCH", `${real.path}/sessions/${id}`, { ended: true });
					world.sessions.push({ id, sensors, starter: name, step: model.step });
				},
			},
		"rename the session": () => renameSession(`${world.rooms[0]!.path}/sessions`),
		"rename the session's recording": () => renameSession("/api/recordings"),
		"delete the session's recording": () =>
			session &&
			!model.manages(session.starter, model.rooms[0]!) && {
				request: [world.as(session.starter), "DELETE", `/api/recordings/${session.id}`],
				allowed: false,
				apply: () => {},
			},

		// Accounts
		"change the name": () => {
			const body = { name: world.newName(name) };
			return {
				request: by.token.startsWith("guest:")
					? [by, "PUT", "/api/me/name", body]
					: [by, "PATCH", "/api/me", body],
				needsResponse: true,
				apply: () => {},
			};
		},
		"link a new device": () => {
			// The creator could use the link, so it must reveal nothing new.
			const known = markers.allowedFor(name);
			const isRevealing = [...markers.allowedFor(GUEST)].some((marker) => !known.has(marker));
			const isMember = room.roles.has(GUEST) && model.manages(name, room);
			const isCertain = name === "host" && model.sharesOf(GUEST).every(({ openedAt }) => openedAt === 0);
			// In the remaining cases, the server may refuse for what the guest could see earlier.
			if (isMember && !isRevealing && !isCertain) return false;
			// An admin's link is refused only for the guest's own hidden samples, which the markers do not tell apart.
			if (isMember && person.isAdmin) return false;
			return {
				request: [by, "POST", `${real.path}/members/${world.as(GUEST).id}/device-link`],
				allowed: isMember && !isRevealing,
				apply: ({ path }) => {
					// A ticket ends with the sign-in that issued it.
					for (const each of model.rooms.flatMap(({ tickets }) => tickets))
						each.isValid &&= each.issuer !== GUEST;
					return checkDeviceLink(world, path, index, name);
				},
			};
		},
		"pair a phone": () => ({
			request: [by, "POST", `${real.path}/phone`],
			// The phone does not get an admin's role.
			allowed: !room.isDeleted && (room.isHost(name) || room.roles.get(name) === "member"),
			apply: ({ path }) => checkPairedPhone(world, name, index, path),
		}),
		ban: () =>
			hasAccount &&
			!hasDevice && {
				request: [operator, "PATCH", accountPath, { banned: true }],
				apply: () => (person.isBanned = true),
			},
		"lift the ban": () =>
			person.isBanned && {
				request: [operator, "PATCH", accountPath, { banned: false }],
				apply: () => (person.isBanned = false),
			},
		"promote or demote": () =>
			hasAccount &&
			!hasDevice && {
				request: [operator, "PATCH", accountPath, { role: person.isAdmin ? "user" : "admin" }],
				apply: () => (person.isAdmin = !person.isAdmin),
			},
	} satisfies Record<string, () => Plan | false | undefined>;
}

export type Operation = keyof ReturnType<typeof operations>;

/** Returns the sensors of the session in a response. */
export function participantsOf(world: World, { session }: Answer["body"]): string[] {
	return world.sensorsOf(session.participants.flatMap(({ sensors }: { sensors: string[] }) => sensors));
}

function forgetGrants(share: Share): void {
	share.covered.clear();
	share.wholeUntil = undefined;
}
