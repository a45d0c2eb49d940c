<script lang="ts">
// Pages come when they are opened; alerts are listened to from the first.
import { goLiveOnArrival } from "./stores/clock-address.svelte.ts";
import { pageReader } from "./text/page-reader.ts";
import { writeFor } from "./text/reader.ts";
import "./alerts/alerts.svelte.ts";
import { preferences } from "./account/kept-preferences.ts";
import { person } from "./account/me.svelte.ts";
import { router } from "./shell/router.svelte.ts";
import Shell from "./shell/shell.svelte";
import { theme } from "./shell/theme.svelte.ts";
import { reportHealth } from "./stores/client-health.ts";
import { session } from "./stores/session.svelte.ts";
import { viewClock } from "./stores/view-clock.svelte.ts";
import { language } from "./text/language.svelte.ts";
import { learnLanguage } from "./text/says.svelte.ts";

writeFor(pageReader);

// Where nobody signs in, several people may be the same one: each browser keeps its own then.
$effect(() => {
	const { me } = person;
	if (me !== undefined && me.email !== null) void preferences.follow(me.id);
});
// Before anything is drawn, since canvases ask the page for its colours.
$effect.pre(() => {
	document.documentElement.dataset.theme = theme.resolved;
});
$effect(() => {
	document.documentElement.lang = language.locale;
	void learnLanguage();
});
$effect(() => session.start());
$effect(() => reportHealth());
goLiveOnArrival();
</script>

<svelte:window onclick={router.intercept} onkeydown={viewClock.onKey} />

<Shell />
