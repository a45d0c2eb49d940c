/** Elements that a picture omits: icon buttons, and text for screen readers. */
const OMITTED = "dialog,.hint,button[aria-label]";

/**
 * Draws an element as it is laid out, in viewport coordinates: its boxes, canvases, SVG paths and text.
 * Browsers cannot render HTML to a canvas, and an SVG image of it would lack the page's fonts.
 */
export function paintElement(ctx: CanvasRenderingContext2D, element: Element): void {
	const style = getComputedStyle(element);
	if (element.matches(OMITTED) || style.display === "none") return;
	const { height, width, x, y } = element.getBoundingClientRect();
	ctx.save();
	ctx.globalAlpha *= Number(style.opacity);
	if (element instanceof SVGPathElement) paintPath(ctx, element, style);
	else {
		ctx.beginPath();
		ctx.roundRect(x, y, width, height, Number.parseFloat(style.borderTopLeftRadius) || 0);
		ctx.fillStyle = style.backgroundColor;
		ctx.fill();
		ctx.strokeStyle = style.borderTopColor;
		if (Number.parseFloat(style.borderTopWidth) > 0) ctx.stroke();
		if (style.overflow === "hidden") ctx.clip();
	}
	if (element instanceof HTMLCanvasElement && element.width * element.height > 0)
		ctx.drawImage(element, Math.round(x), Math.round(y), width, height);
	for (const node of element.childNodes) {
		if (node instanceof Element) paintElement(ctx, node);
		else if (node instanceof Text) paintText(ctx, node, style);
	}
	ctx.restore();
}

function paintPath(ctx: CanvasRenderingContext2D, element: SVGPathElement, style: CSSStyleDeclaration): void {
	const matrix = element.getScreenCTM()!;
	const path = new Path2D();
	path.addPath(new Path2D(element.getAttribute("d") ?? ""), matrix);
	ctx.fillStyle = style.fill;
	if (style.fill !== "none") ctx.fill(path);
	ctx.strokeStyle = style.stroke;
	ctx.lineCap = ctx.lineJoin = "round";
	ctx.lineWidth = Number.parseFloat(style.strokeWidth) * (style.vectorEffect === "none" ? matrix.a : 1);
	ctx.setLineDash(style.strokeDasharray.match(/[\d.]+/g)?.map(Number) ?? []);
	if (style.stroke !== "none") ctx.stroke(path);
}

/** Each word is drawn where the page has it, so that wrapped text needs no layout. */
function paintText(ctx: CanvasRenderingContext2D, node: Text, style: CSSStyleDeclaration): void {
	ctx.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
	ctx.fillStyle = style.color;
	const range = new Range();
	for (const { 0: text, index } of node.data.matchAll(/\S+/g)) {
		range.setStart(node, index);
		range.setEnd(node, index + text.length);
		const { width, x, y } = range.getBoundingClientRect();
		ctx.fillText(text, x, y + ctx.measureText(text).fontBoundingBoxAscent, width);
	}
}
