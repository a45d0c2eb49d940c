<script lang="ts">
import { avatarText } from "../charts/series-color.ts";
import { viewColors } from "./view-colors.ts";

const { id, name }: { id: string; name: string } = $props();

const colorOf = viewColors();
const token = $derived(colorOf(id));
</script>

<span
	class="avatar initials grid flex-none size-6.5 text-xs"
	style:background="var({token})"
	aria-hidden="true"
	>{avatarText(name)}</span
>
