import type { JsonValue } from "@sensocto/protocol";
import type {
	accessTokenSchema,
	accountDeletionSchema,
	accountInvitationSchema,
	browserGuestSchema,
	guestDeviceSchema,
	meSchema,
	myDataSchema,
	preferencesSchema,
	ResponseBody,
	receivedOfferSchema,
	sessionSchema,
	signInOptionsSchema,
} from "@sensocto/protocol/schemas";
import { rest } from "./rest-client.ts";

/** The current user, as reported by the server. */
export type Me = ResponseBody<typeof meSchema>;

/** One of the user's sessions. */
export type SessionEntry = ResponseBody<typeof sessionSchema> & { current: boolean };

/** One of a guest's devices. */
export type GuestDevice = ResponseBody<typeof guestDeviceSchema>;

/** A one-time code that signs another device in. */
export interface SignInCode {
	readonly short_code: string;
	readonly path: string;
	readonly deep_link: string;
	readonly expires_at: string;
}

/** A personal access token. Its secret is shown only when it is created. */
export type TokenEntry = ResponseBody<typeof accessTokenSchema>;

/** A pending invitation. Its link is shown only when it is created. */
export type InvitationEntry = ResponseBody<typeof accountInvitationSchema>;

/** A sensor transfer offered to the current user. */
export type OfferEntry = ResponseBody<typeof receivedOfferSchema>;

/** The current user's sensors, who can see them and who has accessed them. */
export type MyData = ResponseBody<typeof myDataSchema>;

const post = <T>(path: string, body: unknown = {}): Promise<T> =>
	rest.request<T>(path, { method: "POST", body });

