<script lang="ts">
import ArrowDown from "@lucide/svelte/icons/arrow-down";
import ArrowUp from "@lucide/svelte/icons/arrow-up";
import X from "@lucide/svelte/icons/x";

interface Entry {
	readonly id: string;
	readonly title: string;
}

interface Props {
	items: readonly Entry[];
	/** Id of the current item. */
	current: string | null;
	/** Whether the user can currently edit the playlist. */
	isMine: boolean;
	choose: (id: string) => void;
	remove: (id: string, title: string) => void;
	reorder: (ids: string[]) => void;
}

const { items, current, isMine, choose, remove, reorder }: Props = $props();

let dragged = $state<string>();

/** Moves an item to an index. */
function move(id: string, to: number): void {
	const ids = items.map((item) => item.id).filter((each) => each !== id);
	ids.splice(to, 0, id);
	reorder(ids);
}
</script>

<ol class="max-h-65 overflow-y-auto" aria-label="Playlist">
	{#each items as { id, title }, place (id)}
		<li
			class="hstack rounded-lg"
			draggable={isMine}
			aria-current={id === current}
			ondragstart={() => (dragged = id)}
			ondragover={(event) => event.preventDefault()}
			ondrop={() => dragged !== undefined && move(dragged, place)}
		>
			<button type="button" class="title" disabled={!isMine} onclick={() => choose(id)} data-testid="entry">
				{title || "Video"}
			</button>
			{#if isMine}
				<button
					type="button"
					aria-label="{title}: move up"
					disabled={place === 0}
					onclick={() => move(id, place - 1)}
				>
					<ArrowUp size={15} />
				</button>
				<button
					type="button"
					aria-label="{title}: move down"
					disabled={place === items.length - 1}
					onclick={() => move(id, place + 1)}
				>
					<ArrowDown size={15} />
				</button>
				<button type="button" aria-label="{title}: remove" onclick={() => remove(id, title || "Video")}>
					<X size={15} />
				</button>
			{/if}
		</li>
	{/each}
</ol>

<style>
li[aria-current="true"] {
	background: var(--surface-2);
	font-weight: 600;
}

button {
	display: grid;
	place-items: center;
	min-width: 36px;
	min-height: var(--touch);
	color: var(--text-1);
}

button:disabled {
	cursor: default;
	opacity: 0.45;
}

.title {
	flex: 1;
	min-width: 0;
	padding: 0 10px;
	justify-items: start;
	text-align: left;
	overflow-wrap: anywhere;
	color: var(--text-0);
}

.title:disabled {
	opacity: 1;
}

@media (max-width: 760px) {
	button {
		min-width: var(--touch);
	}
}
</style>
