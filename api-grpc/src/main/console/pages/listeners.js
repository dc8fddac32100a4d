/** @import { ListEndpointsResponse, NodeCertificate, NodeListener } from 'carillon' */
/** @import { View } from '../view.js' */

import { call } from '../api.js';
import { badge, expiry, name, nodeLink, note, span, visible } from '../parts/format.js';
import { heading, missing, section, table, total } from '../parts/layout.js';
import { html } from '../toolkit.js';

const WARNING_SECONDS = 30 * 86_400;
const USES = {
  USE_UNSPECIFIED: '',
  IDENTITY: 'own certificate',
  INTERMEDIATE: 'intermediate CA',
  TRUSTED_CA: 'trusted CA',
};

/** @type {Record<string, (listener: NodeListener) => unknown>} */
const LISTENERS = {
  Listener: (each) => name(each.name),
  Node: (each) => nodeLink(each.node),
  Protocol: (each) => each.type,
  Address: (each) => [name(each.address), each.behindProxy ? ' behind a proxy' : ''],
  Encryption: (each) => (each.tls ? badge('good', 'encrypted') : badge('quiet', 'plaintext')),
  'Client certificates': (each) => each.clientAuth,
};

/** @type {Record<string, (certificate: NodeCertificate) => unknown>} */
const CERTIFICATES = {
  'Used by': (each) => html`${name(each.section)}${note(USES[each.use])}`,
  State: validity,
  'Valid until': (each) => expiry(each.validUntil),
  Subject: (each) => html`${name(each.subject)}${note(visible(each.names.join(', ')))}`,
  Issuer: (each) => name(each.issuer),
  Nodes: (each) => each.node,
};

/** @param {NodeCertificate[] | undefined} all */
export const certificateTable = (all) => table('Certificates', all, CERTIFICATES, 'No TLS certificate is configured.');

/** @param {View} view */
export function listeners(view) {
  /** @type {ListEndpointsResponse | undefined} */
  let found;
  view.show(() => [
    heading('Listeners and certificates'),
    missing(found),
    section('Certificates', [
      total(found && distinct(found.certificates), 'certificate'),
      certificateTable(found && distinct(found.certificates)),
    ]),
    section('Listeners', [
      total(found?.listeners, 'listener'),
      table('Listeners', found?.listeners, LISTENERS, 'No listener is open.'),
    ]),
    html`<p class="quiet">Read-only: each node’s configuration defines them. Renewed certificate files are reloaded automatically.</p>`,
  ]);
  view.poll(10_000, async () => {
    found = await call('InspectionService/ListEndpoints');
    found.listeners.sort((a, b) => a.name.localeCompare(b.name));
  });
}

/**
 * Nodes with the same certificate share a row, so one that missed a renewal stands out.
 * @param {NodeCertificate[]} all
 */
function distinct(all) {
  /** @type {Map<string, NodeCertificate>} */
  const rows = new Map();
  for (const { node, ...certificate } of all) {
    const key = JSON.stringify(certificate);
    const known = rows.get(key);
    rows.set(key, { ...certificate, node: known ? `${known.node}, ${node}` : node });
  }
  return [...rows.values()];
}

/** @param {NodeCertificate} certificate */
function validity({ validFrom = '', validUntil = '' }) {
  const seconds = (Date.parse(validUntil) - Date.now()) / 1000;
  if (seconds <= 0) return badge('bad', 'expired');
  if (Date.parse(validFrom) > Date.now()) return badge('bad', 'not yet valid');
  return badge(seconds < WARNING_SECONDS ? 'warn' : 'good', `expires in ${span(seconds)}`);
}
