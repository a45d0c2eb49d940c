import { defineErrors } from "./error-entry.ts";

/** Errors of sign-in and of features that require an account. */
export const ACCOUNT_ERRORS = defineErrors({
	account_needed: {
		status: 403,
		expected: "This feature requires an account. It is not available to guests or access tokens.",
		advice: "Sign in, then try again.",
	},
	invalid_session: {
		status: 401,
		expected: "The token is invalid or has expired.",
		advice: "Sign in again, or request a new code.",
	},
	link_over: {
		status: 410,
		expected: "An email link can be used once and expires after an hour.",
		advice: "Request a new link.",
	},
	invitation_over: {
		status: 410,
		expected:
			"The link for the first admin can be used once, expires after a day, and only works while there is no admin.",
		advice: "Restart the server to get a new link. An admin can add more admins at /admin/resources/users.",
	},
	invalid_invitation: {
		status: 410,
		expected: "This invitation was already used, has expired or was revoked.",
		advice: "Ask an admin for a new invitation link.",
	},
	invalid_device_link: {
		status: 410,
		expected: "This link was already used, has expired or is no longer allowed.",
		advice: "Ask your host for a new link.",
	},
	invalid_sign_in_code: {
		status: 410,
		expected: "This code is wrong, was already used or has expired.",
		advice: "Check it, or show a new code on your other device.",
	},
	invalid_phone_code: {
		status: 410,
		expected: "This QR code was already used or has expired, or the phone was disconnected.",
		advice: "Select My signals and then Use my phone on your other device, and scan the new code.",
	},
	device_link_denied: {
		status: 403,
		expected:
			"A host can create a link only for a remembered guest who has no rooms, signals or annotations that are hidden from that host.",
		advice: "Ask a server admin to create the link, or let the guest join again with the room code.",
	},
	restricted_sign_in: {
		status: 403,
		expected: "This device was signed in with a host's link, and can only be used in that room.",
		advice: "Ask a server admin for a link with full access.",
	},
	practice_not_shared: {
		status: 403,
		expected: "After a host's link, you can practise only while you share your practice with that room.",
		advice: "Ask a server admin for a link with full access.",
	},
	already_signed_in: {
		status: 409,
		expected: "This browser is already signed in.",
		advice: "Use another device, or sign out under Settings first.",
	},
	too_many_remembered: {
		status: 429,
		expected: "This server cannot remember more guests.",
		advice: "Continue as a guest, or sign in.",
	},
	signup_disabled: {
		status: 403,
		expected: "Registration is disabled on this server.",
		advice: "Contact an admin to get an account.",
	},
	too_many_guests: {
		status: 503,
		expected: "This server has too many guests at the moment.",
		received: "The limit of {limit} is reached.",
		advice: "Try again later, or sign in.",
	},
	mail_unavailable: {
		status: 409,
		expected: "This server cannot send email.",
		advice: "Ask an admin to configure a mail server (SMTP_URL).",
	},
	guests_disabled: {
		status: 403,
		expected: "Guest access is disabled on this server.",
		advice: "Sign in with an account.",
	},
	room_code_needed: {
		status: 403,
		expected: "Guests need a room code on this server.",
		advice: "Open the room's link, or enter its code.",
	},
	too_many_guests_here: {
		status: 429,
		expected: "Too many guests have joined from your network.",
		received: "The limit is {limit}.",
		advice: "Try again later, or sign in.",
	},
	too_many_attempts: {
		status: 429,
		expected: "There were too many attempts for this account.",
		advice: "Wait a few minutes, then try again.",
	},
	provider_unavailable: {
		status: 503,
		expected: "The sign-in provider cannot be reached.",
		advice: "Try again later, or sign in another way.",
	},
	totp_code_used: {
		status: 401,
		expected: "This code was already used.",
		advice: "Wait for the next code from your authenticator app.",
	},
	totp_required: {
		status: 403,
		expected: "Admins must use two-factor authentication on this server.",
		advice: "Keep it enabled, or ask another admin to remove your admin role first.",
	},
});
