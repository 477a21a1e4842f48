/* Formats numbers, times and names. */

const SECOND = 1_000;

export const rate = perSecond => perSecond > 0 && perSecond < 10 ? perSecond.toFixed(1) : Math.round(perSecond).toLocaleString("en");

export const duration = ms => ms < SECOND ? (ms < 10 ? ms.toFixed(1) : Math.round(ms)) + "\u00a0ms" : (ms / SECOND).toFixed(1) + "\u00a0s";

export const percent = share => (share > 0 && share < .001 ? "<\u00a00.1" : (100 * share).toFixed(share > 0 && share < .1 ? 1 : 0)) + "\u00a0%";

export function ago(ms) {
  const s = Math.max(0, Math.floor(ms / SECOND));
  const [length, unit] = [[86400, "d"], [3600, "h"], [60, "min"]].find(([length]) => s >= length) ?? [1, "s"];
  return Math.floor(s / length) + " " + unit + " ago";
}

/* "web1, web2 and 3 others see", for members or their views. */
export function sentence(list, one, many) {
  return names(list.map(item => item.member ?? item.name)) + " " + (list.length === 1 ? one : many);
}

export function names(all) {
  const shown = all.length > 5 ? [...all.slice(0, 4), all.length - 4 + " others"] : all;
  return shown.length === 1 ? shown[0] : shown.slice(0, -1).join(", ") + " and " + shown.at(-1);
}

const COLLATOR = new Intl.Collator("en", { numeric: true });

/* Pairs of a key and the items that have it, sorted by key. */
export function groups(list, keyOf) {
  const found = new Map();
  for (const item of list) {
    const key = keyOf(item);
    if (!found.has(key)) found.set(key, []);
    found.get(key).push(item);
  }
  return [...found].sort(([a], [b]) => COLLATOR.compare(a, b));
}
