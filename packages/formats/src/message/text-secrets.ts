import { isSecret } from "../recipe/names.ts";

/** A parameter of a URL, or a text member of an object in JSON or in Python's notation. */
const NAMED = /([?&#]([\w-]{1,40})=)[^?&#\s"']+|(["']([\w-]{1,40})["']: ?["'])[^"'?]+/g;

/** Names that are secrets only in a URL. Home Assistant signs a path with `authSig`. */
const URL_SECRET = /^(?:key|jwt|(?:auth)?sig)$|signature$/i;

const URL_PASSWORD = /(:\/\/[^\s/:@]*:)[^\s/@]+(?=@)/g;

/** Replaces the credentials within a text, such as the token in a URL, with an ellipsis. */
export function withoutSecrets(text: string): string {
	if (!/[=:]/.test(text)) return text;
	const hide = (whole: string, parameter?: string, name = "", member = "", key = ""): string =>
		isSecret(name || key, "") || URL_SECRET.test(name) ? `${parameter ?? member}…` : whole;
	return text.replace(URL_PASSWORD, "$1…").replace(NAMED, hide);
}
