// A real OpenID provider (oidc-provider) for devices, scripts and people.
import assert from 'node:assert/strict';
import { generateKeyPairSync, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer } from 'node:http';
import Provider from 'oidc-provider';

export const SECRET = 'a secret: with+symbols';
export const SHORT_SECONDS = 8;

const GROUPS = { ana: ['admins'], ben: ['sales'] };
const RESOURCES = {
  short: { audience: 'mqtt', accessTokenTTL: SHORT_SECONDS },
  device: { audience: 'mqtt' },
  narrow: { audience: 'mqtt' },
  opaque: { audience: 'mqtt', accessTokenFormat: 'opaque' },
  admin: { audience: 'carillon-admin' },
};

const newKey = (type, options) => ({
  ...generateKeyPairSync(type, options).privateKey.export({ format: 'jwk' }),
  kid: randomUUID(),
});

export class IdentityProvider {
  #server = createServer((request, response) =>
    request.url.startsWith('/interaction/')
      ? this.#logIn(request, response)
      : this.#provider.callback()(request, response),
  );
  #idTokenKey = newKey('rsa', { modulusLength: 2048 });
  #accessTokenKeys = [];
  #provider;
  #redirectUrl;

  async start(host, redirectUrl) {
    await once(this.#server.listen(0, host), 'listening');
    this.url = `http://${host}:${this.#server.address().port}`;
    this.#redirectUrl = redirectUrl;
    this.rotate();
  }

  /** Signs access tokens with a new key, and keeps publishing the previous one. */
  rotate() {
    this.#accessTokenKeys = [newKey('ed25519'), ...this.#accessTokenKeys.slice(0, 1)];
    const machine = { client_secret: SECRET, grant_types: ['client_credentials'], response_types: [] };
    const jwt = { sign: { alg: 'EdDSA', kid: this.#accessTokenKeys[0].kid } };
    this.#provider = new Provider(this.url, {
      jwks: { keys: [this.#idTokenKey, ...this.#accessTokenKeys] },
      clients: [
        ...['pump', 'broker', 'pipeline'].map((id) => ({ client_id: id, ...machine })),
        { client_id: 'console', token_endpoint_auth_method: 'none', redirect_uris: [this.#redirectUrl] },
      ],
      claims: { profile: ['preferred_username', 'groups'], email: ['email'] },
      pkce: { required: () => true },
      findAccount: (_, id) => ({
        accountId: id,
        claims: () => ({ sub: id, preferred_username: `${id}@example.org`, groups: GROUPS[id] }),
      }),
      extraTokenClaims: (context) => ({
        groups: ['admins'],
        publish: context.oidc.params.resource === 'urn:narrow' ? 'data' : '#',
      }),
      features: {
        devInteractions: { enabled: false }, // their page loads a web font
        clientCredentials: { enabled: true },
        introspection: { enabled: true },
        resourceIndicators: {
          getResourceServerInfo: (_, urn) => ({ scope: '', accessTokenFormat: 'jwt', jwt, ...RESOURCES[urn.slice(4)] }),
        },
      },
    });
  }

  async #logIn(request, response) {
    const accountId = new URL(request.url, this.url).searchParams.get('account');
    if (!accountId) {
      response.writeHead(200, { 'content-type': 'text/html' });
      response.end('<form><input name="account" aria-label="Account"></form>');
      return;
    }
    const grant = new this.#provider.Grant({ accountId, clientId: 'console' });
    grant.addOIDCScope('openid profile email');
    const result = { login: { accountId }, consent: { grantId: await grant.save() } };
    await this.#provider.interactionFinished(request, response, result);
  }

  async token(client, resource) {
    const response = await fetch(`${this.url}/token`, {
      method: 'POST',
      headers: { authorization: `Basic ${btoa(`${client}:${encodeURIComponent(SECRET)}`)}` },
      body: new URLSearchParams({ grant_type: 'client_credentials', resource: `urn:${resource}` }),
    });
    const body = await response.json();
    assert.ok(response.ok, JSON.stringify(body));
    return body.access_token;
  }

  close() {
    this.#server.close().closeAllConnections();
  }
}
