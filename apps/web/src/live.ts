// The polyfills come first, because other modules use them while they load.
import { loadPolyfills } from "./ui/polyfills.ts";
import "@fontsource-variable/inter/wght.css";
import "./app.css";
import { mount } from "svelte";
import LiveLink from "./routes/live/live-link.svelte";
import { language } from "./stores/account/language.svelte.ts";
import { loadTranslations, setLanguage } from "./text/says.svelte.ts";

setLanguage(language);
void Promise.allSettled([loadTranslations(), loadPolyfills()]).then(() => {
	// browser-check.js removes this element in an unsupported browser.
	const target = document.getElementById("app");
	if (target !== null) mount(LiveLink, { target });
});
