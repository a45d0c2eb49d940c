import { SensoctoError } from "@sensocto/protocol";
import { doneSchema, receivedOfferSchema, sentOfferSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";
import type { Me } from "../../accounts/me.ts";
import type { Offers } from "../../accounts/offers/offers.ts";
import type { Quotas } from "../../domain/quotas/quotas.ts";
import type { SensorIndexPart } from "../../domain/sensor-index/part.ts";
import { type InEachLanguage, languageOf } from "../../infrastructure/mail/mail-language.ts";
import type { MailPart } from "../../infrastructure/mail/part.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";
import { may } from "../../policy/may.ts";
import { sensorParams } from "./sensor-routes.ts";

/** Dependencies of {@link offerRoutes}. */
export interface OfferRoutesContext {
	readonly me: Me;
	readonly sensorIndex: Pick<SensorIndexPart, "ownership" | "registry">;
	readonly offers: Offers;
	readonly receiveSensors: Quotas["receive"];
	readonly mail: Pick<MailPart, "delivery" | "post">;
	/** Returns the base URL for links in emails. */
	readonly publicUrl: () => string;
}

const OFFER_MAIL: InEachLanguage<[from: string, sensor: string, page: string]> = {
	en: (from, sensor, page) => ({
		subject: "A sensor for you",
		text: `${from} wants to transfer the sensor “${sensor}” to you. Sign in with this email address to accept or decline it within two weeks:\n\n${page}`,
	}),
	de: (from, sensor, page) => ({
		subject: "Ein Sensor für dich",
		text: `${from} möchte dir den Sensor „${sensor}“ übertragen. Melde dich mit dieser E-Mail-Adresse an, um ihn innerhalb von zwei Wochen anzunehmen oder abzulehnen:\n\n${page}`,
	}),
};

const tags = ["sensors"];
const params = sensorParams;

/** Registers the routes for transferring a sensor: the owner offers it, and the recipient accepts or declines. */
export async function offerRoutes(app: TypedApp, context: OfferRoutesContext): Promise<void> {
	const { mail, me, sensorIndex, offers, publicUrl } = context;
	const nameOf = (sensorId: string): string => sensorIndex.registry.lookup(sensorId)?.name ?? sensorId;

	app.get(
		"/api/sensors/:id/offer",
		{
			config: { permission: "sensor:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "Get the pending transfer offer of a sensor",
				tags,
				params,
				response: { 200: z.object({ offer: sentOfferSchema.nullable() }) },
			},
		},
		async ({ identity, params: { id } }) => ({
			offer: may(identity, "change", sensorIndex.ownership.resource(id)) ? await offers.of(id) : null,
		}),
	);

	app.put(
		"/api/sensors/:id/offer",
		{
			config: { permission: "sensor:change", audit: "offer" },
			schema: {
				summary: "Offer to transfer a sensor",
				description: "You remain the owner until the user with that email address accepts the offer.",
				tags,
				params,
				body: z.object({ email: z.email().max(254) }),
				response: { 200: z.object({ offer: sentOfferSchema }) },
			},
		},
		async ({ body: { email }, headers, identity, params: { id } }) => {
			if (sensorIndex.registry.lookup(id) === undefined)
				throw new SensoctoError("sensor_not_found", { sensor_id: id });
			const from = await me.view(identity);
			const offer = await offers.make(id, email, sensorIndex.ownership.resource(id).owner);
			// The recipient may not have an account yet, so the sender's language is the best guess.
			const language = languageOf(headers["accept-language"]);
			const page = new URL("/settings", publicUrl()).href;
			// Without mail, the recipient still finds the offer in the settings.
			if (mail.delivery !== "none")
				mail.post({ to: email, ...OFFER_MAIL[language](from.display_name, nameOf(id), page) });
			return { offer };
		},
	);

	app.delete(
		"/api/sensors/:id/offer",
		{
			config: { permission: "sensor:change", audit: "withdraw the offer" },
			schema: {
				summary: "Withdraw the transfer offer of a sensor",
				tags,
				params,
				response: { 200: doneSchema },
			},
		},
		async ({ params: { id } }) => {
			await offers.withdraw(id);
			return { ok: true };
		},
	);

	app.get(
		"/api/me/offers",
		{
			config: { permission: "self:see", audit: { exempt: "no past samples" } },
			schema: {
				summary: "List sensors offered to me",
				tags,
				response: { 200: z.object({ offers: z.array(receivedOfferSchema) }) },
			},
		},
		async ({ identity }) => {
			const received = await offers.forPerson(await me.account(identity));
			return { offers: received.map((offer) => ({ ...offer, sensor_name: nameOf(offer.sensor_id) })) };
		},
	);

	app.post(
		"/api/me/offers/:id",
		{
			config: { permission: "self:change", audit: "answer an offer" },
			schema: {
				summary: "Accept or decline a sensor offered to me",
				tags,
				params,
				body: z.object({ take: z.boolean() }),
				response: { 200: doneSchema },
			},
		},
		async ({ body: { take }, identity, params: { id } }) => {
			const userId = await me.account(identity);
			await context.receiveSensors(userId, take ? [id] : [], () => offers.answer(userId, id, take));
			return { ok: true };
		},
	);
}
