/** @import { Bridge, Cluster, History, Node, Shard, Sink } from 'carillon' */
/** @import { View } from '../view.js' */
import { call } from '../api.js';
import { Chart } from '../parts/chart.js';
import { ago, badge, brief, bytes, count } from '../parts/format.js';
import { section, table } from '../parts/layout.js';
import { html } from '../toolkit.js';

/** @typedef {{ cluster: Cluster, shards: Shard[], history: History, sinks: Sink[], bridges: Bridge[] }} State */

/** @param {View} view */
export function overview(view) {
  const messages = new Chart(['in', 'out', 'dropped'], view.signal);
  const connections = new Chart(['connections'], view.signal);
  /** @type {State | undefined} */
  let state;

  view.show(
    () => html`<h1>Overview</h1>
      ${state ? html`${health(state)}${tiles(state)}` : ''}
      <div class="columns">
        ${section('Messages a second', messages.element)} ${section('Connections', connections.element)}
      </div>
      ${section('Nodes', nodes(state?.cluster.nodes))}`,
  );
  view.poll(2500, async () => {
    const [cluster, { shards }, history, { sinks }, { bridges }] = await Promise.all([
      call('ClusterService/GetCluster'),
      call('ClusterService/ListShards'),
      call('DiagnosisService/GetHistory'),
      call('SinkService/ListSinks'),
      call('BridgeService/ListBridges'),
    ]);
    state = { cluster, shards, history, sinks, bridges };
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

/**
 * What is wrong now, the worst first.
 * @param {State} state
 */
function problems({ cluster, shards, history, sinks, bridges }) {
  const leaderless = shards.filter((each) => !each.leader).length;
  const behind = shards.filter((each) => each.leader && !inSync(each, cluster)).length;
  const dropped = history.samples.at(-1)?.droppedPerSecond ?? 0;
  return [
    cluster.hasMajority ? '' : 'This node reaches no majority of the cluster, and serves nobody.',
    cluster.nodes.length < cluster.size ? `Only ${cluster.nodes.length} of ${cluster.size} nodes are known.` : '',
    leaderless ? `${leaderless} shards have no leader: their sessions are not served.` : '',
    ...cluster.nodes.flatMap((node) =>
      [...node.notReady, ...node.warnings, ...node.differingSettings].map((text) => `${node.name}: ${text}`),
    ),
    behind ? `${behind} shards lack a copy that is in sync.` : '',
    ...sinks
      .filter((sink) => sink.state === 'FAILING' || sink.state === 'NOT_CONFIGURED')
      .map((sink) => `Sink ${sink.name}: ${sink.problem || 'it passes nothing on'}`),
    ...bridges
      .filter((bridge) => !bridge.connected)
      .map((bridge) => `Bridge ${bridge.name}: ${bridge.problem || 'it is not connected'}`),
    dropped > 0 ? `${brief(dropped)} messages a second are dropped. Explain tells why for a client.` : '',
  ].filter(Boolean);
}

/** @param {State} state */
function health(state) {
  const all = problems(state);
  return html`<div class="verdict ${all.length ? 'bad' : 'good'}" role="status">
    <strong>${all.length ? 'What is wrong now' : 'All is well'}</strong>
    ${all.length ? html`<ul>${all.map((each) => html`<li>${each}</li>`)}</ul>` : ''}
  </div>`;
}

/** @param {State} state */
function tiles({ cluster, shards, history }) {
  const now = history.samples.at(-1);
  const all = {
    'Nodes ready': `${cluster.nodes.filter((each) => each.state === 'READY').length} of ${cluster.size}`,
    'Shards in sync': `${shards.filter((each) => inSync(each, cluster)).length} of ${shards.length}`,
    Connections: count(cluster.nodes.reduce((sum, each) => sum + Number(each.connections), 0)),
    'Durable sessions': count(cluster.nodes.reduce((sum, each) => sum + Number(each.sessions), 0)),
    'Messages in': `${brief(now?.messagesInPerSecond ?? 0)}/s`,
    'Messages out': `${brief(now?.messagesOutPerSecond ?? 0)}/s`,
  };
  return html`<dl class="tiles">
    ${Object.entries(all).map(([term, value]) => html`<div><dt>${term}</dt><dd>${value}</dd></div>`)}
  </dl>`;
}

/** @param {Node[] | undefined} all */
function nodes(all) {
  /** @type {(cell: (node: Node) => unknown) => (node: Node) => unknown} */
  const known = (cell) => (node) => (node.state === 'UNREACHABLE' ? '' : cell(node));
  return table(
    'Nodes',
    all,
    {
      Node: (node) => html`${node.name} ${node.self ? html`<span class="quiet">(this one)</span>` : ''}`,
      State: (node) =>
        badge(node.state === 'READY' ? 'good' : node.state === 'UNREACHABLE' ? 'bad' : 'warn', node.state),
      '>Connections': known((node) => count(node.connections)),
      '>Sessions': known((node) => count(node.sessions)),
      '>Shards led': known((node) => `${node.shardsLed} of ${node.shardsHeld}`),
      '>Heap': known((node) => `${bytes(node.heapBytes)} of ${bytes(node.heapBytesMax)}`),
      '>Disk free': known((node) => bytes(node.diskFreeBytes)),
      Started: (node) => ago(node.started),
      Version: (node) => node.version,
    },
    '',
  );
}
