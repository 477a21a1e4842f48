/* Asks the node for the cluster twice a second, or less often if the cluster is large, and shows it. */

import { callersOf, showCalls } from "./calls.js";
import { statusCommand } from "./commands.js";
import { $, details, el, facts, fill, link } from "./elements.js";
import { showMap } from "./map.js";
import { showSummary } from "./summary.js";
import { ago, duration, groups, sentence } from "./words.js";

const STATE = new URL("state", import.meta.url);
const LOOK_EVERY = 500, TIMEOUT = 5_000, GRACE = 2_000;
const FEW = 12, MAX_FOUND = 60, HOUR = 3_600_000;
const REASONS = { silent: "no answer", refused: "its host refuses connections", withdrew: "it withdrew by itself" };

const isPresent = member => member.state === "alive" || member.state === "leaving";

let state = null, busy = false, answeredAt = 0, selected = null;

async function look() {
  if (document.hidden || busy || state?.refreshMillis > LOOK_EVERY && Date.now() - answeredAt < state.refreshMillis) return;
  busy = true;
  let failure = "";
  try {
    state = complete(await ask());
    answeredAt = Date.now();
  } catch (error) {
    failure = Date.now() - answeredAt < GRACE ? "" : error.message;
  }
  busy = false;
  fill("failure", failure, failure && state && " Below is what it reported at " + clock(answeredAt) + ".");
  $("cluster").classList.toggle("stale", failure !== "");
  if (!failure) show();
}

async function ask() {
  const response = await fetch(STATE, { cache: "no-store", redirect: "manual", signal: AbortSignal.timeout(TIMEOUT) }).catch(() => {
    throw new Error("The node does not answer. Is the application still running?");
  });
  if (response.status === 401 || response.type === "opaqueredirect") {
    throw new Error("You are not signed in any more. Reload the page to sign in.");
  }
  if (response.status === 403) throw new Error("Access denied: you may not read this endpoint (HTTP 403).");
  if (!response.ok) throw new Error("The node answers with an error (HTTP " + response.status + ").");
  return response.json();
}

/* Any field may be missing. Adds the instances, zone and host of each member, and how it sees the cluster. */
function complete({ time, version, cluster = {}, views = [], roundTrips, news, expectedMembers, certificate, imports = [],
  calls: table, diagnosis: { findings, symptoms = [], instances: troubled = [] }, changes = [], memberChanges = [], refreshMillis = LOOK_EVERY }) {
  const { self = {}, members = [], services = {} } = cluster;
  const history = [...changes, ...memberChanges].sort((a, b) => Date.parse(b.time) - Date.parse(a.time));
  const instances = withTrouble(services, troubled), calls = { rows: [], unanswered: [], partial: [], ...table };
  const nameAt = new Map(instances.flatMap(({ name, avoidedBy }) => avoidedBy.map(({ address }) => [address, name])));
  calls.rows = calls.rows.map((row, i) => ({ ...row, ...symptoms[i], detail: row.detail ?? {},
    avoided: (row.avoided ?? []).map(one => ({ ...one, name: nameAt.get(one.address) })) }));
  const viewOf = new Map(views.map(view => [view.member, view])), instancesOf = new Map(members.map(member => [member.name, []]));
  const guests = []; // Eureka clients and imported instances, which are no members
  for (const instance of instances) {
    if (instance.foreign) continue;
    if (instance.member === "") guests.push({ name: instance.id, zone: instance.zone ?? "", reportedBy: [], instances: [instance] });
    else instancesOf.get(instance.member)?.push(instance);
  }
  for (const member of members) {
    member.instances = instancesOf.get(member.name);
    member.zone = member.instances.find(instance => instance.zone)?.zone ?? member.tags?.zone ?? "";
    member.host = (member.address ?? "").replace(/:\d+$/, "");
    member.view = viewOf.get(member.name);
    member.reportedBy ??= [];
  }
  const present = members.filter(isPresent);
  const others = present.filter(member => member.name !== self.name && member.view).map(member => member.view);
  const agreeing = others.filter(view => view.agrees).length + 1, now = time ? Date.parse(time) : Date.now();
  return { now, version, self, members, guests, present, history, views: others, agreeing, roundTrips, news, expectedMembers, certificate,
    imports, calls, findings, services: withRoles(instances, calls.rows, findings), refreshMillis };
}

