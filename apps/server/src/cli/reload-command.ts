import path from "node:path";
import { parseArgs } from "node:util";
import { reportText } from "../infrastructure/upgrades/report-text.ts";
import { publishedReport } from "../infrastructure/upgrades/upgrade-report.ts";
import { version } from "../infrastructure/version.ts";
import { requestReload } from "../multi-process/control-socket.ts";

/** `sensocto reload`: switches the server that uses `DATA_DIR` to the installed code. Returns the exit code. */
export async function reloadCommand(args: readonly string[]): Promise<number> {
	parseArgs({ args: [...args] });
	const dataDir = path.resolve(process.env.DATA_DIR!);
	try {
		return await reload(dataDir);
	} catch (error) {
		const { code } = error as NodeJS.ErrnoException;
		if (code !== "EACCES" && code !== "EPERM") throw error;
		console.error(
			`This account may not control the server in ${dataDir}. Run the command as the server's account.`,
		);
		return 77;
	}
}

async function reload(dataDir: string): Promise<number> {
	const result = await requestReload(dataDir);
	if (result === undefined) {
		console.error(
			`No running server accepts reloads in ${dataDir}. Run the command with the server's folder and settings, after the server has started.`,
		);
		return 69;
	}
	if (!result.ok) {
		console.error(`The reload failed. ${result.message}`);
		return 1;
	}
	console.log(`Reloaded in ${(result.ms / 1_000).toFixed(1)} s. The server runs version ${result.version}.`);
	process.stdout.write(reportText(await publishedReport(dataDir)));
	if (result.version !== version())
		console.error(
			`Warning: this command is version ${version()}. The server loads its code from the folder that it was started from; restart it to use another installation.`,
		);
	return 0;
}
