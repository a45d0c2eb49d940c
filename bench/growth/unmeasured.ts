/** The routes that no story requests, each with the reason. Any other route without a measurement fails the run. */
export const UNMEASURED: readonly (readonly [routes: RegExp, reason: string])[] = [
	[/^POST \/api\/admin\/backups|backups\/:name/, "a backup contains all data"],
	[/social|\/callback\/|\/me\/providers\//, "they need an OpenID provider"],
	[/\/api\/lent\//, "only another server gets a one-time download"],
	[
		/^\w+ \/api\/auth\/(ok|list-|revoke-|(verify|change)-password|two-factor\/(get-totp-uri|generate-))/,
		"the undocumented routes of the authentication library read only the caller's account",
	],
	[/first-admin/, "it works only while there is no admin"],
	[
		/^GET \/(\*|swaggerui|sensocto-root\.crt|api\/(docs|openapi|dev\/mailbox))/,
		"static files and the development mailbox read no stored data",
	],
	[/^\w+ \/socket\b/, "the other transports carry the same joins as a WebSocket"],
];
