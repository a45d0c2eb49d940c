import { isDeepStrictEqual } from "node:util";
import { type AttributeSummary, readAttributeName, SensoctoError } from "@sensocto/protocol";
import {
	doneSchema,
	newThresholdSchema,
	thresholdChangeSchema,
	thresholdSchema,
} from "@sensocto/protocol/schemas";
import type { Clock } from "@sensocto/supervision";
import { z } from "zod";
import type { Ownership } from "../../domain/sensor-index/ownership.ts";
import type { SensorIdResolver } from "../../domain/sensor-index/sensor-id-resolver.ts";
import type { AlarmNotices } from "../../domain/thresholds/alarm-notices.ts";
import { checkReachable } from "../../domain/thresholds/signal-level.ts";
import type { ThresholdWatch } from "../../domain/thresholds/threshold-watch.ts";
import type { Threshold, ThresholdSettings, Thresholds } from "../../domain/thresholds/thresholds.ts";
import type { AttemptCounter } from "../../infrastructure/attempt-counter.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { may } from "../../policy/may.ts";

interface ThresholdRoutesContext {
	readonly clock: Clock;
	readonly thresholds: Thresholds;
	readonly notices: AlarmNotices;
	/** The rate limit for test notifications, by account id. */
	readonly tests: AttemptCounter;
	readonly ownership: Pick<Ownership, "resource">;
	readonly idResolver: Pick<SensorIdResolver, "resolveVisible">;
	readonly attributeOf: (sensorId: string, attributeId: string) => AttributeSummary | undefined;
	readonly unitOf: (sensorId: string, attributeId: string) => string | null;
	readonly view: (threshold: Threshold) => z.infer<typeof thresholdSchema>;
	readonly watch: Pick<ThresholdWatch, "evaluate">;
	/** Returns the caller's account id. @throws SensoctoError `account_needed` */
	readonly account: (who: Identity) => Promise<string>;
}

type Choice = z.infer<typeof thresholdChangeSchema>;
type Silence = Pick<ThresholdSettings, "noDataS" | "onOffline" | "onOverdue">;

const tags = ["sensors"];
const params = z.object({ id: z.uuid().describe("The threshold's id.") });
const answer = { 200: z.object({ threshold: thresholdSchema }) };
const testResult = thresholdSchema.pick({ deliveries: true }).extend({
	webhook_response: z
		.string()
		.optional()
		.describe("The first 200 characters of the webhook's error response. They are not stored."),
});

