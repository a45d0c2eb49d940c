// Finds the sensors that versions up to 1.6 have created for series of line protocol. These rules must not change.

const SECRET =
	/(?:pass(?:key|word|wd|phrase)|secret|(?:api|app|access|private|write|auth)key|token)$|^(?:pass|pwd|psk|auth|authorization|credentials?)$/;

const isSecretName = (name: string): boolean => SECRET.test(name.toLowerCase().replace(/[-_@ ]/g, ""));

/** Returns a series' id without the tags that have the name of a secret, and the form that starts a shortened id. */
export function earlierSeriesId(point: { measurement: string; tags: ReadonlyMap<string, string> }): {
	plain: string;
	masked: string;
} {
	const values = [...point.tags].flatMap(([key, value]) => (isSecretName(key) ? [] : value));
	const plain = [point.measurement, ...values].join("/");
	return { plain, masked: maskedAs16(plain) };
}

/** Masks an id as version 1.6 did. */
function maskedAs16(id: string): string {
	if (!/[=:]/.test(id)) return id;
	const hide = (whole: string, parameter?: string, name = "", member = "", key = ""): string => {
		const prefix = parameter ?? member;
		const value = whole.slice(prefix.length);
		const isGenerated = value.length >= 16 && /\d[A-Za-z]|[A-Z]{2}/.test(value.replace(/%[\dA-F]{2}/gi, " "));
		const isKey = /^(?:jwt|authsig)$/i.test(name) || (isGenerated && /^(?:key|sig)$|signature$/i.test(name));
		return isKey || isSecretName((name || key).replace(/_str$/, "")) ? `${prefix}…` : whole;
	};
	return id
		.replace(/(:\/\/[^\s/:@]*:)[^\s/@]+(?=@)/g, "$1…")
		.replace(/([?&#]([\w-]{1,40})=)[^?&#\s"']+|(["']([\w-]{1,40})["']: ?["'])[^"'?]+/g, hide);
}
