<script lang="ts">
import CircleCheck from "@lucide/svelte/icons/circle-check";
import CircleX from "@lucide/svelte/icons/circle-x";
import Info from "@lucide/svelte/icons/info";
import TriangleAlert from "@lucide/svelte/icons/triangle-alert";
import type { Check } from "@sensocto/protocol/schemas";
import CheckText from "../../features/checks/check-text.svelte";
import { word } from "../../text/word.ts";

const { checks }: { checks: readonly Check[] } = $props();

const TITLES: Readonly<Record<Check["id"], string>> = {
	disk: "Disk",
	storage: "Storage",
	backup: "Backup",
	jobs: "Jobs",
	certificate: "Certificate",
	calls: "Calls",
	email: "Email",
	clock: "Clock",
	exposure: "Exposure",
	runtimes: "Runtimes",
	rooms: "Rooms",
};
const STATUSES = {
	ok: { Icon: CircleCheck, colour: "text-ok", label: "Passed" },
	notice: { Icon: Info, colour: "text-muted", label: "Notice" },
	warning: { Icon: TriangleAlert, colour: "text-warn", label: "Warning" },
	error: { Icon: CircleX, colour: "text-crit", label: "Error" },
};
</script>

<section class="card-surface" aria-labelledby="checks-title" data-testid="checks-card">
	<header>
		<h2 id="checks-title">Checks</h2>
	</header>
	<ul class="grid gap-2">
		{#each checks as check (check.id)}
			{@const { Icon, colour, label } = STATUSES[check.status]}
			<li class="grid grid-cols-[16px_6rem_minmax(0,1fr)] gap-x-2.5" data-check={check.id}>
				<Icon size={16} class="mt-0.5 {colour}" role="img" aria-label={word(label)} />
				<span class="font-semibold">{word(TITLES[check.id] ?? check.id)}</span>
				<div class="phone:col-[2/-1]"><CheckText {check} /></div>
			</li>
		{/each}
	</ul>
</section>
