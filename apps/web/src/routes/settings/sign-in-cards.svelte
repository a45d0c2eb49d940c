<script lang="ts">
import ContinueCard from "./continue-card.svelte";
import SessionsCard from "./sessions-card.svelte";
import { SignIns } from "./sign-ins.svelte.ts";

const { isGuest }: { isGuest: boolean } = $props();

const signIns = $derived(new SignIns(isGuest));
</script>

<ContinueCard {signIns} />
<SessionsCard {signIns} />
