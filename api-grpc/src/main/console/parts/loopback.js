/** @import { Cluster } from 'carillon' */

import { html } from '../toolkit.js';

const LOOPBACK = /^(127\.|\[[0:]+:1\])/;

/**
 * Points out that no other host can connect, which users and ACL rules do not change.
 * @param {Cluster | undefined} cluster
 */
export function loopbackAdvice(cluster) {
  const listeners = cluster?.nodes.flatMap((node) => node.listeners) ?? [];
  if (!listeners.length || !listeners.every((each) => LOOPBACK.test(each.address))) return '';
  return html`Remote devices cannot reach this broker directly: it listens on loopback only. To accept them over TLS, run
    <code>carillon init HOST</code> on its host.`;
}
