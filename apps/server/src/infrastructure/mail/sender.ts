const IN_BRACKETS = /<\s*([^\s<>]+@[^\s<>]+)\s*>/;
const BARE = /([^\s"(),]+@[^\s"(),]+)/;
/** A local relay adds the domain. */
const WITHOUT_DOMAIN = /<\s*([^\s<>]+)\s*>/;

/** Splits `MAIL_FROM` into its parts. Nodemailer refuses forms that operators have set, such as a quoted value or a name after the address. */
export function senderOf(setting: string): { name: string; address: string } {
	const text = unwrap(setting);
	const found = IN_BRACKETS.exec(text) ?? BARE.exec(text) ?? WITHOUT_DOMAIN.exec(text);
	const [matched, address] = found ?? [text, text];
	return { name: unwrap(text.replace(matched, "")), address: address! };
}

const unwrap = (text: string): string => text.trim().replace(/^["'(](.*)["')]$/, "$1");
