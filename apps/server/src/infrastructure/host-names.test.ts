import { expect, it } from "vitest";
import { namesInSearchDomains } from "./host-names.ts";

it("finds a host's names in the search domains", () => {
	const settings =
		"# search old.example\nnameserver 192.168.1.1\ndomain Easy.Box\nsearch a.example. b.example # c\n";
	expect(namesInSearchDomains(settings, "Pi.local")).toEqual(["pi.easy.box", "pi.a.example", "pi.b.example"]);
	expect(namesInSearchDomains("search .\n", "pi")).toEqual([]);
});
