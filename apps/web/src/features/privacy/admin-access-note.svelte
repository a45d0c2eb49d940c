<small class="block text-xs text-soft" data-testid="admin-access">
	Server admins can still open or export your data after a pause or a withdrawal. My data lists when they do.
</small>
