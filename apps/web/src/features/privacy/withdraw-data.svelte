<script lang="ts">
interface Props {
	/** Withdraws the data. Called after the user has confirmed. */
	withdraw: () => unknown;
	/** Whether the data is a device's practice, instead of what one room has. */
	isPractice?: boolean;
}

const { withdraw, isPractice = false }: Props = $props();

let isAsking = $state(false);

function confirm(): void {
	isAsking = false;
	withdraw();
}
</script>

{#if isAsking}
	<div role="alertdialog" aria-label="Withdraw my data" aria-describedby="withdraw-effect">
		<p id="withdraw-effect">
			{#if isPractice}
				Your hosts lose all practice of this device for good, and get no new practice from you until you
				resume. You keep your data. Files that they have already exported remain.
			{:else}
				The room loses everything you shared with it, including your practice and attached recordings, and
				your results disappear from its earlier reports. You keep your data. Files that others have already
				exported remain. A public sensor stops being public.
			{/if}
		</p>
		<button type="button" class="btn btn-error" onclick={confirm}>Withdraw</button>
		<button type="button" class="btn" {@attach (button) => button.focus()} onclick={() => (isAsking = false)}>
			Cancel
		</button>
	</div>
{:else}
	<button type="button" class="btn" onclick={() => (isAsking = true)}>Withdraw my data</button>
{/if}

<style>
div {
	display: flex;
	flex: 1 1 100%;
	flex-wrap: wrap;
	gap: 8px;
	padding: 12px;
	text-align: left;
	border: 1px solid var(--crit);
	border-radius: 8px;
}

p {
	flex: 1 1 100%;
}
</style>
