<script lang="ts">
import CalendarCheck from "@lucide/svelte/icons/calendar-check";
import DialogButton from "../../ui/dialog-button.svelte";
import OnDemand from "../../ui/on-demand.svelte";

interface Named {
	readonly id: string;
	readonly name: string;
}

interface Props {
	/** The dialog offers a choice if there are several. */
	rooms: readonly Named[];
	/** Without a person, the dialog sets the plan of the whole room. */
	person?: Named;
	/** Called after the plan has been stored or removed. */
	onchange?: () => void;
}

/** Opens the dialog in which a host sets a plan for practice. */
const { rooms, person, onchange }: Props = $props();

const name = $derived(person?.name ?? (rooms.length === 1 ? rooms[0]?.name : undefined));
const label = $derived(name === undefined ? "Plan for a room" : `Plan for ${name}`);
</script>

<DialogButton {label} icon={CalendarCheck} text="Plan" testid="set-plan" buttonClass="btn">
	{#snippet children(close)}
		<h2 class="wrap-anywhere">{label}</h2>
		<OnDemand load={() => import("./host-plan-form.svelte")} {close}>
			{#snippet children(HostPlanForm)}
				<HostPlanForm {rooms} {person} {close} saved={() => onchange?.()} />
			{/snippet}
		</OnDemand>
	{/snippet}
</DialogButton>
