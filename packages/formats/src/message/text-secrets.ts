import { isSecret } from "../recipe/names.ts";

/** A parameter of a URL, or a text member of an object in JSON or in Python's notation. */
const NAMED = /([?&#]([\w-]{1,40})=)[^?&#\s"']+|(["']([\w-]{1,40})["']: ?["'])[^"'?]+/g;

/** Names that are secrets only in a URL. Home Assistant signs a path with `authSig`. */
const URL_SECRET = /^(?:jwt|authsig)$/i;

/** Parameters that also have ordinary values, as in `?key=temperature`, so the value decides. */
const AMBIGUOUS = /^(?:key|sig)$|signature$/i;

/** Minimum length of a generated key. ThingSpeak's have 16 characters. */
const MIN_KEY_LENGTH = 16;

/** Words and numbered names rarely have a letter after a digit, or adjacent capitals. */
const looksGenerated = (value: string): boolean =>
	value.length >= MIN_KEY_LENGTH && /\d[A-Za-z]|[A-Z]{2}/.test(value.replace(/%[\dA-F]{2}/gi, " "));

const URL_PASSWORD = /(:\/\/[^\s/:@]*:)[^\s/@]+(?=@)/g;

/** Replaces the credentials within a text, such as the token in a URL, with an ellipsis. */
export function withoutSecrets(text: string): string {
	if (!/[=:]/.test(text)) return text;
	const hide = (whole: string, parameter?: string, name = "", member = "", key = ""): string => {
		const prefix = parameter ?? member;
		const isGeneratedKey = AMBIGUOUS.test(name) && looksGenerated(whole.slice(prefix.length));
		return isSecret(name || key, "") || URL_SECRET.test(name) || isGeneratedKey ? `${prefix}…` : whole;
	};
	return text.replace(URL_PASSWORD, "$1…").replace(NAMED, hide);
}
