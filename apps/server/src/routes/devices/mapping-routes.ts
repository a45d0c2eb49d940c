import {
	formatSelector,
	isEntityId,
	parsePath,
	parseSelector,
	readAttributeName,
	SensoctoError,
} from "@sensocto/protocol";
import {
	doneSchema,
	type MessageMapping,
	messageMappingSchema,
	newMessageMappingSchema,
	scaleConversionsSchema,
	type UnrecognisedMessage,
	unrecognisedMessageSchema,
} from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { z } from "zod";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { type Action, may } from "../../policy/may.ts";
import { ownerOf } from "../../web/payloads/inbox.ts";
import { type Mapping, type Mappings, PLACEHOLDER } from "../../web/payloads/mappings.ts";
import type { SignalScales } from "../../web/payloads/signal-scales.ts";
import type { UnrecognisedMessages } from "../../web/payloads/unrecognised.ts";
import { conversionView } from "./conversion-view.ts";

interface MappingRoutesContext {
	readonly clock: Clock;
	readonly mappings: Mappings;
	readonly scales: Pick<SignalScales, "addMapping" | "removeMapping">;
	readonly unrecognised: UnrecognisedMessages;
}

const tags = ["sensors"];

/** Returns the owners whose messages a caller works with: the caller, and the server if the policy allows it. */
export const ownersFor = (who: Identity, action: Action): (string | null)[] =>
	[...new Set([ownerOf(who), null])].filter((owner) => may(who, action, { kind: "messages", owner }));

const scopeOf = (owner: string | null): MessageMapping["scope"] => (owner === null ? "server" : "own");

const view = ({ owner_id, ...mapping }: Mapping): MessageMapping => ({
	...mapping,
	scope: scopeOf(owner_id),
});

/** Registers the routes for unrecognised messages and their mappings. */
export async function mappingRoutes(
	app: TypedApp,
	{ clock, mappings, scales, unrecognised }: MappingRoutesContext,
): Promise<void> {
	app.get(
		"/api/unrecognised-messages",
		{
			config: {
				permission: "self:see",
				audit: { exempt: "own data" },
				gather: { list: "messages", newestBy: "last_at" },
			},
			schema: {
				summary: "List the topics on which my devices sent something that was not stored, newest first",
				description: "In a cluster, a topic is listed once for each node that received it.",
				tags,
				response: { 200: z.object({ messages: z.array(unrecognisedMessageSchema) }) },
			},
		},
		async ({ identity }) => ({
			messages: ownersFor(identity, "see")
				.flatMap((owner) => unrecognised.of(owner, clock.now()))
				.sort((a, b) => b.at - a.at)
				.flatMap(({ at, owner, ...message }): UnrecognisedMessage[] => {
					const mapped = mappings.of(owner, message.topic);
					const fields = message.fields.filter(({ path }) => !mapped.some((each) => each.path === path));
					if (fields.length === 0 && message.fields.length > 0) return [];
					return [{ ...message, fields, scope: scopeOf(owner), last_at: new Date(at).toISOString() }];
				}),
		}),
	);

	app.get(
		"/api/message-mappings",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List my mappings from a topic and a JSON path to a signal",
				tags,
				response: { 200: z.object({ mappings: z.array(messageMappingSchema) }) },
			},
		},
		async ({ identity }) => {
			const owners = ownersFor(identity, "see");
			const own = owners.flatMap((owner) => mappings.ownedBy(owner));
			return { mappings: own.sort((a, b) => (a.id < b.id ? -1 : 1)).map(view) };
		},
	);

	app.post(
		"/api/message-mappings",
		{
			config: { permission: "self:change", audit: "create a message mapping" },
			schema: {
				summary: "Store a field of future messages on a topic as a signal",
				description: "The value is stored with the permissions of the device that sends it.",
				tags,
				body: newMessageMappingSchema,
				response: { 200: z.object({ mapping: messageMappingSchema, conversions: scaleConversionsSchema }) },
			},
		},
		async ({
			body: { attribute_id, offset = 0, path, scale = 1, scope, sensor_id, topic, unit },
			identity,
		}) => {
			const owner_id = scope === "server" ? null : ownerOf(identity);
			if (!may(identity, "change", { kind: "messages", owner: owner_id }))
				throw new SensoctoError("forbidden");
			const keys = parseSelector(path);
			const isInvalid = ([, source]: string[]) => source![0] === "$" && parsePath(source!) === undefined;
			if (keys === undefined || [...sensor_id.matchAll(PLACEHOLDER)].some(isInvalid))
				throw new SensoctoError("bad_request", { received: "a path that is not of the form $.name[0]" });
			const name = readAttributeName(attribute_id);
			if (name === undefined) throw new SensoctoError("invalid_attribute_id");
			if (!isEntityId(sensor_id))
				throw new SensoctoError("bad_request", {
					received: "a sensor id that is too long or has control characters",
				});
			const { conversions, mapping } = await scales.addMapping({
				owner_id,
				topic,
				sensor_id,
				path: formatSelector(keys),
				attribute_id: name.name ?? name.id,
				unit: unit?.trim() || null,
				scale,
				offset,
			});
			return { mapping: view(mapping), conversions: conversions.map(conversionView) };
		},
	);

	app.delete(
		"/api/message-mappings/:id",
		{
			config: { permission: "self:change", audit: "delete a message mapping" },
			schema: {
				summary: "Delete a mapping (its samples are kept)",
				tags,
				params: z.object({ id: z.uuid().describe("The mapping's id.") }),
				response: { 200: doneSchema.extend({ conversions: scaleConversionsSchema }) },
			},
		},
		async ({ identity, params: { id } }) => {
			const mapping = mappings.get(id);
			if (mapping === undefined || !may(identity, "change", { kind: "messages", owner: mapping.owner_id }))
				throw new SensoctoError("mapping_not_found", { id });
			return { ok: true, conversions: (await scales.removeMapping(mapping)).map(conversionView) };
		},
	);
}
