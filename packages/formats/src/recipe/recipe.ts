export type { Recipe, RecipeColumn } from "@sensocto/protocol/schemas";

/** What a recipe reads. A file has a preview and many values, whereas a first message has neither. */
export type Source = "file" | "message";
