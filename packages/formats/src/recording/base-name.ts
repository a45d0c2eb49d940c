/** Returns the name of a file without its folders and its extension. */
export const baseName = (file: string): string => file.replace(/^.*\/|\.[^.]*$/g, "");
