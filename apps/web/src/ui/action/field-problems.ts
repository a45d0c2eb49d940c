import type { Attachment } from "svelte/attachments";
import { word } from "../../text/word.ts";
import { validityText } from "./validity-text.ts";

type Field = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement;

/** A narrower label has no room for a sentence, in px. */
const MIN_LABEL_WIDTH = 120;

/** The functions that remove the messages that are shown. */
const shown = new Map<Field, () => void>();
let count = 0;

function hideAll(): void {
	for (const hide of shown.values()) hide();
	shown.clear();
}

function show(field: Field, text: string): void {
	shown.get(field)?.();
	for (let part = field.closest("details"); part; part = part.parentElement!.closest("details"))
		part.open = true;
	// The component shows its own message.
	if (field.hasAttribute("aria-invalid")) return;

	const note = document.createElement("span");
	note.id = `field-problem-${count++}`;
	note.className = "field-problem";
	note.textContent = text;
	note.setAttribute("role", "alert");
	const box = field.closest("label") ?? field;
	if (box !== field && field.type !== "checkbox" && box.offsetWidth >= MIN_LABEL_WIDTH) box.append(note);
	else if (box.parentElement === field.form) box.after(note);
	else box.parentElement!.append(note);
	field.setAttribute("aria-invalid", "true");
	field.setAttribute("aria-errormessage", note.id);
	shown.set(field, () => {
		note.remove();
		field.removeAttribute("aria-invalid");
		field.removeAttribute("aria-errormessage");
	});
}

/** Replaces the browser's validation bubbles, which use its own language and disappear, with messages below the fields. */
export function watchInvalidFields(): void {
	const report = (event: Event): void => {
		const field = event.target as Field;
		event.preventDefault();
		show(field, validityText(field));
		if (field.form?.querySelector(":is(input, select, textarea):invalid") === field) field.focus();
	};
	addEventListener("invalid", report, true);
	// A change of one field can also make another one valid.
	for (const type of ["input", "submit"]) addEventListener(type, hideAll, true);
}

/**
 * Shows messages below the fields of a form, and returns whether each has found its field.
 *
 * @param problems The messages, by the `name` of their field.
 */
export function showFieldProblems(
	form: HTMLFormElement | undefined,
	problems: ReadonlyMap<string, string>,
): boolean {
	const fields = [...(form?.querySelectorAll<Field>("[name]") ?? [])].filter(({ name }) =>
		problems.has(name),
	);
	for (const field of fields) show(field, problems.get(field.name)!);
	fields[0]?.focus();
	return fields.length > 0 && fields.length >= problems.size;
}

/** Makes a field invalid while there is a message, for a rule that no HTML attribute can state. */
export function invalidWith(message: string | false): Attachment<Field> {
	// The build does not translate the texts within `{@attach}`.
	return (field) => field.setCustomValidity(message ? word(message) : "");
}
