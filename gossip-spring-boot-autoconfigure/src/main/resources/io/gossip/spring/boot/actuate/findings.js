/* What is wrong in the cluster, the probable cause, and what to do: the tables in docs/troubleshooting.md. */

const SECOND = 1_000, MINUTE = 60_000;
export const HOUR = 3_600_000;
const MAX_SERVICES = 5;

export const isPresent = member => member.state === "alive" || member.state === "leaving";
export const hasFailed = member => member.state === "failed";
export const REASONS = { silent: "no answer", refused: "its host refuses connections", withdrew: "it withdrew by itself" };
const COMPARE_CERTIFICATES = "Compare gossip.ssl.bundle: all nodes need a valid certificate from an authority that the others trust.";
const WITHOUT_UDP = "Lost packets, or a firewall at either end that drops UDP. "
  + "While that lasts, callers may miss a new instance for a minute or more, and keep avoiding one that has recovered.";
const OPEN_UDP = "Open the gossip port for UDP in both directions.";
const MERGED = "Two clusters that did not know each other have merged"; // how the warning of MergeDetector begins
const OTHER_LABEL = /^Dropped input from \S+: (no label|the label of another cluster):/; // followed by text that any sender can choose
const TCP_ALONE = " answers over TCP but not over UDP"; // in the warning of memberlist's Probe, which repeats it every ten minutes

