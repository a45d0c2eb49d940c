import { BrowserSession, register } from "../browser-session.ts";
import type { RecordingClient } from "./recording-client.ts";

export const PASSWORD = "good password";

/** A user or a guest. */
export interface Person {
	readonly id: string;
	readonly token: string;
	readonly client: RecordingClient;
}

export function emailOf(name: string): string {
	return `${name.toLowerCase()}@example.org`;
}

/** Returns a user, who registers in the first run and stays signed in. */
export function user(local: RecordingClient, name: string): Promise<Person> {
	return person(local, name, async () => {
		const browser = await register(local.server.process, emailOf(name), PASSWORD, name);
		return decodeURIComponent(browser.cookies.get("sensocto.session_token")!);
	});
}

/** Returns a guest, who signs in during the first run. */
export function guest(local: RecordingClient, name: string): Promise<Person> {
	return person(local, name, async () => {
		const browser = new BrowserSession(local.server.process);
		return (await browser.post("/api/auth/guest", { name })).body.token;
	});
}

async function person(local: RecordingClient, name: string, signIn: () => Promise<string>): Promise<Person> {
	const token = await local.server.once(`${name}'s token`, signIn);
	const client = local.about(name).with({ authorization: `Bearer ${token}` });
	const id = await local.server.once(name, async () => (await client.read("/api/me")).user.id);
	return { id, token, client };
}
