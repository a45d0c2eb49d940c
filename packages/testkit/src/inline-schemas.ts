/** Returns the paths of an OpenAPI document, with each reference replaced by the schema that it names. */
export function inlineSchemas<Operation>(document: unknown): Record<string, Record<string, Operation>> {
	const { components, paths } = document as {
		components: { schemas?: Record<string, object> };
		paths: object;
	};
	const text = JSON.stringify(paths, (_key, value) => {
		if (typeof value?.$ref !== "string") return value;
		const { $ref, ...annotations } = value;
		const schema = components.schemas?.[$ref.replace("#/components/schemas/", "")];
		if (schema === undefined) throw new Error(`the API description has no schema ${$ref}`);
		return { ...schema, ...annotations };
	});
	return JSON.parse(text);
}
