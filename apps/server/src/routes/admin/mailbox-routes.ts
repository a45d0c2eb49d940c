import { SensoctoError } from "@sensocto/protocol";
import { isAtThisMachine } from "../../infrastructure/at-this-machine.ts";
import type { Mailbox } from "../../infrastructure/mail/mailbox.ts";
import type { TypedApp } from "../../infrastructure/typed-app.ts";

/** Serves the stored emails for `/dev/mailbox`. They contain sign-in links, so only local callers have access. */
export async function mailboxRoutes(app: TypedApp, { mailbox }: { mailbox: Mailbox }): Promise<void> {
	app.get(
		"/api/dev/mailbox",
		{
			config: {
				permission: "public",
				audit: { exempt: "authentication" },
				gather: { list: "mails", newestBy: "at" },
			},
			schema: { hide: true },
		},
		(request) => {
			if (!isAtThisMachine(request)) throw new SensoctoError("not_found", { path: "/api/dev/mailbox" });
			return { mails: mailbox.mails };
		},
	);
}
