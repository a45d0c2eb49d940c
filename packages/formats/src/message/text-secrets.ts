import { CREDENTIAL_NAME, isSecret, plainName } from "../recipe/names.ts";

/** Further names of a password in a URL. */
const PASSWORD_PARAMETER = /^(?:pass|pwd)$/i;

/** Further names of a key in a URL. Home Assistant signs a path with `authSig`. */
const KEY_PARAMETER = /^(?:key|sig|authsig|jwt)$|signature$/i;

const PARAMETER = /([?&#]([\w-]{1,40})=)([^?&#\s"']+)/g;

/** A text member of an object in JSON or in Python's notation. */
const MEMBER = /(["']([\w-]{1,40})["']: ?["'])([^"']+)/g;

const USER_PASSWORD = /(:\/\/[^\s/:@"']*:)(?!\d+[?#])[^\s/"']+(?=@)/g;

/** A key has at least 16 characters, as ThingSpeak's do. A scheme such as `Bearer` may precede it. */
const KEY_FORM = /^(?:\w+ )?\S{16,}$/;

/** A change between digits, small letters and capitals that starts no word. */
const RANDOM_CHANGE = /\d[A-Za-z](?![a-z]{3})|[a-z][A-Z](?![a-z]{2})/g;

function looksGenerated(value: string): boolean {
	if (!KEY_FORM.test(value)) return false;
	const changes = value.replace(/%[\dA-F]{2}/gi, " ").match(RANDOM_CHANGE) ?? [];
	return changes.length > 1 || /^[\dA-F]+$/i.test(value);
}

/** Returns whether a value is certainly a credential. Under a name such as `token` or `auth`, only a generated key is one. */
export function isCredential(name: string, value: unknown): boolean {
	if (typeof value !== "string" || !isSecret(name, value)) return false;
	return CREDENTIAL_NAME.test(plainName(name)) || looksGenerated(value);
}

/** Replaces the passwords and generated keys in a text's URLs and objects with an ellipsis. */
export function withoutSecrets(text: string): string {
	if (!/[=:]/.test(text)) return text;
	const hide = (whole: string, prefix: string, name: string, value: string): string => {
		const isKey = KEY_PARAMETER.test(name) && looksGenerated(value);
		return isKey || PASSWORD_PARAMETER.test(name) || isCredential(name, value) ? `${prefix}…` : whole;
	};
	const hideMember = (whole: string, prefix: string, name: string, value: string): string =>
		isCredential(name, value) ? `${prefix}…` : whole;
	return text.replace(USER_PASSWORD, "$1…").replace(PARAMETER, hide).replace(MEMBER, hideMember);
}
