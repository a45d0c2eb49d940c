import { type Phrase, phraseText } from "@sensocto/protocol";

/** A part of an expression, in UTF-16 code units from 0, as a text field's selection counts them. */
export interface Span {
	readonly position: number;
	readonly length: number;
}

/** An invalid formula, or one that exceeds a limit. `message` is the cause in English. */
export class FormulaError extends Error {
	override readonly name = "FormulaError";
	/** The cause in translatable form. */
	readonly phrase: Phrase;
	/** The faulty part of the expression. Null if the fault is in the inputs or the options. */
	readonly span: Span | null;

	constructor(phrase: Phrase, span: Span | null = null) {
		super(phraseText(phrase));
		this.phrase = phrase;
		this.span = span;
	}
}
