/** Shows a notification of the browser, where the person has allowed that; it replaces an earlier one with the same tag. */
export async function showNotification(text: string, tag: string): Promise<void> {
	if (!("Notification" in globalThis) || Notification.permission !== "granted") return;
	// Without `renotify` the second alarm of a threshold would replace the first unnoticed.
	const options = { tag, renotify: true };
	try {
		new Notification(text, options);
	} catch {
		// Phones show only those of a service worker.
		await navigator.serviceWorker.register("/service-worker.js");
		await (await navigator.serviceWorker.ready).showNotification(text, options);
	}
}