/* Returns {level, title, cause, advice} for each problem, the most important one first. One may hold further findings. */
export function findings({ now, self, members, present, history, views, expectedMembers, certificate, overloadedZones, imports,
  misspelled, emergencyFile, calls, instances, refreshMillis }) {
  const found = [], lasts = (what, isSo) => hasLasted(what, isSo, Math.max(10 * SECOND, 3 * refreshMillis));
  const add = (level, title, cause, advice) => found.push({ level, title, cause, advice });
  const isMerger = ({ text }) => text.startsWith(MERGED), lacksUdp = ({ text }) => text.includes(TCP_ALONE) && !OTHER_LABEL.test(text);
  const warnings = (self.warnings ?? []).filter(warning => !isMerger(warning) && !lacksUdp(warning));

  if (emergencyFile) {
    add("warn", "The emergency file " + emergencyFile, "An operator has created the file. Its lists replace those on this page, and do not follow deployments.",
      "Remove the file when the emergency is over.");
  }
  if (self.state && self.state !== "alive") {
    add("warn", "This node " + (self.state === "leaving" ? "is leaving the cluster" : "has left the cluster"),
      "The application is stopping, or an operator made its node leave.", "Restart the application to bring it back.");
  }
  for (const text of certificate?.warnings ?? []) {
    const end = text.lastIndexOf(". "), problem = text.slice(0, end), advice = text.slice(end + 2) + ".";
    if (problem.startsWith("The renewed")) add("warn", problem, null, advice);
    else if (problem.includes(" is not valid before ")) add("bad", problem, "The clock of this machine or of the authority is wrong.", advice);
    else {
      add(problem.includes(" expired at ") ? "bad" : "warn", problem, "It was not renewed, or the SSL bundle is not reloaded.",
        "Renew it, and set reload-on-update for the bundle or restart the application.");
    }
  }
  if (/certificate/.test(self.isolated ?? "")) {
    add("bad", "This node is alone: " + self.isolated, "This node and its seeds do not accept each other's certificates.", COMPARE_CERTIFICATES);
  } else if (self.isolated) {
    /* The advice in the warning that a node is alone names all causes. */
    const evidence = warnings.find(({ text }) => !text.startsWith("This node is alone"));
    const rejected = /\b(key|label|encrypt|accepts it)/.test(self.isolated + " " + evidence?.text);
    add("bad", "This node is alone: " + self.isolated, ...rejected
      ? ["This node has a different key or label than its seeds.", "Compare gossip.encryption and gossip.label."]
      : ["The seeds or the label are wrong, or a firewall drops UDP or TCP.", "Check gossip.seeds and gossip.label, and open the gossip port for UDP and TCP."]);
  }
  if (self.nameConflict) {
    add("bad", "Callers do not find this instance, because another node has its name: " + self.nameConflict,
      "gossip.node-name is the same on both, or this node has restarted at another address.",
      "If it lasts, leave gossip.node-name out or make it unique.");
  }

  const merger = self.warnings?.find(isMerger);
  if (merger && now - Date.parse(merger.time) < HOUR) {
    /* The names of nodes in the text may contain anything, so it is cut at its ends. */
    const meeting = merger.text.slice(MERGED.length + 2).replace(/^(.*)\. Calls can .*$/s, "$1");
    add("bad", MERGED + " " + ago(now - Date.parse(merger.time)), "A seed or a reused address has led to another cluster: " + meeting + ".",
      "Calls can now cross between the clusters. If they should stay apart, restart one of them with a label of its own.");
  }

  const cutOff = members.filter(member => hasFailed(member) && member.suspected);
  if (cutOff.length > 0) {
    add("bad", "This node is probably cut off: " + cutOff.length + " members failed together",
      "This node: most members fell silent at once.", "Look at the network of " + self.name + ".");
  }
  const failed = members.filter(member => hasFailed(member) && !member.suspected && now - Date.parse(member.since) < HOUR)
    .sort((a, b) => Date.parse(b.since) - Date.parse(a.since));
  if (failed.length > 0) {
    const [last] = failed, when = ago(now - Date.parse(last.since));
    if (failed.length === 1) add("bad", withServices(last) + " failed " + when + ": " + explain(last, history), ...causeOfOne(last, members.length));
    else add("bad", names(failed.map(withServices)) + " failed, the last one " + when, ...causeOfSeveral(failed, present));
  }
  const withoutUdp = (self.warnings ?? []).find(warning => lacksUdp(warning) && now - Date.parse(warning.time) < 11 * MINUTE);
  if (withoutUdp) {
    const member = withoutUdp.text.slice(0, withoutUdp.text.lastIndexOf(TCP_ALONE));
    add("warn", member + TCP_ALONE, WITHOUT_UDP + " This was reported " + ago(now - Date.parse(withoutUdp.time)) + ".", OPEN_UDP);
  }
  const warning = warnings.find(({ time }) => now - Date.parse(time) < 10 * MINUTE);
  if (warning && !self.isolated) {
    const [problem, ...rest] = warning.text.split(/\. /), isAdvice = sentence => /^(Set|Check|Give|If) /.test(sentence);
    if (OTHER_LABEL.test(warning.text)) {
      add("warn", warning.text, "That node has a wrong label, or belongs to another cluster.", "Compare gossip.label on both, and check its gossip.seeds.");
    } else if (/different key or label/.test(problem)) {
      add("warn", problem, "Another node has a different key or label than this one.",
        "Compare gossip.encryption and gossip.label on both. The page of the node that cannot join shows its keys, too.");
    } else if (/certificate/.test(problem)) {
      add("warn", problem, "This node and another one do not accept each other's certificates.", COMPARE_CERTIFICATES);
    } else {
      add("warn", problem, null, rest.filter(isAdvice).map(sentence => sentence + ".").join(" "));
    }
  }
  const unlike = present.length + (present.length === 1 ? " member" : " members") + " instead of " + expectedMembers;
  if (lasts("merger", present.length >= 1.5 * expectedMembers)) {
    add("bad", "The cluster has " + unlike, "Two clusters have merged, or gossip.expected-members is outdated.",
      "Give each cluster its own gossip.label or encryption key, and check gossip.seeds.");
  } else if (lasts("absence", present.length + failed.length < expectedMembers)) {
    add("warn", "The cluster has " + unlike, "An instance was not started, hangs, or cannot join.",
      "Open this page on the instance that is missing here. If it does not open, look at its process and its log.");
  }
  const suspected = present.filter(member => member.suspected);
  if (suspected.length > 0) add("warn", names(suspected.map(withServices)) + (suspected.length === 1 ? " does" : " do") + " not answer, and may have failed");

  const ailing = serviceFindings(instances, calls, now);
  found.push(...ailing.slice(0, MAX_SERVICES));
  const further = ailing.slice(MAX_SERVICES);
  if (further.length > 0) found.push({ title: "Further services have trouble: " + names(further.map(({ service }) => service)), further });

  for (const { service, zone, factor } of (overloadedZones ?? []).slice(0, 10)) {
    add("warn", "The instances of " + service + " in the zone " + zone + " get " + factor + " times the average of the calls from this service",
      "Calls stay in their zone, and this zone has few instances for its callers.",
      "Set gossip.loadbalancer.zone-overload, for instance to 1.25, or start more instances in that zone.");
  }

  const unheard = new Set((imports ?? []).filter(({ linked }) => linked === 0).map(({ cluster }) => cluster));
  for (const cluster of [...unheard].slice(0, 10)) {
    add("warn", "No agent gets a whole list from the cluster " + cluster + ", so its imported instances may be out of date",
      "The link is down, a password or certificate is wrong, or its exporting agents are down, are starting or have lost many members.",
      "Look at the log of an importing agent.");
  }

  const differing = views.filter(view => view.answered && !view.agrees);
  if (lasts("disagreement", differing.length > 0)) {
    add("warn", sentence(differing, "sees", "see") + " a different list of members",
      "The network: changes reach all members within seconds, unless packets are lost.",
      "Check the network of these members, and open the gossip port for UDP and TCP.");
  }
  const silent = views.filter(view => !view.answered);
  if (lasts("silence", silent.length > 0 && !warning && !withoutUdp)) {
    add("warn", sentence(silent, "does", "do") + " not answer this node over UDP", WITHOUT_UDP, OPEN_UDP);
  }
  const unhealthy = [{ member: self.name, healthScore: self.healthScore }, ...views].filter(view => view.healthScore > 0 && present.length > 1);
  if (lasts("health", unhealthy.length > 0)) {
    add("warn", sentence(unhealthy, "has", "have") + " a health score above 0, so members may seem to fail and come back",
      "Long pauses, too little CPU or lost packets.", "Look at CPU, garbage collection and network there.");
  }
  for (const text of misspelled.slice(0, 10)) add("warn", text, null, "Correct or remove it, and restart the application.");
  return found;
}

