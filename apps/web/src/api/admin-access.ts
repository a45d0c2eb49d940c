/**
 * Adds `shared_only` to a request for a sensor's data, except on the page of a single sensor. An admin's rooms, charts and
 * downloads then respect a pause or a withdrawal.
 */
export function limitAdminAccess(query = new URLSearchParams()): URLSearchParams {
	const isSensorPage = globalThis.location?.pathname.startsWith("/sensors/") === true;
	if (!isSensorPage) query.set("shared_only", "true");
	return query;
}
