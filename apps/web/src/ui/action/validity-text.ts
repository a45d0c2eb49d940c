import { reader } from "../../text/reader.ts";

/** A broken rule of a value. Without a limit, the value is invalid for another reason. */
export interface Limits {
	readonly minimum?: number;
	readonly maximum?: number;
	readonly min_length?: number;
	readonly max_length?: number;
}

/** Returns the sentence for a value that the browser or the server has rejected. */
export function limitText({ max_length, maximum, min_length, minimum }: Limits): string {
	const number = (value: number): string =>
		value.toLocaleString(reader().locale, { maximumFractionDigits: 9 });
	if (minimum !== undefined) return `Enter ${number(minimum)} or more.`;
	if (maximum !== undefined) return `Enter ${number(maximum)} or less.`;
	if (min_length === 1) return "Fill in this field.";
	if (min_length !== undefined) return `Enter at least ${number(min_length)} characters.`;
	if (max_length !== undefined) return `Enter at most ${number(max_length)} characters.`;
	return "This value is not allowed. Check it and try again.";
}

/** Returns the sentence for a field that fails the browser's validation. */
export function validityText(field: HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement): string {
	const { type, validity } = field;
	const attribute = (name: string): number => Number(field.getAttribute(name));
	const isNumber = type === "number";
	if (validity.customError) return field.validationMessage;
	if (validity.badInput) return isNumber ? "Enter a number." : "Enter a complete date or time.";
	if (validity.valueMissing && type === "checkbox") return "Select this option to continue.";
	if (validity.valueMissing)
		return type === "select-one" ? "Choose an option." : limitText({ min_length: 1 });
	if (validity.typeMismatch && type === "email") return "Enter an email address, such as name@example.org.";
	if (validity.typeMismatch) return "Enter a complete URL, starting with https:// or http://.";
	if (validity.rangeUnderflow)
		return isNumber ? limitText({ minimum: attribute("min") }) : "Choose a later date or time.";
	if (validity.rangeOverflow)
		return isNumber ? limitText({ maximum: attribute("max") }) : "Choose an earlier date or time.";
	if (validity.stepMismatch && isNumber)
		return field.hasAttribute("step") ? "Enter fewer decimal places." : "Enter a whole number.";
	if (validity.tooShort) return limitText({ min_length: attribute("minlength") });
	return limitText(validity.tooLong ? { max_length: attribute("maxlength") } : {});
}
