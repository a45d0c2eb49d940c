import { signupModeSchema } from "@sensocto/protocol/schemas";
import { z } from "zod";

const address = (text: string) =>
	z.url({ protocol: /^https?$/, error: "expected an http(s) address" }).default(text);

/** How people sign in. */
export const accountSettings = {
	PUBLIC_URL: z
		.url({ protocol: /^https?$/, error: "expected an address such as https://sensors.example.org" })
		.optional()
		.describe(
			"Address under which people reach the platform; links in mail begin with it. Default: this machine's.",
		),
	SIGNUP: signupModeSchema
		.default("open")
		.describe(
			"Registration is open to anyone (`open`), needs an invitation link (`invite`) or is disabled (`closed`).",
		),
	GOOGLE_CLIENT_ID: z
		.string()
		.min(1)
		.optional()
		.describe(
			"Lets people sign in with Google; its redirect address is PUBLIC_URL/api/auth/callback/google.",
		),
	GOOGLE_CLIENT_SECRET: z.string().min(1).optional().describe("Belongs to GOOGLE_CLIENT_ID."),
	OIDC_ISSUER: address("https://accounts.google.com").describe(
		"Another OpenID provider than Google, together with the next three.",
	),
	OIDC_AUTHORIZE_URL: address("https://accounts.google.com/o/oauth2/v2/auth").describe(
		"Where people sign in there.",
	),
	OIDC_TOKEN_URL: address("https://oauth2.googleapis.com/token").describe("Where codes become tokens."),
	OIDC_KEYS_URL: address("https://www.googleapis.com/oauth2/v3/certs").describe("Its public keys."),
};