/* All instances, each with its name, its real state and who avoids it. */
function withTrouble(services, troubled) {
  const byId = new Map();
  for (const instance of [...Object.entries(services).flatMap(([service, list]) => list.map(one => ({ ...one, service }))), ...troubled]) {
    const id = JSON.stringify([instance.service, instance.member, instance.id]), { avoidedBy = [] } = instance;
    const state = instance.state === "up" && avoidedBy.some(({ reason }) => reason !== "suspected") ? "avoided" : instance.state;
    byId.set(id, { ...byId.get(id), ...instance, name: instance.member || instance.id, state, avoidedBy });
  }
  return [...byId.values()];
}

/* All services and callers, each with the role that the findings give it. */
function withRoles(instances, rows, findings) {
  const alarms = findings.filter(({ level }) => level === "bad" || level === "warn");
  const named = [...instances.filter(({ state }) => state !== "failed"), ...alarms, ...rows, ...rows.map(row => ({ service: row.caller }))];
  return groups(named.filter(({ service }) => service), ({ service }) => service.toLowerCase()).map(([name, list]) => {
    const own = alarms.find(({ service }) => service === name), other = alarms.find(({ victims }) => victims?.includes(name));
    return { name, instances: list.filter(({ state }) => state).length, level: (own ?? other)?.level ?? "ok", role: own ? "cause" : other && "affected" };
  });
}

function show() {
  if (!state) return;
  const words = $("filter").value.toLowerCase().split(/\s+/).filter(Boolean);
  /* A service that is selected on the map does not match others whose names contain its own. */
  const matches = (text, ...services) => selected && services.length > 0 ? services.includes(selected)
    : words.every(word => text.toLowerCase().includes(word));
  $("cluster").hidden = false;
  showSummary(state);
  showMap(state, selected);
  showWarnings(state);
  showCalls(state, words.length > 0, matches);
  showMembers(state, words.length > 0, matches);
  showRoundTrips(state);
  showViews(state);
  showImports(state);
  showHistory(state, matches);
  showNode(state);
}