/* What is wrong with an instance: its level, how to say it of one and of several instances, the cause, and the remedy. */
const LOOK_AT_LOG = "Look at the sick instance's log, and at what it depends on.";
const TROUBLES = {
  failing: ["bad", "fails its calls", "fail their calls", "Calls end in server errors, timeouts or broken connections.", LOOK_AT_LOG],
  refusing: ["bad", "refuses connections", "refuse connections", "The process has ended, or does not listen at the announced address.",
    "Check the process, and gossip.registration.host and port."],
  slow: ["warn", "is slow or hangs", "are slow or hang", "The slow instance is overloaded, pauses, or waits for a dependency.", LOOK_AT_LOG],
  unhealthy: ["warn", "fails its health check", "fail their health checks", "A health indicator is down.", "Look at the instance's endpoint health."],
  not_ready: ["warn", "is not ready", "are not ready", "The application is starting or stopping, or refuses traffic.",
    "If that lasts, look at its readiness and its log."],
  out_of_service: ["warn", "is out of service", "are out of service", "An operator, gossip.registration.initial-status or a sidecar's failed check has set OUT_OF_SERVICE.",
    "To undo OUT_OF_SERVICE, set the status UP, or repair what the sidecar checks."],
  withdrawn: ["warn", "is out of service or not ready", "are out of service or not ready", "The application is starting or stopping, or an operator has set its status.",
    "If that lasts, look at its log."],
};

/* A single failure among many calls is no trouble. */
export const isFailing = ({ failedShare, callsPerSecond }) => failedShare >= .5 || failedShare >= .01 && failedShare * callsPerSecond > .15;
export const usesFallback = row => row.fallbackFor && row.callsPerSecond > 0;

