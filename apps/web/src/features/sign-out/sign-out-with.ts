import { storeAccessToken } from "../../api/access-token.ts";
import { accountApi } from "../../api/account-api.ts";
import { deviceStorage } from "../../api/browser-storage.ts";
import { person } from "../../stores/account/me.svelte.ts";
import { outbox } from "../outbox/outbox.svelte.ts";
import { planKey } from "../outbox/unsent-plan.ts";
import { deleteDocuments } from "../rooms/document/document-store.ts";
import { discardBacklogs } from "../sensing/sharing/unsent-samples.ts";

/**
 * Signs out all credentials of this browser, removes what it has stored of the user, and opens the sign-in page.
 *
 * @param request Runs first, for example to delete the account.
 */
export async function signOutWith(request?: () => Promise<unknown>): Promise<void> {
	const id = person.me?.id ?? "";
	await request?.();
	// Unlike a cookie, the access token can be removed while the server is unreachable.
	await accountApi.signOut().finally(() => storeAccessToken(null));
	person.forget();
	deviceStorage.set(planKey(id), undefined);
	await outbox.clear(id);
	await discardBacklogs(id);
	await deleteDocuments();
	location.assign("/sign-in");
}
