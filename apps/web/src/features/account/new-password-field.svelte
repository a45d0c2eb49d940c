<script lang="ts">
/** The password input of a form that sets a password. */
let { value = $bindable(), label }: { value: string; label?: string } = $props();
</script>

<label>
	{label ?? "Password, 8 characters or more"}
	<input
		class="input"
		type="password"
		autocomplete="new-password"
		required
		minlength="8"
		maxlength="128"
		bind:value
	>
</label>
