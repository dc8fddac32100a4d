// Single sign-on. The tab keeps the state and the PKCE verifier, so the callback may reach any node.
import { logIn, logOut, successful } from './api.js';

const PENDING = 'carillon.sign-on';

/** The provider's response, until it is redeemed. */
let callback = new URLSearchParams(location.search);

export const isCallback = () => callback.has('state');

if (isCallback()) {
  history.replaceState(null, '', location.pathname); // keeps the code out of the history
  if (sessionStorage.getItem(PENDING)) logOut();
}

/** @returns {Promise<boolean>} */
export const offersSignOn = () =>
  post('status').then(
    (status) => status.enabled,
    () => false,
  );

export async function beginSignOn() {
  const { url, state, verifier } = await post('begin');
  sessionStorage.setItem(PENDING, JSON.stringify({ state, verifier, page: location.hash }));
  location.assign(url);
}

export async function finishSignOn() {
  const response = callback;
  const pending = JSON.parse(sessionStorage.getItem(PENDING) ?? '{}');
  callback = new URLSearchParams();
  sessionStorage.removeItem(PENDING);
  if (response.get('state') !== pending.state) throw new Error('this tab did not start the sign-on; try again');
  history.replaceState(null, '', location.pathname + pending.page);
  const code = response.get('code');
  if (!code) {
    throw new Error(`the identity provider reports: ${response.get('error_description') ?? response.get('error')}`);
  }
  await logIn(await post('finish', { code, verifier: pending.verifier }));
}

/**
 * @param {string} step
 * @param {Record<string, string>} [form]
 */
async function post(step, form) {
  const request = { method: 'POST', body: new URLSearchParams(form), signal: AbortSignal.timeout(30_000) };
  const response = await successful(await fetch(`sso/${step}`, request).catch(() => undefined));
  return response.json();
}
