<script lang="ts">
import UserPen from "@lucide/svelte/icons/user-pen";
import type { ComponentProps } from "svelte";
import DialogButton from "../../../ui/dialog-button.svelte";
import OnDemand from "../../../ui/on-demand.svelte";
import type WearersForm from "./wearers-form.svelte";

type FormProps = ComponentProps<typeof WearersForm>;

const {
	recording,
	sensors,
	saved = () => {},
}: Pick<FormProps, "recording" | "sensors"> & Partial<Pick<FormProps, "saved">> = $props();
</script>

<DialogButton label="Wearers" icon={UserPen} text="Wearers" testid="wearers">
	{#snippet children(close)}
		<OnDemand load={() => import("./wearers-form.svelte")} {close}>
			{#snippet children(Form)}
				<Form {recording} {sensors} {saved} {close} />
			{/snippet}
		</OnDemand>
	{/snippet}
</DialogButton>
