/* Commands for an operator to copy into a shell. The page itself sends none. */

import { el } from "./elements.js";

const ENDPOINT = new URL(document.querySelector("meta[name=operations]").content, location.href);

/* Any member chooses its own name. JSON's escapes leave nothing in it that a shell or a terminal could interpret. */
const escaped = name => name.replace(/[^\w.-]/g, character => "\\u" + character.charCodeAt(0).toString(16).padStart(4, "0"));

export function statusCommand(member, status) {
  const url = (ENDPOINT.origin + ENDPOINT.pathname).replaceAll("'", "%27");
  return el("code", "command",
    `curl -H 'Content-Type: application/json' -d '{"operation":"set","nodes":"${escaped(member)}","status":"${status}"}' '${url}'`);
}
