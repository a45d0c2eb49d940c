// Preloaded into the server by `npm run dev`. Closing the IPC channel requests a graceful shutdown: Windows cannot
// deliver SIGTERM to a child process, and the channel also closes if the parent is killed.
process.once("disconnect", () => {
	// The server has no signal handler while its modules load, and nothing to shut down yet.
	if (!process.emit("SIGTERM", "SIGTERM")) process.exit();
});
process.channel?.unref();
