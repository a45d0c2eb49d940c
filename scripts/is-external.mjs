import path from "node:path";

/**
 * Returns whether an import stays a dependency of the compiled package instead of being compiled into it.
 *
 * The bundler also passes resolved paths, which start with a drive letter on Windows.
 *
 * @param {string} id import specifier or resolved path
 * @returns {boolean}
 */
export function isExternal(id) {
	return !/^(\.|#|@sensocto\/)/.test(id) && !path.win32.isAbsolute(id);
}
