import { type Phrase, phrase } from "@sensocto/protocol";
import { unreadable } from "../recording/unreadable.ts";

/** Receives XML elements in document order. Names are passed without their namespace prefix. */
export interface XmlVisitor {
	/** @param tag the full tag, for {@link attributeOf} */
	open(name: string, tag: string): void;
	/** Called at the end of an element, with the text directly before its end tag. */
	close(name: string, text: string): void;
}

/** Maximum length of a tag or of the text between two tags, in characters. */
const MAX_TOKEN = 4_000_000;

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/**
 * Streaming XML scanner. Chunks may be split at any position.
 *
 * It validates only what the readers need. It rejects unclosed elements and skips the document type declaration. It
 * does not expand custom entities, which prevents entity expansion attacks.
 */
export class XmlScanner {
	readonly #file: string;
	readonly #visitor: XmlVisitor;
	readonly #names: string[] = [];
	#rest = "";
	#text = "";

	constructor(file: string, visitor: XmlVisitor) {
		this.#file = file;
		this.#visitor = visitor;
	}

	/** @throws SensoctoError `unreadable_file` for malformed XML */
	write(chunk: string): void {
		const all = this.#rest + chunk;
		let at = 0;
		for (;;) {
			const from = all.indexOf("<", at);
			if (from === -1) break;
			const end = endOfMarkup(all, from);
			if (end === -1) {
				if (all.length - from > MAX_TOKEN)
					throw this.#malformed(phrase`markup of more than ${MAX_TOKEN} characters`);
				this.#text += all.slice(at, from);
				this.#rest = all.slice(from);
				return;
			}
			this.#text += all.slice(at, from);
			this.#markup(all, from, end);
			at = end;
		}
		this.#text += all.slice(at);
		this.#rest = "";
		if (this.#text.length > MAX_TOKEN)
			throw this.#malformed(phrase`a text of more than ${MAX_TOKEN} characters`);
	}

	/** @throws SensoctoError `unreadable_file` if the document is incomplete */
	end(): void {
		const open = this.#names.at(-1);
		if (open !== undefined || this.#rest !== "")
			throw this.#malformed(
				phrase`an unclosed <${open ?? this.#rest.slice(1, 40)}> element`,
				phrase`The file is truncated. Copy or export it again.`,
			);
	}

	#markup(all: string, from: number, end: number): void {
		const second = all.charCodeAt(from + 1);
		if (second === 33) {
			if (all.startsWith("<![CDATA[", from))
				this.#text += all.slice(from + 9, end - 3).replaceAll("&", "&amp;");
			return;
		}
		if (second === 63) return;
		if (second === 47) {
			const name = localName(all.slice(from + 2, end - 1).trim());
			if (this.#names.pop() !== name) throw this.#malformed(phrase`a mismatched closing tag </${name}>`);
			this.#visitor.close(name, unescaped(this.#text));
		} else {
			const isEmpty = all.charCodeAt(end - 2) === 47;
			const tag = all.slice(from + 1, end - (isEmpty ? 2 : 1));
			const name = localName(/^[^\s/>]+/.exec(tag)?.[0] ?? "");
			this.#visitor.open(name, tag);
			if (isEmpty) this.#visitor.close(name, "");
			else this.#names.push(name);
		}
		this.#text = "";
	}

	#malformed(received: Phrase, remedy?: Phrase): Error {
		return unreadable(this.#file, received, remedy);
	}
}

/** Returns the value of a tag's attribute, or undefined if the tag has no such attribute. */
export function attributeOf(tag: string, name: string): string | undefined {
	for (let at = tag.indexOf(name); at !== -1; at = tag.indexOf(name, at + 1)) {
		if (!/\s/.test(tag[at - 1] ?? "")) continue;
		const sign = /^\s*=\s*(["'])/.exec(tag.slice(at + name.length, at + name.length + 20));
		if (sign === null) continue;
		const from = at + name.length + sign[0].length;
		const end = tag.indexOf(sign[1]!, from);
		return end === -1 ? undefined : unescaped(tag.slice(from, end));
	}
	return undefined;
}

const localName = (name: string): string => name.slice(name.indexOf(":") + 1);

/** Returns the end index of the markup that starts at `from`, or -1 if it is still incomplete. */
function endOfMarkup(all: string, from: number): number {
	const after = (sign: string, at: number): number => {
		const found = all.indexOf(sign, at);
		return found === -1 ? -1 : found + sign.length;
	};
	if (all.startsWith("<!--", from)) return after("-->", from + 4);
	if (all.startsWith("<![CDATA[", from)) return after("]]>", from + 9);
	if (all.startsWith("<?", from)) return after("?>", from + 2);
	if (all.startsWith("<!", from)) {
		// Wait for more input while this could still be the start of a comment or a CDATA section.
		if (all.length - from < 9) return -1;
		const inner = all.indexOf("[", from);
		const end = all.indexOf(">", from);
		if (end === -1) return -1;
		return inner === -1 || inner > end ? end + 1 : after("]>", inner);
	}
	for (let at = from; at < all.length; at++) {
		const sign = all[at]!;
		if (sign === ">") return at + 1;
		// A `>` inside an attribute value does not end the tag.
		if (sign === '"' || sign === "'") at = all.indexOf(sign, at + 1);
		if (at === -1) break;
	}
	return -1;
}

function unescaped(text: string): string {
	if (!text.includes("&")) return text;
	return text.replace(
		/&(?:#(\d+)|#x([\da-f]+)|(\w+));/gi,
		(all, decimal?: string, hex?: string, name?: string) => {
			if (name !== undefined) return ENTITIES[name] ?? all;
			const code = decimal === undefined ? Number.parseInt(hex!, 16) : Number(decimal);
			return code > 0x10ffff ? all : String.fromCodePoint(code);
		},
	);
}

/** Parses an element's text as a number. Returns NaN if it is empty. */
export function numberOf(text: string): number {
	const trimmed = text.trim();
	return trimmed === "" ? Number.NaN : Number(trimmed);
}
