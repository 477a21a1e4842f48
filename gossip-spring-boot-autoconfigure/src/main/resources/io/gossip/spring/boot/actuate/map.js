/* The map of services: callers stand left of the services that they call, or above them on a narrow screen. */

import { $, el, fill, svg } from "./elements.js";
import { duration, groups, percent, rate } from "./words.js";

const MAX_SERVICES = 30, MAX_IN_COLUMN = 12, HEIGHT = 48, GAP = 14, MIN_COLUMN = 124, MAX_WIDTH = 168, LETTER = 8.4, ARROW = 8;
const LEVELS = ["idle", "ok", "warn", "bad"];
const LABELS = {
  calls_fail: row => percent(row.failedShare) + " fail", calls_hang: row => row.detail.overdue + " hang",
  calls_rejected: () => "4xx", calls_slow: row => duration(row.detail.typicalMillis),
};

export function showMap({ services, calls }, selected) {
  $("map").parentElement.hidden = calls.rows.length === 0;
  if (calls.rows.length === 0) return;
  const nodes = new Map(choose(services, calls.rows, selected).map(service => [service.name, { ...service, before: [] }]));
  const rows = calls.rows.filter(row => row.caller !== row.service && nodes.has(row.caller) && nodes.has(row.service))
    .map(row => ({ row, from: nodes.get(row.caller), to: nodes.get(row.service), level: levelOf(row) }));
  const byLevel = (a, b) => LEVELS.indexOf(a.level) - LEVELS.indexOf(b.level);
  const links = groups(rows, ({ row }) => JSON.stringify([row.caller, row.service])).map(([, same]) => same.sort(byLevel).at(-1));
  const frame = arrange([...nodes.values()], links, $("map").clientWidth);
  fill("map",
    svg("svg", { viewBox: `0 0 ${frame.width} ${frame.height}`, role: "group" },
      ...links.sort(byLevel).map(link => arrow(link, frame)), ...[...nodes.values()].map(node => box(node, frame, selected))),
    el("p", "note", nodes.size < services.length && nodes.size + " of " + services.length + " services are shown. ",
      "Arrows point from callers to the services that they call. Select a service to filter the page."));
}

const levelOf = ({ level, callsPerSecond }) => level === "bad" || level === "warn" ? level : callsPerSecond > 0 ? "ok" : "idle";

/* Of many services: the selected one, those with trouble and their neighbours, or else those with the most connections. */
function choose(services, rows, selected) {
  if (services.length <= MAX_SERVICES) return services;
  const named = test => services.filter(test).map(({ name }) => name), ends = row => [row.caller, row.service];
  const focus = new Set([...named(({ name }) => name === selected), ...["cause", "affected"].flatMap(role => named(one => one.role === role))]);
  const near = focus.size > 0 ? [...focus].slice(0, MAX_SERVICES).flatMap(name => rows.map(ends).filter(both => both.includes(name)).flat().sort())
    : groups(rows.flatMap(ends), name => name).sort(([, a], [, b]) => b.length - a.length).map(([name]) => name);
  const shown = [...new Set([...focus, ...near])].slice(0, MAX_SERVICES);
  return services.filter(({ name }) => shown.includes(name));
}

/* Puts each service into the first layer behind its callers that has room. A call that closes a cycle points backwards. */
function layersOf(nodes, links, room) {
  const order = [], seen = new Set(), layers = [], isCalled = node => links.some(({ to }) => to === node);
  const visit = node => {
    if (seen.has(node)) return;
    seen.add(node);
    node.layer = -1;
    for (const { from, to } of links) if (from === node) visit(to);
    order.unshift(node);
  };
  const isLinked = node => links.some(({ from, to }) => from === node || to === node);
  [...nodes.filter(node => !isLinked(node)), ...nodes.filter(node => !isCalled(node)), ...nodes].forEach(visit);
  for (const node of order) {
    node.layer = Math.max(0, ...links.filter(({ to }) => to === node).map(({ from }) => from.layer + 1));
    while (layers[node.layer]?.length >= room) node.layer++;
    (layers[node.layer] ??= []).push(node);
  }
  return layers;
}

