import { phraseText } from "@sensocto/protocol";
import { word } from "../../text/word.ts";
import type { FormulaDraft } from "./formula-draft.svelte.ts";

/** Returns the next step or the error of a draft. */
export function verdictText({ inputs, verdict }: FormulaDraft): string {
	switch (verdict.kind) {
		case "empty":
			return "Insert a signal, or type a name and then choose its signal.";
		case "unassigned":
			return `Choose a signal for “${verdict.name}”.`;
		case "unmeasured":
			return inputs.get(verdict.name)?.attempt.problem || `Measuring “${verdict.name}” …`;
		case "invalid":
			return phraseText(verdict.error.phrase, word);
		case "valid":
			return "The expression is valid.";
	}
}
