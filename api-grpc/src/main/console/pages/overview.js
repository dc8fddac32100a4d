/** @import { AccessSettings, Bridge, Cluster, Finding, History, Node, Shard, Sink } from 'carillon' */
/** @import { View } from '../view.js' */

import { call } from '../api.js';
import { Chart } from '../parts/chart.js';
import { ask } from '../parts/dialog.js';
import { ago, badge, brief, bytes, count } from '../parts/format.js';
import { section, table } from '../parts/layout.js';
import { loopbackNotice } from '../parts/loopback.js';
import { runbookLink, warningLinks } from '../parts/warning-links.js';
import { html } from '../toolkit.js';

/** @typedef {{ cluster: Cluster, shards: Shard[], history: History, sinks: Sink[], bridges: Bridge[], access?: AccessSettings, errors: string[] }} State */

/** @param {View} view */
export function overview(view) {
  const messages = new Chart(['in', 'out', 'dropped'], view.signal);
  const connections = new Chart(['connections'], view.signal);
  /** @type {State | undefined} */
  let state;

  view.show(
    () => html`<h1>Overview</h1>
      ${state ? html`${health(state)}${upgrade(view, state.cluster)}${security(state)}${loopbackNotice(state.cluster)}${tiles(state)}${degraded(state)}` : ''}
      <div class="columns">
        ${section('Messages per second', messages.element)} ${section('Connections', connections.element)}
      </div>
      ${section('Nodes', nodes(state?.cluster.nodes))} ${state ? zones(state.cluster) : ''}`,
  );
  view.poll(2500, async () => {
    /** @type {string[]} */
    const errors = [];
    /**
     * These calls may need a quorum; their failure must not hide the cluster's state.
     * @param {Error} error
     */
    const optional = (error) => void errors.push(`Status incomplete: ${error.message}`);
    const [cluster, { shards }, history, sinks, bridges, access] = await Promise.all([
      call('ClusterService/GetCluster'),
      call('ClusterService/ListShards'),
      call('DiagnosisService/GetHistory'),
      call('SinkService/ListSinks').catch(optional),
      call('BridgeService/ListBridges').catch(optional),
      call('AclService/GetAccessSettings').catch(optional),
    ]);
    state = { cluster, shards, history, sinks: sinks?.sinks ?? [], bridges: bridges?.bridges ?? [], access, errors };
    const { samples } = history;
    const seconds = samples.map((each) => Date.parse(each.time ?? '') / 1000);
    messages.set(seconds, [
      samples.map((each) => each.messagesInPerSecond),
      samples.map((each) => each.messagesOutPerSecond),
      samples.map((each) => each.droppedPerSecond),
    ]);
    connections.set(seconds, [samples.map((each) => Number(each.connections))]);
  });
}

/**
 * @param {Shard} shard
 * @param {Cluster} cluster
 */
const inSync = (shard, cluster) =>
  shard.leader !== '' &&
  shard.replicas.length >= cluster.replicas &&
  shard.replicas.every((each) => each.inSync && each.reachable);

/** @param {Finding} finding */
const warning = ({ id, severity, nodes, message, fix }) =>
  html`${severity === 'CRITICAL' ? html`<b>Critical:</b> ` : ''}${nodes.length ? `${nodes.join(', ')}: ` : ''}${message}
    <br />Fix: ${fix} ${warningLinks(id)}`;

/**
 * The cluster's warnings, followed by the details that other calls report.
 * @param {State} state
 */
function problems({ cluster, shards, sinks, bridges, errors }) {
  /** @param {string} id */
  const warns = (id) => cluster.warnings.some((each) => each.id === id);
  const unavailable = shards.filter((each) => !hasQuorum(each)).length;
  const leaderless = shards.filter((each) => hasQuorum(each) && !each.leader).length;
  const behind = shards.filter((each) => each.leader && hasQuorum(each) && !inSync(each, cluster)).length;
  return [
    ...cluster.warnings.map(warning),
    unavailable && !warns('CarillonShardsWithoutQuorum')
      ? html`Shards without quorum: ${unavailable}. ${warningLinks('CarillonShardsWithoutQuorum')}`
      : '',
    leaderless && !warns('CarillonShardWithoutLeader')
      ? html`Shards without a leader: ${leaderless}. ${warningLinks('CarillonShardWithoutLeader')}`
      : '',
    ...cluster.nodes.flatMap((node) =>
      [...(node.state === 'NOT_READY' ? [] : node.notReady), ...node.warnings, ...node.differingSettings].map(
        (text) => `${node.name}: ${text}`,
      ),
    ),
    behind ? html`Under-replicated shards: ${behind}. ${runbookLink('Under-replicated shards')}` : '',
    ...sinks
      .filter((sink) => sink.state === 'FAILING' || sink.state === 'NOT_CONFIGURED')
      .map((sink) => html`<a href="#/sinks">Sink ${sink.name}</a>: ${sink.problem || 'not writing'}`),
    ...bridges
      .filter((bridge) => !bridge.connected && !bridge.paused)
      .map((bridge) => html`<a href="#/sinks">Bridge ${bridge.name}</a>: ${bridge.problem || 'disconnected'}`),
    ...errors,
  ].filter(Boolean);
}

