<script lang="ts">
// Shown beside each control that pauses or withdraws. Without a TypeScript block, a component has no type.
</script>

<small class="block text-xs text-soft" data-testid="admin-access">
	Server admins can still open or export your data after a pause or a withdrawal. My data lists when they do.
</small>
