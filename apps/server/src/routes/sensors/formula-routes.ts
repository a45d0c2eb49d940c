import { SensoctoError } from "@sensocto/protocol";
import {
	doneSchema,
	formulaChangeSchema,
	formulaPreviewRequestSchema,
	formulaPreviewSchema,
	formulaSchema,
	newFormulaSchema,
} from "@sensocto/protocol/schemas";
import { z } from "zod";
import { inputsView } from "../../domain/formulas/formula-view.ts";
import type { FormulasPart } from "../../domain/formulas/part.ts";
import type { SavedFormula } from "../../domain/formulas/saved-formula.ts";
import type { Thresholds } from "../../domain/thresholds/thresholds.ts";
import type { RouteConfig, TypedApp } from "../../infrastructure/typed-app.ts";
import type { Identity } from "../../policy/identity.ts";
import { workOf } from "../request-work.ts";

interface FormulaRoutesContext {
	readonly formulas: FormulasPart;
	readonly thresholds: Pick<Thresholds, "ofSensor" | "remove">;
	/** Returns the caller's account id. @throws SensoctoError `account_needed` */
	readonly account: (who: Identity) => Promise<string>;
}

const READ = { permission: "self:see", audit: { exempt: "own data" } } satisfies RouteConfig;
/** Measuring an input reads its samples. */
const SAVE = { permission: "self:change", audit: { inHandler: "read history" } } satisfies RouteConfig;

const tags = ["sensors"];
const params = z.object({ id: z.uuid().describe("The formula's id.") });
const response = { 200: z.object({ formula: formulaSchema }) };

/** Registers the routes for the caller's formulas. Their results are read like those of any other sensor. */
export function formulaRoutes(app: TypedApp, { account, formulas, thresholds }: FormulaRoutesContext): void {
	const { editor, statuses, store, view } = formulas;
	const find = async (who: Identity, id: string): Promise<SavedFormula> => {
		const owner = await account(who);
		const formula = store.find(id);
		if (formula?.owner === owner) return formula;
		throw new SensoctoError("formula_not_found", { id });
	};

	app.get(
		"/api/formulas",
		{
			config: READ,
			schema: {
				summary: "List my formulas",
				tags,
				response: { 200: z.object({ formulas: z.array(formulaSchema) }) },
			},
		},
		async ({ identity }) => ({
			formulas: store.of(await account(identity)).map((each) => view(identity, each)),
		}),
	);

	app.post(
		"/api/formulas",
		{ config: SAVE, schema: { summary: "Create a formula", tags, body: newFormulaSchema, response } },
		async ({ body, identity }) => ({
			formula: view(identity, await editor.create(identity, await account(identity), body)),
		}),
	);

	app.post(
		"/api/formulas/preview",
		{
			config: { ...SAVE, changesNoCache: true },
			schema: {
				summary: "Measure inputs, and compute a formula without saving it",
				tags,
				body: formulaPreviewRequestSchema,
				response: { 200: formulaPreviewSchema },
			},
		},
		async ({ body, identity }, reply) => {
			const { history, inputs } = await editor.preview(identity, body, workOf(identity, reply));
			return { history, inputs: inputsView(inputs, () => true) };
		},
	);

	app.get(
		"/api/formulas/:id",
		{ config: { ...READ, audit: SAVE.audit }, schema: { summary: "Get a formula", tags, params, response } },
		async ({ identity, params: { id } }) => {
			const formula = await find(identity, id);
			await statuses.check(formula);
			return { formula: view(identity, formula) };
		},
	);

	app.patch(
		"/api/formulas/:id",
		{
			config: SAVE,
			schema: { summary: "Change a formula", tags, params, body: formulaChangeSchema, response },
		},
		async ({ body, identity, params: { id } }) => ({
			formula: view(identity, await editor.change(identity, await find(identity, id), body)),
		}),
	);

	app.delete(
		"/api/formulas/:id",
		{
			config: { ...READ, permission: "self:change" },
			schema: {
				summary: "Delete a formula, with its alarms and notes",
				tags,
				params,
				response: { 200: doneSchema },
			},
		},
		async ({ identity, params: { id } }) => {
			const formula = await find(identity, id);
			for (const threshold of thresholds.ofSensor(formula.sensorId))
				await thresholds.remove(threshold.owner, threshold.id);
			await formulas.remove(formula);
			return { ok: true };
		},
	);
}
