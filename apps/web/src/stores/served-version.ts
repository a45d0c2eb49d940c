import { isLiveLinkPage } from "../api/live-link-page.ts";

/** Returns the path of this tab's entry script, whose name identifies the build. */
export const entryScript = (): string =>
	document.querySelector('script[type="module"]')?.getAttribute("src") ?? "";

/** Whether the server is reachable, and now serves another build than the one that this tab runs. */
export async function isTabOutdated(): Promise<boolean> {
	try {
		const page = await fetch(isLiveLinkPage ? location.pathname : "/");
		return page.ok && !(await page.text()).includes(entryScript());
	} catch {
		return false;
	}
}
