// The code is in a package, because the browser shares it. Scripts that check a report's rules import it from here.
export { readTracks, type Track } from "@sensocto/results";
