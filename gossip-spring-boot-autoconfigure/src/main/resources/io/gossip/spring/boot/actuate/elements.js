/* Creates and updates elements. Text always stays text: names, tags and addresses come from other nodes. */

export const $ = id => document.getElementById(id);

/* Children are elements and text; empty ones are left out. */
export function el(tag, className, ...children) {
  const node = document.createElement(tag);
  if (className) node.className = className;
  node.append(...children.filter(Boolean));
  return node;
}

export function svg(tag, attributes, ...children) {
  const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children.filter(Boolean));
  return node;
}

/* An element that can be opened. Its content is created only while it is open. */
export function details(id, className, isOpenAtFirst, summary, content) {
  const node = el("details", className, el("summary", "", ...summary));
  node.id = id;
  node.open = $(id)?.open ?? isOpenAtFirst;
  if (node.open) node.append(content());
  return node;
}

/* Names and values, without those that have no value. */
export function facts(...entries) {
  return entries.filter(([, value]) => value && value.length !== 0)
    .flatMap(([name, value]) => [el("dt", "", name), el("dd", "", ...[value].flat())]);
}

export function link(uri) {
  if (!/^https?:\/\//i.test(uri)) return uri;
  const node = el("a", "", uri);
  node.href = uri;
  node.rel = "noreferrer";
  return node;
}

/* Replaces the children of an element, but keeps what has not changed: focus, selection, scroll position and open details. */
export function fill(id, ...children) {
  const next = $(id).cloneNode(false);
  next.append(...children.filter(Boolean));
  patch($(id), next);
}

/* Makes an element equal to another one. Children are matched by their id, and those without one by their position. */
function patch(old, next) {
  if (old.isEqualNode(next)) return;
  for (const { name } of [...old.attributes]) if (!next.hasAttribute(name)) old.removeAttribute(name);
  for (const { name, value } of next.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
  const kept = new Map([...next.children].filter(child => child.id).map(child => [child.id, null]));
  for (const child of [...old.children]) {
    if (kept.has(child.id)) kept.set(child.id, child);
    else if (child.id) child.remove();
  }
  let place = old.firstChild;
  for (const child of [...next.childNodes]) {
    const same = child.id ? kept.get(child.id) : place && !place.id && place.nodeName === child.nodeName ? place : null;
    kept.delete(child.id);
    if (same && same === place) place = place.nextSibling;
    else old.insertBefore(same ?? child, place);
    if (same?.nodeType === Node.TEXT_NODE) {
      if (same.data !== child.data) same.data = child.data;
    } else if (same) {
      patch(same, child);
    }
  }
  while (place) {
    const rest = place;
    place = place.nextSibling;
    rest.remove();
  }
}
