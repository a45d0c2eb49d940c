/**
 * Returns whether the installed packages match the lock file.
 *
 * Compares contents instead of modification times, which a checkout, a copy or a branch switch changes. Optional
 * packages for other platforms are expected to be missing. Workspaces are linked, so their versions do not matter.
 *
 * @param wanted contents of `package-lock.json`
 * @param installed contents of `node_modules/.package-lock.json`, npm's record of the installed packages
 */
export function isInstalled(wanted, installed, { platform, arch } = process) {
	const present = JSON.parse(installed).packages;
	return Object.entries(JSON.parse(wanted).packages).every(
		([location, { cpu, libc, optional, os, version }]) => {
			if (location === "") return true;
			const isWorkspace = !location.includes("node_modules/");
			if (location in present) return isWorkspace || present[location].version === version;
			const matchesPlatform =
				libc === undefined && [os].flat().includes(platform) && [cpu].flat().includes(arch);
			return optional && !matchesPlatform;
		},
	);
}