function select(event) {
  const name = event.target.closest("[data-service]")?.dataset.service;
  if (!name || event.type === "keydown" && event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  selected = name === selected ? null : name;
  $("filter").value = selected ?? "";
  show();
}

/* ---- the parts of the page ---- */

/* These name the cause of many problems: a different key, a blocked port, a wrong address. */
function showWarnings({ now, self }) {
  const recent = (self.warnings ?? []).filter(({ time }) => now - Date.parse(time) < HOUR);
  $("warnings").parentElement.hidden = recent.length === 0;
  fill("warnings", ...recent.map(({ time, text }) =>
    el("li", "", el("time", "", clock(time)), el("i", "dot warn"), el("span", "", text))));
}

const LEVELS = { up: "ok", alive: "ok", suspected: "warn", down: "warn", failed: "bad",
  failing: "bad", unhealthy: "warn", avoided: "warn", well: "ok" };
const ORDER = ["ok", "off", "warn", "bad"];
const levelOf = status => LEVELS[status] ?? "off";
const chip = (status, text) => el("span", "state " + levelOf(status), text + wordsFor(status));
const wordsFor = status => status === "withdrawn" ? "not in service" : status.replaceAll("_", " ");

/* Why an instance that is well gets fewer calls than others, or none. */
function preferences({ metadata = {} }) {
  return [Number(metadata.weight?.trim() || 1) === 0 && "weight 0", /^\s*true\s*$/i.test(metadata["gossip-hinted-only"]) && "canary",
    Number(metadata["gossip-warmth"]) < 100 && "warming up"].filter(Boolean);
}

/* Each service with its instances by zone; with a filter, only the instances that match. */
function showMembers(state, isFiltered, matches) {
  const { now, self, members, guests } = state;
  const rows = [...members, ...guests].filter(member => member.state !== "left").flatMap(member =>
    (member.instances.length > 0 ? member.instances : [{ service: "No service offered" }]).map(instance => ({
      member, instance, service: instance.service, zone: member.zone,
      status: instance.state ?? (isPresent(member) && member.suspected ? "suspected" : member.state ?? "unknown"),
    })));
  const few = rows.length <= FEW, list = rows => el("div", few ? "rows few" : "rows", ...rows.map(row => memberRow(row, now, self)));
  if (isFiltered) {
    const found = rows.filter(({ member, service, zone, status }) =>
      matches([member.name, member.address, service, zone, wordsFor(status), ...tags(member)].join(" "), service.toLowerCase()));
    const rest = found.length > MAX_FOUND ? ", of which these are the first " + MAX_FOUND : "";
    fill("members", el("p", "note", found.length + " of " + rows.length + rest), list(found.slice(0, MAX_FOUND)));
    return;
  }
  fill("members", ...groups(rows, row => row.service).map(([service, instances]) => {
    const statuses = groups(instances, row => row.status).sort(([a], [b]) => ORDER.indexOf(levelOf(a)) - ORDER.indexOf(levelOf(b)));
    const zones = groups(instances, row => row.zone).map(([zone, rows]) =>
      el("span", "", zone, ...rows.map(row => el("i", "dot " + levelOf(row.status)))));
    return details("service " + service, "service", few, [
      el("b", "", service), el("span", "states", ...statuses.map(([status, rows]) => chip(status, rows.length + " "))),
      !few && el("span", "zones", ...zones)],
    () => el("div", "", instances[0].instance.uri && el("p", "note callers", callersOf(service, state)), list(instances)));
  }));
}

function memberRow({ member, instance, service, zone, status }, now, self) {
  const { view } = member, since = Date.parse(member.since) > 0 && ago(now - Date.parse(member.since));
  const roundTrip = member.roundTripMillis && duration(member.roundTripMillis);
  const note = member.name === self.name ? "this node" : member.state === "failed" ? since : roundTrip;
  const takesOrders = member.state === "alive" && instance.id && member.instances.length === 1;
  return details(["member", service, member.name, instance.id].join(" "), "member", false, [
    el("i", "dot " + levelOf(status)), el("span", "mono", member.name), levelOf(status) !== "ok" && chip(status, ""),
    ...preferences(instance).map(text => el("span", "state off", text)),
    el("span", "note", [zone, note].filter(Boolean).join(" · "))],
  () => el("dl", "facts", ...facts(
    ["Instance", instance.uri && link(instance.uri)],
    ["Avoided by", instance.avoidedBy?.map(({ caller, reason }) => caller + " (" + reason + ")").join(", ")],
    ["Member at", member.address],
    ["Since", since && since + (member.reason ? ", " + (REASONS[member.reason] ?? member.reason) : "")],
    ["Reported by", member.reportedBy.join(", ")],
    ["Sees", view?.answered && view.members + " members, " + (view.agrees ? "as this node does" : "not the same as this node")],
    ["Health score", view?.answered && String(view.healthScore)],
    ["Versions", member.versions],
    ["Incarnation", member.incarnation !== undefined && String(member.incarnation)],
    ["Tags", tags(member).map(tag => el("span", "chip", tag))],
    ["Take out", takesOrders && statusCommand(member.name, "OUT_OF_SERVICE")],
    ["Put back", takesOrders && [statusCommand(member.name, "UP"),
      el("p", "note", "If this node allows no operations, use the address of a member that does.")]])));
}

/* Between members, or between zones if there are many members. Large clusters only have the times from this node. */
function showRoundTrips({ self, members, present, roundTrips }) {
  const pairs = roundTrips
    ? roundTrips.members.flatMap((from, i) => roundTrips.members.map((to, j) => ({ from, to, millis: roundTrips.millis[i][j] })))
    : present.map(member => ({ from: self.name, to: member.name, millis: member.roundTripMillis }));
  const known = pairs.filter(pair => pair.from !== pair.to && pair.millis > 0).sort((a, b) => a.millis - b.millis);
  if (known.length === 0) return fill("trips", el("p", "note", "Not known yet"));

  const median = list => list[list.length >> 1].millis, slowest = known.at(-1);
  const end = name => name.length > 10 ? "…" + name.slice(-9) : name;
  const zones = new Map(members.map(member => [member.name, member.zone || "no zone"]));
  const to = pair => present.length > FEW ? zones.get(pair.to) : pair.to;
  const from = pair => present.length > FEW && roundTrips ? zones.get(pair.from) : pair.from;
  const columns = groups(known, to).map(([name]) => name);
  const cell = (row, column) => {
    const millis = row.filter(pair => to(pair) === column);
    if (millis.length === 0) return el("td", "", "–");
    return el("td", "heat" + [1, 5, 20, 100].filter(limit => median(millis) >= limit).length, median(millis).toFixed(1));
  };
  fill("trips",
    el("p", "", "Median " + duration(median(known)) + ", slowest " + duration(slowest.millis)
      + " between " + slowest.from + " and " + slowest.to),
    columns.length > 1 && el("div", "scroll", el("table", "",
      el("thead", "", el("tr", "", el("th", "", "ms"), ...columns.map(name => el("th", "", end(name))))),
      el("tbody", "", ...groups(known, from).map(([name, row]) =>
        el("tr", "", el("th", "", name), ...columns.map(column => cell(row, column))))))));
}

function showViews({ present, views, agreeing, news }) {
  const silent = views.filter(view => !view.answered);
  const differing = groups(views.filter(view => view.answered && !view.agrees), view => view.members);
  const unasked = present.length - 1 - views.length;
  const line = (level, text) => el("li", "", el("i", "dot " + level), el("span", "", text));
  fill("views",
    line(agreeing === views.length + 1 ? "ok" : "off", present.length === 1 ? "This node is the only member" : agreeing + " of " + present.length + " members see this list"),
    ...differing.map(([count, list]) => line("warn", sentence(list, "sees", "see") + " another list, of " + count + " members")),
    silent.length > 0 && line("off", sentence(silent, "did", "did") + " not answer"),
    unasked > 0 && line("off", unasked + " not asked: they joined just now or run Go, or the cluster is so large that a sample is asked"),
    news && line("ok", "The last change, of " + news.member + ", reached all after " + duration(news.millis)));
}

function showImports({ now, imports }) {
  $("imports").parentElement.hidden = imports.length === 0;
  fill("imports", ...imports.map(({ service, cluster, instances, agents, linked, confirmed }) => {
    const age = linked > 0 ? "up to date, through " + linked + " of " + agents + (agents === 1 ? " agent" : " agents")
      : confirmed ? "stale, last confirmed " + ago(now - Date.parse(confirmed)) : "no list has arrived yet";
    return el("li", "", el("i", "dot " + (linked === agents ? "ok" : linked > 0 ? "warn" : "bad")),
      el("span", "", service + ": " + instances + (instances === 1 ? " instance" : " instances") + " from " + cluster + ", " + age));
  }));
}

function showHistory({ now, history }, matches) {
  const dayOf = time => DAY.format(new Date(time)), today = dayOf(now);
  const changes = history.filter(change => matches(change.text)).map(({ time, text, kind }) => {
    const level = levelOf(kind), day = dayOf(time);
    const when = (day === today ? "" : day + " ") + clock(time);
    const entry = el("li", "", el("time", "", when), el("i", "dot " + level), el("span", "", text));
    entry.id = "change " + time + " " + text;
    return entry;
  });
  fill("history", ...changes, changes.length === 0 && el("li", "note", "No changes"));
}

function showNode({ self, certificate, version }) {
  const waiting = Object.entries(self.queues ?? {}).filter(([, length]) => length > 0).map(([name, length]) => length + " " + (name === "members" ? "about members" : name));
  fill("node", ...facts(
    ["Health score", self.healthScore === 0 ? "0, healthy" : self.healthScore && self.healthScore + ", misses answers to its probes"],
    ["Unanswered pings", self.probeFailureRate !== undefined && (100 * self.probeFailureRate).toFixed(1) + " %"],
    ["Messages waiting", self.queues && (waiting.join(", ") || "none")],
    ["Rejected inputs", self.rejectedInputs !== undefined && String(self.rejectedInputs)],
    ["Size of tags", self.tagBytes !== undefined && self.tagBytes + " of " + self.maxTagBytes + " bytes"],
    ["Certificate", certificate && certificate.subject + ", valid until " + certificate.until],
    ["Gossip version", version],
    ["Built from", self.commit && "commit " + self.commit.slice(0, 12)],
    ["Keys", (self.keys ?? []).map(key => el("span", "chip", key))]));
}

const TIME = new Intl.DateTimeFormat("en-GB", { timeStyle: "medium" });
const DAY = new Intl.DateTimeFormat("en-GB", { day: "numeric", month: "short" });
const clock = time => TIME.format(new Date(time));
const tags = member => Object.entries(member.tags ?? {}).map(([name, value]) => name + "=" + value);

document.addEventListener("visibilitychange", look);
document.addEventListener("toggle", show, true);
$("filter").addEventListener("input", () => {
  selected = null;
  show();
});
$("map").addEventListener("click", select);
$("map").addEventListener("keydown", select);
addEventListener("resize", show);
setInterval(look, LOOK_EVERY);
look();
