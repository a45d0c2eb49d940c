import { execFile } from "node:child_process";
import { cpSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import { findPython } from "@sensocto/testkit";

/** The directory of the Python client. */
export const PYTHON_PACKAGE = path.join(import.meta.dirname, "../../../../clients/python");

/** An interpreter that can build, check and run the client. */
export const PYTHON = findPython("websockets", "pandas", "pip", "setuptools", "mypy");

/** Installs a copy of the client with pip, without a network. Returns the directory for `PYTHONPATH`. */
export async function installPythonPackage(directory: string): Promise<string> {
	const source = path.join(directory, "source");
	const target = path.join(directory, "site");
	cpSync(PYTHON_PACKAGE, source, { recursive: true });
	const options = ["--no-index", "--no-deps", "--no-build-isolation", "--target", target];
	await promisify(execFile)(PYTHON!, ["-m", "pip", "install", ...options, source]);
	return target;
}
