<script lang="ts">
import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
import type { Check } from "@sensocto/protocol/schemas";
import { adminApi } from "../../api/admin-api.ts";
import { deviceStorage } from "../../api/browser-storage.ts";
import { poll } from "../../stores/poll.ts";
import CheckText from "./check-text.svelte";

/** Shows an admin the server's most serious problem. A warning can be hidden for a week; an error cannot. */
const POLL_MS = 30_000;
const HIDDEN_MS = 7 * 86_400_000;
const KEY = "sensocto:hidden-checks";

let checks = $state.raw<readonly Check[]>([]);
/** The time until which each warning is hidden, by its pattern. */
let hidden = $state.raw(deviceStorage.getJson<Record<string, number>>(KEY) ?? {});
$effect(() =>
	poll(async (signal) => {
		// The connection banner reports a server that does not respond.
		checks = await adminApi.checks(signal).catch(() => checks);
	}, POLL_MS),
);

const patternOf = ({ phrases }: Check): string => phrases[0]!.pattern;
const problems = $derived([
	...checks.filter(({ status }) => status === "error"),
	...checks.filter((check) => check.status === "warning" && (hidden[patternOf(check)] ?? 0) < Date.now()),
]);
const first = $derived(problems[0]);

function hide(check: Check): void {
	hidden = { ...hidden, [patternOf(check)]: Date.now() + HIDDEN_MS };
	deviceStorage.setJson(KEY, hidden);
}
</script>

<div role="status">
	{#if first}
		{@const isError = first.status === "error"}
		<div
			class="page-banner gap-y-2 text-sm phone:px-3.5 {isError ? "border-b-crit" : "border-b-warn"}"
			data-testid="checks-banner"
		>
			<div class="flex flex-[1_1_240px] items-center gap-3">
				<TriangleAlert
					size={18}
					class={["shrink-0", isError ? "text-crit" : "text-warn"]}
					aria-hidden="true"
				/>
				<CheckText check={first} />
			</div>
			<a class="btn btn-sm" href="/admin/dashboard">
				{problems.length > 1 ? `Show ${problems.length} problems` : "Show checks"}
			</a>
			{#if !isError}
				<button type="button" class="btn btn-sm btn-ghost" onclick={() => hide(first)}>
					Hide for a week
				</button>
			{/if}
		</div>
	{/if}
</div>
