import { type Phrase, phrase } from "@sensocto/protocol";
import { unreadable } from "../unreadable.ts";

/** Told what an XML text consists of, in its order. Names come without their prefixes. */
export interface XmlVisitor {
	/** @param tag the whole tag, for {@link attributeOf} */
	open(name: string, tag: string): void;
	/** An element ends, with the text that came right before its end. */
	close(name: string, text: string): void;
}

/** Longest tag or text between two tags, in characters. */
const MAX_TOKEN = 4_000_000;

const ENTITIES: Readonly<Record<string, string>> = { amp: "&", lt: "<", gt: ">", quot: '"', apos: "'" };

/**
 * Scans XML as it comes in, in pieces cut anywhere.
 *
 * It checks no more than a reader of recordings needs: a file whose elements are not closed is refused, a document type is
 * passed over, and entities that one defines are left as they are, so that none can grow.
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

	/** @throws SensoctoError `unreadable_file` for what is no XML */
	write(piece: string): void {
		const all = this.#rest + piece;
		let at = 0;
		for (;;) {
			const from = all.indexOf("<", at);
			if (from === -1) break;
			const end = endOfMarkup(all, from);
			if (end === -1) {
				if (all.length - from > MAX_TOKEN)
					throw this.#broken(phrase`markup of more than ${MAX_TOKEN} characters`);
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
			throw this.#broken(phrase`a text of more than ${MAX_TOKEN} characters`);
	}

	/** @throws SensoctoError `unreadable_file` for a text that is not whole */
	end(): void {
		const open = this.#names.at(-1);
		if (open !== undefined || this.#rest !== "")
			throw this.#broken(
				phrase`no end of <${open ?? this.#rest.slice(1, 40)}>`,
				phrase`The file is cut short: copy or export it again.`,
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
			if (this.#names.pop() !== name) throw this.#broken(phrase`</${name}> where another element is open`);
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

	#broken(received: Phrase, remedy?: Phrase): Error {
		return unreadable(this.#file, received, remedy);
	}
}

/** An attribute of a tag; undefined when it has none of that name. */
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

/** Where a piece of markup that begins at `from` ends; -1 when that has not come yet. */
function endOfMarkup(all: string, from: number): number {
	const after = (sign: string, at: number): number => {
		const found = all.indexOf(sign, at);
		return found === -1 ? -1 : found + sign.length;
	};
	if (all.startsWith("<!--", from)) return after("-->", from + 4);
	if (all.startsWith("<![CDATA[", from)) return after("]]>", from + 9);
	if (all.startsWith("<?", from)) return after("?>", from + 2);
	if (all.startsWith("<!", from)) {
		// What could still become a comment or a section is waited for.
		if (all.length - from < 9) return -1;
		const inner = all.indexOf("[", from);
		const end = all.indexOf(">", from);
		if (end === -1) return -1;
		return inner === -1 || inner > end ? end + 1 : after("]>", inner);
	}
	for (let at = from; at < all.length; at++) {
		const sign = all[at]!;
		if (sign === ">") return at + 1;
		// A bracket in an attribute ends nothing.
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