/* Gives each service a place along the calls and across them. Arrows pass through other layers in lanes between the boxes. */
function arrange(nodes, links, width) {
  const isWide = layersOf(nodes, links, MAX_IN_COLUMN).length * MIN_COLUMN <= width;
  const layers = layersOf(nodes, links, isWide ? MAX_IN_COLUMN : Math.max(2, Math.floor(width / 150)));
  const most = Math.max(...layers.map(layer => layer.length));
  const boxWidth = Math.min(MAX_WIDTH, isWide ? .66 * width / layers.length : .8 * width / most);
  for (const link of links) {
    const [first, last] = [link.from, link.to].sort((a, b) => a.layer - b.layer);
    link.stops = [first];
    for (const layer of layers.slice(first.layer + 1, last.layer)) {
      if (!layer.some(({ laneTo }) => laneTo === last)) layer.push({ laneTo: last, before: [] });
      link.stops.push(layer.find(({ laneTo }) => laneTo === last));
    }
    link.stops.push(last);
    link.stops.slice(1).forEach((stop, i) => stop.before.push(link.stops[i]));
    if (first !== link.from) link.stops.reverse();
  }
  const [length, breadth] = isWide ? [boxWidth, HEIGHT] : [HEIGHT, boxWidth], sizeOf = stop => stop.laneTo ? 0 : breadth;
  const filled = layer => layer.reduce((sum, stop) => sum + sizeOf(stop), 0);
  const span = isWide ? Math.max(...layers.map(layer => filled(layer) + GAP * layer.length)) + GAP : width;
  const step = isWide ? Math.min(340, (width - length - 4) / Math.max(1, layers.length - 1)) : 2 * HEIGHT;
  const pull = ({ before }) => before.length === 0 ? span : before.reduce((sum, { across }) => sum + across, 0) / before.length;
  layers.forEach((layer, index) => {
    const gap = (span - filled(layer)) / layer.length;
    let edge = gap / 2;
    for (const stop of layer.sort((a, b) => pull(a) - pull(b))) {
      Object.assign(stop, { along: 2 + length / 2 + index * step, across: edge + sizeOf(stop) / 2 });
      edge += sizeOf(stop) + gap;
    }
  });
  return { width, height: isWide ? span : 4 + length + (layers.length - 1) * step, boxWidth, length, hasLabels: !isWide || step - length > 72,
    at: (along, across) => (isWide ? [along, across] : [across, along]).map(Math.round) };
}

function arrow({ row, from, to, stops, level }, { at, length, hasLabels }) {
  const sign = Math.sign(to.along - from.along), half = sign * length / 2, side = stop => stop.across + (sign < 0 && !stop.laneTo ? GAP : 0);
  const tip = to.along - half, base = tip - sign * ARROW;
  const curves = stops.slice(1).map((next, i) => {
    const start = stops[i].along + half, end = next === to ? base : next.along - half, middle = (start + end) / 2;
    return `${at(start, side(stops[i]))}C${at(middle, side(stops[i]))} ${at(middle, side(next))} ${at(end, side(next))}`;
  });
  const [x, y] = at((from.along + stops[1].along - sign * ARROW) / 2, (side(from) + side(stops[1])) / 2);
  return svg("g", { class: "link " + level }, svg("title", {}, `${row.caller} calls ${row.service} ${rate(row.callsPerSecond)} times a second`),
    svg("path", { d: "M" + curves.join("L") }),
    svg("polygon", { points: `${at(tip, side(to))} ${at(base, side(to) - 5)} ${at(base, side(to) + 5)}` }),
    hasLabels && level === row.level && level !== "ok" && svg("text", { x, y: y + 4 }, LABELS[row.kind](row)));
}

function box({ name, level, role = "", instances, along, across }, { at, boxWidth }, selected) {
  const letters = Math.floor((boxWidth - 16) / LETTER), count = instances + (instances === 1 ? " instance" : " instances");
  const short = name.length > letters ? name.slice(0, letters - 4) + "…" + name.slice(-3) : name;
  return svg("g", { id: "map " + name, class: `box ${level} ${role}`, transform: `translate(${at(along, across)})`, "data-service": name,
    role: "button", tabindex: 0, "aria-pressed": name === selected },
  svg("title", {}, [name, role, count].filter(Boolean).join(", ")),
  svg("rect", { x: -boxWidth / 2, y: -HEIGHT / 2, width: boxWidth, height: HEIGHT, rx: 10 }),
  svg("text", { y: -3 }, short), svg("text", { y: 14, class: "role" }, role === "cause" ? "◆ the cause" : role || (instances > 0 ? count : "not listed")));
}
