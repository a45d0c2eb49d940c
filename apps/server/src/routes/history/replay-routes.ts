import {
	doneSchema,
	newReplaySchema,
	type Replay as ReplayAnswer,
	replayChangeSchema,
	replaySchema,
} from "@sensocto/protocol/schemas";
import type { Clock, Ref } from "@sensocto/supervision";
import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";
import type { Replay } from "../../replays/replay.ts";
import type { Replays } from "../../replays/replays.ts";

interface ReplayRoutesContext {
	readonly clock: Clock;
	readonly replays: Ref<Replays>;
}

const tags = ["recordings"];
const params = z.object({ id: z.uuid().describe("The replay's id.") });
const answer = { 200: z.object({ replay: replaySchema }) };

/** Routes for replaying stored data as live sensors. */
export async function replayRoutes(app: TypedApp, { clock, replays }: ReplayRoutesContext): Promise<void> {
	const view = (who: Identity, replay: Replay): ReplayAnswer => {
		const { from, id, isLoop, room, speed, to } = replay.options;
		const all = replays.get();
		return {
			id,
			name: all.nameOf(who, replay),
			sensors: all.seen(who, replay).map(({ originalId, sensorId }) => ({
				sensor_id: sensorId,
				original_id: originalId,
			})),
			room: room && may(who, "see", room) ? { id: room.id, name: room.details.name } : null,
			from: dateOf(from),
			to: dateOf(to),
			position: dateOf(replay.clock.positionAt(clock.now())),
			speed,
			loop: isLoop,
			paused: replay.clock.isPaused,
			may_change: all.mayChange(who, replay),
		};
	};

	app.get(
		"/api/replays",
		{
			config: {
				permission: "platform:see",
				audit: { exempt: "no past samples" },
				gather: { list: "replays", newestBy: "id" },
			},
			schema: {
				summary: "List running replays, newest first",
				tags,
				response: { 200: z.object({ replays: z.array(replaySchema) }) },
			},
		},
		async ({ identity }) => ({
			replays: replays
				.get()
				.of(identity)
				.map((replay) => view(identity, replay)),
		}),
	);

	app.post(
		"/api/replays",
		{
			config: { permission: "self:change", audit: "play as live sensors" },
			schema: {
				summary: "Replay stored sensors as live sensors",
				description:
					"Each original gets a temporary live sensor, labelled as replayed, which is removed when the replay ends. " +
					"It is visible only to callers who can see the original.",
				tags,
				body: newReplaySchema,
				response: answer,
			},
		},
		async ({ body: { from, loop, name, room_id, sensors, speed, to }, identity }) => {
			const range = {
				...(from !== undefined && { from: Date.parse(from) }),
				...(to !== undefined && { to: Date.parse(to) }),
			};
			const request = { sensors, range, speed, isLoop: loop, roomId: room_id, name };
			const replay = await replays.get().play(identity, request);
			return { replay: view(identity, replay) };
		},
	);

	app.patch(
		"/api/replays/:id",
		{
			config: { permission: "self:change", audit: "pause or resume a replay", node: "of id" },
			schema: {
				summary: "Pause or resume a replay",
				tags,
				params,
				body: replayChangeSchema,
				response: answer,
			},
		},
		async ({ body: { paused }, identity, params: { id } }) => ({
			replay: view(identity, replays.get().pause(identity, id, paused)),
		}),
	);

	app.delete(
		"/api/replays/:id",
		{
			config: { permission: "self:change", audit: "stop a replay", node: "of id" },
			schema: {
				summary: "Stop a replay",
				description: "Allowed for the user who started the replay, and for the owner and admins of its room.",
				tags,
				params,
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params: { id } }) => {
			replays.get().end(identity, id);
			await replays.get().removeEnded();
			return { ok: true };
		},
	);
}

const dateOf = (ms: number): string => new Date(ms).toISOString();
