import { createTransport } from "nodemailer";
import { expect, it } from "vitest";
import { senderOf } from "./sender.ts";

it.each([
	["a@example.org", ""],
	['"a@example.org"', ""],
	["Clinic <a@example.org>", "Clinic"],
	['"Clinic, Bern" <a@example.org>', "Clinic, Bern"],
	["'Clinic <a@example.org>'", "Clinic"],
	["a@example.org Clinic", "Clinic"],
	["a@example.org (Clinic)", "Clinic"],
	["b@example.org <a@example.org>", "b@example.org"],
])("sends from %s", async (setting, name) => {
	const from = senderOf(setting);
	const sent = await createTransport({ jsonTransport: true }).sendMail({ from, to: "c@example.org" });
	expect([from.name, sent.envelope.from]).toEqual([name, "a@example.org"]);
});

it.each(["noreply", "<noreply>", "Our clinic <noreply>"])(
	"leaves the domain of %s to the relay",
	async (setting) => {
		const mail = { from: senderOf(setting), to: "c@example.org" };
		expect((await createTransport({ jsonTransport: true }).sendMail(mail)).envelope.from).toBe("noreply");
	},
);