/** Registers the routes for the caller's thresholds. */
export async function thresholdRoutes(
	app: TypedApp,
	{
		account,
		attributeOf,
		clock,
		notices,
		ownership,
		idResolver,
		tests,
		thresholds,
		unitOf,
		view: viewWithoutSecrets,
		watch,
	}: ThresholdRoutesContext,
): Promise<void> {
	const view: ThresholdRoutesContext["view"] = (threshold) => ({
		...viewWithoutSecrets(threshold),
		webhook_body: threshold.webhookBody,
		webhook_headers: threshold.webhookHeaders,
		webhook_grouped: threshold.webhookGrouped,
	});
	const find = async (who: Identity, id: string): Promise<Threshold> => {
		const owner = await account(who);
		const threshold = thresholds.find(id);
		if (threshold?.owner === owner) return threshold;
		throw new SensoctoError("threshold_not_found", { id });
	};

	app.get(
		"/api/me/thresholds",
		{
			config: { permission: "self:see", audit: { exempt: "own data" } },
			schema: {
				summary: "List my thresholds and their alarms",
				tags,
				response: { 200: z.object({ thresholds: z.array(thresholdSchema) }) },
			},
		},
		async ({ identity }) => ({
			thresholds: thresholds.of(await account(identity)).map(view),
		}),
	);

	app.post(
		"/api/me/thresholds",
		{
			config: { permission: "self:change", audit: "set a threshold" },
			schema: {
				summary: "Create a threshold for a signal",
				tags,
				body: newThresholdSchema,
				response: answer,
			},
		},
		async ({ body: { attribute_id, sensor_id, ...choice }, identity }) => {
			const owner = await account(identity);
			const sensorId = idResolver.resolveVisible(identity, sensor_id);
			const attributeId = readAttributeName(attribute_id)?.id ?? attribute_id;
			checkReachable({ above: null, below: null, ...choice }, attributeOf(sensorId, attributeId));
			const unit = unitOf(sensorId, attributeId);
			const settings = choiceOf(choice, null);
			const threshold = await thresholds.add({ owner, sensorId, attributeId }, { ...settings, unit });
			watch.evaluate(threshold.id, clock.now());
			return { threshold: view(await notices.saved(threshold)) };
		},
	);

	app.patch(
		"/api/me/thresholds/:id",
		{
			config: { permission: "self:change", audit: "change a threshold" },
			schema: {
				summary: "Change or mute a threshold, or acknowledge its alarm",
				tags,
				params,
				body: thresholdChangeSchema,
				response: answer,
			},
		},
		async ({ body: { acknowledged, muted_for_min, ...choice }, identity, params: { id } }) => {
			const threshold = await find(identity, id);
			const change = {
				...choiceOf(choice, threshold.noDataS),
				...(acknowledged && { isAcknowledged: acknowledged }),
				...(muted_for_min !== undefined && {
					mutedUntil: muted_for_min === 0 ? null : clock.now() + muted_for_min * 60_000,
				}),
			};
			const { attributeId, owner, sensorId } = threshold;
			// The response must not depend on a signal that the caller may not see.
			const isVisible = may(identity, "see", ownership.resource(sensorId));
			const isEntered = isVisible && entersLimits(choice, view(threshold));
			if (isEntered) checkReachable({ ...threshold, ...choice }, attributeOf(sensorId, attributeId));
			const entered = isEntered && {
				unit: unitOf(sensorId, attributeId),
				limitsSetAt: clock.now(),
				rescaling: threshold.rescaling && { ...threshold.rescaling, isPending: false },
			};
			const changed = await thresholds.change(owner, id, { ...change, ...entered });
			watch.evaluate(id, clock.now());
			return { threshold: view(await notices.saved(changed, threshold)) };
		},
	);

	app.post(
		"/api/me/thresholds/:id/test",
		{
			config: { permission: "self:change", audit: "test a threshold" },
			schema: {
				summary: "Send a test notification on each of a threshold's channels",
				tags,
				params,
				response: { 200: testResult },
			},
		},
		async ({ identity, params: { id } }) => {
			const threshold = await find(identity, id);
			const retry_after = tests.retryAfter(threshold.owner);
			if (retry_after > 0) throw new SensoctoError("too_many_attempts", { retry_after });
			tests.count(threshold.owner);
			let webhook_response: string | undefined;
			const deliveries = await notices.test(threshold, (excerpt) => {
				webhook_response = excerpt;
			});
			return { deliveries, webhook_response };
		},
	);

	app.delete(
		"/api/me/thresholds/:id",
		{
			config: { permission: "self:change", audit: "remove a threshold" },
			schema: { summary: "Delete a threshold", tags, params, response: { 200: doneSchema } },
		},
		async ({ identity, params: { id } }) => {
			await thresholds.remove(await account(identity), id);
			return { ok: true };
		},
	);
}

/** Whether a request sets or confirms the limits. One that only repeats them beside a changed setting does neither. */
function entersLimits(choice: Choice, stored: z.infer<typeof thresholdSchema>): boolean {
	const old: Record<string, unknown> = stored;
	const changed = Object.entries(choice).flatMap(([name, value]) =>
		isDeepStrictEqual(value, old[name]) ? [] : name,
	);
	if (changed.includes("above") || changed.includes("below")) return true;
	const repeatsLimit = typeof (choice.above ?? choice.below) === "number";
	return repeatsLimit && changed.every((name) => name === "margin");
}

function choiceOf(body: Choice, storedNoDataS: number | null): Partial<ThresholdSettings> {
	const { for_s, mail_on_end, no_data_s, offline, pause_s, stopped_arriving, ...rest } = body;
	const { webhook_body, webhook_format, webhook_grouped, webhook_headers, ...same } = rest;
	return {
		...same,
		...silenceOf(body, storedNoDataS),
		...(offline !== undefined && { onOffline: offline }),
		...(for_s !== undefined && { forS: for_s }),
		...(mail_on_end !== undefined && { mailOnEnd: mail_on_end }),
		...(pause_s !== undefined && { pauseS: pause_s }),
		...(webhook_format !== undefined && { webhookFormat: webhook_format }),
		...(webhook_grouped !== undefined && { webhookGrouped: webhook_grouped }),
		...(webhook_body !== undefined && { webhookBody: webhook_body }),
		...(webhook_headers !== undefined && { webhookHeaders: webhook_headers }),
	};
}

/** @throws SensoctoError `bad_request` if the two fields contradict each other */
function silenceOf({ no_data_s, stopped_arriving }: Choice, storedNoDataS: number | null): Partial<Silence> {
	if (stopped_arriving === undefined) return no_data_s === undefined ? {} : { noDataS: no_data_s };
	if (stopped_arriving === "fixed") {
		const noDataS = no_data_s === undefined ? storedNoDataS : no_data_s;
		if (noDataS === null)
			throw new SensoctoError("bad_request", { received: "`stopped_arriving: fixed` without `no_data_s`" });
		return { noDataS, onOverdue: null };
	}
	if (typeof no_data_s === "number")
		throw new SensoctoError("bad_request", {
			received: "`no_data_s` with a `stopped_arriving` other than `fixed`",
		});
	return { noDataS: null, onOverdue: stopped_arriving === "automatic" };
}
