// The polyfills come first, because other modules use them while they load.
import { watchInvalidFields } from "./ui/action/field-problems.ts";
import { watchDoubleClicks } from "./ui/action/trigger.ts";
import { loadPolyfills } from "./ui/polyfills.ts";
import "@fontsource-variable/inter/wght.css";
import "./app.css";
import { mount } from "svelte";
import { onAccessTokenRemoved } from "./api/access-token.ts";
import App from "./app.svelte";
import { language } from "./stores/account/language.svelte.ts";
import { loadTranslations, setLanguage } from "./text/says.svelte.ts";

setLanguage(language);
watchDoubleClicks();
watchInvalidFields();
// The token stays valid after a sign-out, so the server would not close the sockets of this tab.
onAccessTokenRemoved(() => location.reload());
// Safari can fail to import a module that has a top-level `await`.
void Promise.allSettled([loadTranslations(), loadPolyfills()]).then(async () => {
	// browser-check.js removes this element in an unsupported browser.
	const target = document.getElementById("app");
	// A peer has no account and no socket, and a relay may have served its page.
	const root = location.pathname === "/peer" ? (await import("./routes/peer/peer-page.svelte")).default : App;
	if (target !== null) mount(root, { target });
});