/** REST calls of the account pages. */
export const accountApi = {
	me: async (): Promise<Me> => (await rest.request<{ user: Me }>("/api/me")).user,
	signInOptions: () => rest.request<ResponseBody<typeof signInOptionsSchema>>("/api/auth/providers"),
	signIn: (email: string, password: string) =>
		post<{ twoFactorRedirect?: boolean }>("/api/auth/sign-in/email", { email, password }),
	/** Accepts a six-digit code from the authenticator app, or a recovery code. */
	verifySecondFactor: (typed: string) => {
		const code = typed.replaceAll(/\s/g, "");
		return post(`/api/auth/two-factor/${/^\d{6}$/.test(code) ? "verify-totp" : "verify-backup-code"}`, {
			code,
		});
	},
	hasTotp: async () =>
		(await rest.request<{ profile: { two_factor_enabled: boolean } }>("/api/me/profile")).profile
			.two_factor_enabled,
	setUpTotp: (password: string) =>
		post<{ totpURI: string; backupCodes: string[] }>("/api/auth/two-factor/enable", { password }),
	disableTotp: (password: string) => post("/api/auth/two-factor/disable", { password }),
	myData: () => rest.request<MyData>("/api/me/data"),
	mailLink: (email: string, callbackURL: string) =>
		post("/api/auth/sign-in/magic-link", { email, callbackURL }),
	/** Returns the provider's sign-in URL. */
	provider: async (provider: string, callbackURL: string): Promise<string> =>
		(
			await post<{ url: string }>("/api/auth/sign-in/social", {
				provider,
				callbackURL,
				errorCallbackURL: `/sign-in?return=${encodeURIComponent(callbackURL)}`,
			})
		).url,
	linkedProviders: async () => (await rest.request<{ providers: string[] }>("/api/me/providers")).providers,
	/** Returns the provider's sign-in URL, which leads back to Settings. */
	linkProvider: async (provider: string): Promise<string> => {
		const body = { provider, callbackURL: "/settings?provider=1", errorCallbackURL: "/settings?provider=1" };
		return (await post<{ url: string }>("/api/auth/link-social", body)).url;
	},
	unlinkProvider: (provider: string) => rest.request(`/api/me/providers/${provider}`, { method: "DELETE" }),
	guest: (name: string, code?: string) => post("/api/auth/guest", { code, ...(name !== "" && { name }) }),
	renameGuest: (name: string) => rest.request("/api/me/name", { method: "PUT", body: { name } }),
	rememberGuest: () => post("/api/me/remember"),
	/** Signs a guest out and deletes their data. */
	forgetGuest: () => post("/api/me/forget"),
	/** Moves this browser's guest to the signed-in account. */
	mergeGuest: () => post("/api/me/merge-guest"),
	browserGuest: () => rest.request<ResponseBody<typeof browserGuestSchema>>("/api/auth/guest"),
	useDeviceLink: (token: string) => post<{ room_id: string }>("/api/auth/device-link", { token }),
	register: (person: { name: string; email: string; password: string; callbackURL: string }) =>
		post("/api/auth/sign-up/email", person),
	askReset: (email: string) => post("/api/auth/request-password-reset", { email }),
	reset: (token: string, newPassword: string) => post("/api/auth/reset-password", { token, newPassword }),
	useLink: (token: string) => post<{ needs_totp?: true }>("/api/auth/magic-link/confirm", { token }),
	confirm: (token: string) => post<{ needs_password: boolean }>("/api/auth/confirm-email", { token }),
	resendConfirmation: (email: string, callbackURL: string) =>
		post("/api/auth/send-verification-email", { email, callbackURL }),
	setPassword: (password: string) => post("/api/auth/set-password", { password }),
	hasPassword: async () =>
		(await rest.request<{ providerId: string }[]>("/api/auth/list-accounts")).some(
			({ providerId }) => providerId === "credential",
		),
	/** Also signs the other devices out. The library's own option for that would replace this session too. */
	changePassword: async (currentPassword: string, newPassword: string) => {
		await post("/api/auth/change-password", { currentPassword, newPassword });
		await post("/api/auth/revoke-other-sessions");
	},
	/** Makes the signed-in user, or a new account, the platform's first admin. */
	becomeFirstAdmin: (token: string, account?: { name: string; email: string; password: string }) =>
		post("/api/auth/first-admin", { token, account }),
	invitations: async () =>
		(await rest.request<{ invitations: InvitationEntry[] }>("/api/admin/invitations")).invitations,
	invite: (email: string) => post<{ id: string; url: string }>("/api/admin/invitations", { email }),
	revokeInvitation: (id: string) => rest.request(`/api/admin/invitations/${id}`, { method: "DELETE" }),
	acceptInvitation: (token: string, name: string, password: string) =>
		post("/api/auth/accept-invitation", { token, name, password }),
	signOut: () => post("/api/auth/leave"),
	rename: (name: string) => rest.request("/api/me", { method: "PATCH", body: { name } }),
	preferences: async () =>
		(await rest.request<ResponseBody<typeof preferencesSchema>>("/api/me/preferences")).ui_state,
	prefer: (ui_state: Readonly<Record<string, JsonValue>>) =>
		rest.request("/api/me/preferences", { method: "PATCH", body: { ui_state } }),
	isPublic: async () =>
		(await rest.request<{ profile: { is_public: boolean } }>("/api/me/profile")).profile.is_public,
	publish: (is_public: boolean) => rest.request("/api/me", { method: "PATCH", body: { is_public } }),
	sessions: async () => (await rest.request<{ sessions: SessionEntry[] }>("/api/me/sessions")).sessions,
	endSession: (id: string) => rest.request(`/api/me/sessions/${id}`, { method: "DELETE" }),
	endOthers: () => rest.request("/api/me/sessions", { method: "DELETE" }),
	tokens: async () => (await rest.request<{ tokens: TokenEntry[] }>("/api/me/tokens")).tokens,
	makeToken: (name: string, days: number | null, mayCommand: boolean) =>
		post<{ id: string; token: string }>("/api/me/tokens", { name, days, may_command: mayCommand }),
	removeTokenExpiry: (id: string) => rest.request(`/api/me/tokens/${id}/expiry`, { method: "DELETE" }),
	endToken: (id: string) => rest.request(`/api/me/tokens/${id}`, { method: "DELETE" }),
	offers: async () => (await rest.request<{ offers: OfferEntry[] }>("/api/me/offers")).offers,
	answerOffer: (id: string, take: boolean) => post(`/api/me/offers/${encodeURIComponent(id)}`, { take }),
	/** Creates a sign-in code for a phone that is valid for `minutes`. */
	phoneCode: (minutes = 5) => post<SignInCode>("/api/auth/code", { minutes }),
	useCode: (code: string) => post("/api/auth/continue", { code }),
	guestDevices: async () => (await rest.request<{ devices: GuestDevice[] }>("/api/me/devices")).devices,
	endGuestDevice: (id: string) => rest.request(`/api/me/devices/${id}`, { method: "DELETE" }),
	previewDeletion: () => rest.request<ResponseBody<typeof accountDeletionSchema>>("/api/me/deletion"),
	remove: () => rest.request("/api/me", { method: "DELETE" }),
};
