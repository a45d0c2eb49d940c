<script lang="ts">
import Cpu from "@lucide/svelte/icons/cpu";
import Users from "@lucide/svelte/icons/users";
import Wind from "@lucide/svelte/icons/wind";
import ShareCard from "../../features/share/share-card.svelte";
import { usage } from "../../stores/account/usage.svelte.ts";
import { word } from "../../text/word.ts";
import { pageLoader } from "../pages.ts";

const CHOICES = [
	{
		purpose: "host",
		icon: Users,
		title: "Host a group",
		text: "Create a room, and invite people to breathe together.",
		href: "/rooms/new",
	},
	{
		purpose: "practise",
		icon: Wind,
		title: "Practise",
		text: "Breathe with the pacer, and follow your own results.",
		href: "/?view=next#practise",
	},
	{
		purpose: "devices",
		icon: Cpu,
		title: "Connect a device",
		text: "Send data from a board, a wearable or a script.",
		href: "/sensors?connect",
	},
] as const;
</script>

<section class="vstack mx-auto mt-[6vh] w-full max-w-220 gap-4 phone:mt-1" aria-labelledby="first-start">
	<h2 id="first-start" class="text-center text-[22px]">What would you like to do?</h2>
	<ul class="grid grid-cols-3 gap-3.5 max-[1000px]:grid-cols-1">
		{#each CHOICES as { href, icon: Icon, purpose, text, title } (purpose)}
			<li class="grid">
				<a
					class="card-surface flex gap-3.5 p-4 hover:border-(--accent)! min-[1001px]:flex-col"
					{href}
					onclick={() => usage.purpose.choose(purpose)}
				>
					<Icon class="flex-none text-link" size={28} aria-hidden="true" />
					<span>
						<b class="block text-md font-semibold">{word(title)}</b>
						<span class="text-soft">{word(text)}</span>
					</span>
				</a>
			</li>
		{/each}
	</ul>
	{#if pageLoader("simulator")}
		<p class="cluster justify-center gap-x-2 text-soft">
			<span>Just looking around?</span>
			<a class="grid touch-target items-center text-link" href="/simulator">Start the simulator</a>
		</p>
	{/if}
	<ShareCard />
</section>
