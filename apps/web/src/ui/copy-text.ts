/**
 * Copies text to the clipboard.
 *
 * @param button the button that was pressed. Over plain HTTP to another machine, browsers copy only selected text, and
 * while a dialog is open only its content can be selected.
 */
export async function copyText(text: string, button: HTMLElement): Promise<void> {
	try {
		return await navigator.clipboard.writeText(text);
	} catch {
		// The clipboard API is missing or denied.
	}
	const field = document.createElement("textarea");
	field.value = text;
	button.after(field);
	field.select();
	document.execCommand("copy");
	field.remove();
	button.focus();
}