/* One finding for each service whose instances or callers report trouble, the worst first. */
function serviceFindings(instances, { rows }, now) {
  const byService = (list, nameOf) => new Map(groups(list, item => nameOf(item).toLowerCase()));
  const troubleOf = ({ state, avoidedBy }) => state === "avoided" ? avoidedBy[0].reason : state;
  const all = byService(instances, instance => instance.service);
  const failing = byService(rows.filter(isFailing), row => row.service), away = byService(rows.filter(usesFallback), row => row.fallbackFor);
  const callers = rows => [...new Set(rows.map(row => row.caller))];
  return [...new Set([...all.keys(), ...failing.keys(), ...away.keys()])].flatMap(key => {
    const own = all.get(key) ?? [], parts = [], add = (level, text, cause, advice) => parts.push({ level, text, cause, advice });
    for (const [trouble, [level, one, many, cause, advice]] of Object.entries(TROUBLES)) {
      const some = own.filter(instance => troubleOf(instance) === trouble), avoidedBy = some.flatMap(instance => instance.avoidedBy);
      if (some.length === 0) continue;
      const since = avoidedBy.reduce((first, { since }) => Math.min(first, Date.parse(since)), now);
      add(level, sentence(some.map(({ name }) => ({ name })), one, many), cause + (avoidedBy.length === 0 ? "" : " Calls from "
        + names(callers(avoidedBy)) + " began to avoid " + (some.length === 1 ? "it " : "them ") + ago(now - since) + "."), advice);
    }
    if (failing.has(key)) {
      const [worst] = failing.get(key);
      add("bad", percent(worst.failedShare) + " of the calls from " + worst.caller + " fail",
        parts.length === 0 && "The service has no instance, all its instances fail or hang alike, or the calls have a key that ties them to a sick one.",
        parts.length === 0 && "Look at the logs of the caller and of the service.");
    }
    if (away.has(key)) {
      add("warn", sentence(callers(away.get(key)).map(name => ({ name })), "calls", "call") + " its fallback " + away.get(key)[0].service,
        parts.length === 0 && "The callers find no usable instance.", parts.length === 0 && "Start its instances, or check the network to them.");
    }
    if (parts.length === 0) return [];
    const service = own[0]?.service ?? key, joined = field => [...new Set(parts.map(part => part[field]).filter(Boolean))].join(" ");
    const isBad = parts.some(({ level }) => level === "bad") || !own.some(({ state }) => state === "up");
    return [{ service, level: isBad ? "bad" : "warn", title: service + ": " + parts.map(({ text }) => text).join("; "), cause: joined("cause"), advice: joined("advice") }];
  }).sort((a, b) => (b.level === "bad") - (a.level === "bad"));
}

/* The cause as in the log. */
function explain(member, history) {
  const change = history.find(change => change.member === member.name && change.text.includes(" failed: "));
  return change?.text.split(" failed: ").pop() ?? REASONS[member.reason] ?? "the reason is unknown";
}

function causeOfOne({ name, host, reason, reportedBy }, size) {
  const [reporter, ...others] = reportedBy;
  if (reason === "refused") {
    return ["That machine: the process has ended, or a firewall rejects connections.", "Look at the application's log on " + host + "."];
  }
  if (reason === "withdrew") {
    return ["That member: its address has changed, or no other node reaches it.", "Look at the log of " + name + "."];
  }
  if (reporter && others.length === 0 && size >= 5) {
    return ["The network between " + reporter + " and " + name + ": no other node confirmed the failure.",
      "Check that network. If " + reporter + " also reports members that recover, look at " + reporter + "."];
  }
  return ["The machine or the process of " + name + (others.length > 0 ? ": several members got no answer." : ", or the network to it."),
    "Check that the application on " + host + " is running, does not hang, and can be reached."];
}

const check = host => "Check that the machine " + host + " is running and can be reached.";

/* Looks for what the failed members have in common with each other, but with no member that is present. */
function causeOfSeveral(failed, present) {
  const common = property => {
    const value = property(failed[0]), hasIt = member => property(member) === value;
    return failed.every(hasIt) && !present.some(hasIt) ? value : null;
  };
  const host = common(member => member.host), zone = common(member => member.zone);
  const service = common(member => member.instances[0]?.service);
  if (host) return ["That machine: all members on " + host + " failed, and no others.", check(host)];
  if (zone) return ["That zone: all members in " + zone + " failed, and no others.", "Check the network to " + zone + "."];
  if (service) return ["That service: all instances of " + service + " failed, and no others.", "Look at its log and its last release."];
  const reporter = failed[0].reportedBy[0];
  if (reporter && failed.every(member => member.reportedBy.join() === reporter)) {
    return ["The network of " + reporter + ": no other node confirmed the failures.", "Look at " + reporter + "."];
  }
  return ["Several: the members share no machine, zone or service that failed as a whole.", "Compare the reasons in the history."];
}

/* Whether something has been so for some time. A few seconds are normal while changes spread. */
const began = new Map();
function hasLasted(what, isSo, millis) {
  if (!isSo) began.delete(what);
  else if (!began.has(what)) began.set(what, Date.now());
  return isSo && Date.now() - began.get(what) >= millis;
}

/* ---- words ---- */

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

/* "web3 (orders)", or the name alone if the member offers no service. */
function withServices({ name, instances }) {
  const services = [...new Set(instances.map(instance => instance.service))];
  return services.length === 0 ? name : name + " (" + names(services) + ")";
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