/** @param {State} state */
function health(state) {
  const all = problems(state);
  return html`<div class="verdict ${all.length ? 'bad' : 'good'}" role="status">
    <strong>${all.length ? 'Needs attention' : 'Healthy'}</strong>
    ${all.length ? html`<ul>${all.map((each) => html`<li>${each}</li>`)}</ul>` : ''}
  </div>`;
}

/** @param {Shard} shard */
const hasQuorum = ({ replicas }) => 2 * replicas.filter((each) => each.reachable).length > replicas.length;

/** @param {State} state */
function degraded({ cluster, shards }) {
  const all = shards
    .filter((each) => !inSync(each, cluster))
    .sort((a, b) => Number(hasQuorum(a)) - Number(hasQuorum(b)));
  /** @type {Record<string, (shard: Shard) => unknown>} */
  const columns = {
    Shard: (each) => each.number,
    State: (each) =>
      hasQuorum(each) ? badge('warn', each.leader ? 'under-replicated' : 'no leader') : badge('bad', 'no quorum'),
    Leader: (each) => each.leader,
    Replicas: ({ replicas, leader }) =>
      replicas
        .map((each) => `${each.node} (${each.reachable ? (each.inSync || !leader ? 'up' : 'lagging') : 'down'})`)
        .join(', '),
  };
  return all.length
    ? section('Degraded shards', html`<div class="short">${table('Degraded shards', all, columns, '')}</div>`)
    : '';
}

/**
 * @param {View} view
 * @param {Cluster} cluster
 */
function upgrade(view, { featureLevel, maxFeatureLevel, nodes }) {
  if (!nodes.some((each) => each.maxFeatureLevel > featureLevel)) return '';
  const question = `Raise the feature level to ${maxFeatureLevel}? You cannot roll back to the previous release afterwards.`;
  const finalize = () =>
    ask('Finalize', question, [], async () => {
      const { changes } = await call('ClusterService/FinalizeUpgrade');
      return ['Upgrade finalized.', ...changes].join(' ');
    });
  return html`<p class="notice warn">
    The upgrade is not finalized: features above level ${featureLevel} are disabled.
    ${maxFeatureLevel > featureLevel ? view.button('Finalize upgrade', 'ClusterService/FinalizeUpgrade', finalize) : 'All nodes must be upgraded and reachable first.'}
  </p>`;
}

/** @param {State} state */
function security({ access }) {
  const anonymous = Object.values(access?.anonymousListeners ?? {});
  if (!anonymous.length) return '';
  return html`<p class="notice warn">
    Clients ${anonymous.includes('true') ? '' : 'on the node’s host'} can connect without authentication.
    <a href="#/acl">Secure the broker</a>
  </p>`;
}

/** @param {State} state */
function tiles({ cluster, shards, history }) {
  const now = history.samples.at(-1);
  const all = {
    'Nodes ready': `${cluster.nodes.filter((each) => each.state === 'READY').length} of ${cluster.size}`,
    'Shards in sync': `${shards.filter((each) => inSync(each, cluster)).length} of ${shards.length}`,
    Connections: count(cluster.nodes.reduce((sum, each) => sum + Number(each.connections), 0)),
    'Persistent sessions': count(cluster.nodes.reduce((sum, each) => sum + Number(each.sessions), 0)),
    'Messages in': `${brief(now?.messagesInPerSecond ?? 0)}/s`,
    'Messages out': `${brief(now?.messagesOutPerSecond ?? 0)}/s`,
    'Feature level': cluster.featureLevel,
  };
  return html`<dl class="tiles">
    ${Object.entries(all).map(([term, value]) => html`<div><dt>${term}</dt><dd>${value}</dd></div>`)}
  </dl>`;
}

/** @param {Cluster} cluster */
function zones(cluster) {
  if (cluster.size < 2) return '';
  const members = cluster.zones.map((zone) => {
    const names = cluster.nodes.filter((node) => node.zone === zone).map((node) => node.name);
    return `${zone}: ${names.join(', ')}`;
  });
  const verdict = cluster.survivesZoneLoss ? 'survives the loss of any one zone' : 'may not survive the loss of a zone';
  const items = [...members, ...cluster.zoneRisks].map((each) => html`<li>${each}</li>`);
  return section('Zones', html`<p>The cluster ${verdict}.</p><ul>${items}</ul>`);
}

/** @param {Node[] | undefined} all */
function nodes(all) {
  /** @type {(cell: (node: Node) => unknown) => (node: Node) => unknown} */
  const known = (cell) => (node) => (node.state === 'UNREACHABLE' ? '' : cell(node));
  return table(
    'Nodes',
    all,
    {
      Node: (node) => html`${node.name} ${node.self ? html`<span class="quiet">(this node)</span>` : ''}`,
      State: (node) =>
        badge(node.state === 'READY' ? 'good' : node.state === 'UNREACHABLE' ? 'bad' : 'warn', node.state),
      '>Connections': known((node) => count(node.connections)),
      '>Sessions': known((node) => count(node.sessions)),
      '>Shards led': known((node) => `${node.shardsLed} of ${node.shardsHeld}`),
      '>Heap': known((node) => `${bytes(node.heapBytes)} of ${bytes(node.heapBytesMax)}`),
      '>Disk free': known((node) => bytes(node.diskFreeBytes)),
      Started: (node) => ago(node.started),
      Version: (node) => html`<span title=${node.commit && `Commit ${node.commit}`}>${node.version}</span>`,
    },
    '',
  );
}
