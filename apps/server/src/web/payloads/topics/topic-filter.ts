/** Whether a filter is well-formed (MQTT 5, section 4.7): a wildcard fills its level, and `#` is the last level. */
export function isValidFilter(filter: string): boolean {
	const levels = filter.split("/");
	const isValid = (level: string, k: number): boolean =>
		level === "+" || (level === "#" && k === levels.length - 1) || !/[+#\0]/.test(level);
	return filter !== "" && levels.every(isValid);
}

/** Whether a topic matches a filter (MQTT 5, section 4.7): `+` matches one level, `#` all remaining levels. */
export function matchesFilter(filter: string, topic: string): boolean {
	const parts = topic.split("/");
	const wanted = filter.split("/");
	const open = wanted.at(-1) === "#";
	if (open ? parts.length < wanted.length - 1 : parts.length !== wanted.length) return false;
	return wanted.every((part, k) => part === "+" || part === parts[k] || (open && k === wanted.length - 1));
}
